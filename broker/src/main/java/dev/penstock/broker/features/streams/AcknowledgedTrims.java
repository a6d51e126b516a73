package dev.penstock.broker.features.streams;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Plans which events to delete when the streams exceed a {@link DiskShare}: the oldest of all streams first, as far as no
 * group needs them. Reads the applied state and changes nothing. One thread.
 */
public final class AcknowledgedTrims {

    /** Limits of one plan, so that neither the leader's other tasks nor apply wait long. */
    private static final int MAX_BATCHES = 500;

    private static final long MAX_WORK = 200_000;

    /** Old batches must not push those of the consumers out of the node's cache. */
    private static final long CACHE_BYTES = 1 << 20;

    /**
     * @param more true if the plan ended at its own limits, and more may be deleted at once
     * @param excessBytes by how much the streams exceed the smallest share after these commands
     * @param holders the groups whose unacknowledged events keep the streams from shrinking further
     */
    public record Plan(List<Command> commands, boolean more, long excessBytes, List<String> holders) {}

    private final BatchCache cache = new BatchCache(CACHE_BYTES);

    /** @param usableBytes of the node with the least disk space */
    public Plan plan(MachineView view, long usableBytes, long logTimeMillis) {
        long total = view.streamBytes();
        List<StreamTrim> trims = exceeded(view, usableBytes, total);
        int batches = 0;
        boolean more = false;
        for (Optional<StreamTrim> next = oldest(trims, total); next.isPresent() && !more; next = oldest(trims, total)) {
            long taken = next.get().takeOldest();
            total -= taken;
            batches += taken > 0 ? 1 : 0;
            long work = trims.stream().mapToLong(StreamTrim::work).sum();
            more = batches == MAX_BATCHES || (batches > 0 && work >= MAX_WORK);
        }
        long limit = trims.stream().mapToLong(StreamTrim::limitBytes).min().orElse(total);
        return new Plan(
                trims.stream()
                        .flatMap(trim -> trim.commands(logTimeMillis).stream())
                        .toList(),
                more,
                Math.max(0, total - limit),
                trims.stream().flatMap(trim -> trim.holder().stream()).toList());
    }

    private List<StreamTrim> exceeded(MachineView view, long usableBytes, long total) {
        List<StreamTrim> trims = new ArrayList<>();
        for (StreamState stream : view.streams()) {
            int percent = view.trims().diskShare(stream.id());
            long limit = DiskShare.limitBytes(percent, usableBytes);
            if (percent != DiskShare.NONE && total > limit) {
                trims.add(new StreamTrim(view, stream, limit, view.trims().oldestBatches(stream, MAX_BATCHES), cache));
            }
        }
        return trims;
    }

    private static Optional<StreamTrim> oldest(List<StreamTrim> trims, long total) {
        return trims.stream()
                .filter(trim -> trim.canGoOn() && total > trim.limitBytes())
                .min(Comparator.comparingLong(StreamTrim::oldestStampMillis));
    }
}

package dev.penstock.broker.cluster;

import dev.penstock.broker.sources.BackfillService;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * What groups ask for and their sources do not publish, among the lines of the leader's status: a list for each source, of texts
 * {@code group name}. One thread writes; reading is stateless.
 */
final class MissingLines {

    private static final String MISSING = "missing.";

    /** Each group is compared with all that its source publishes. */
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Maximum for each source: enough to see the problem, and short enough for a response. */
    private static final int MOST = 100;

    private final BackfillService backfills;
    private final LongSupplier nanoTime;
    private @Nullable Map<String, String> lines;
    private long madeNanos;

    MissingLines(BackfillService backfills, LongSupplier nanoTime) {
        this.backfills = backfills;
        this.nanoTime = nanoTime;
    }

    Map<String, String> of(MachineView view) {
        Map<String, String> made = lines;
        if (made == null || nanoTime.getAsLong() - madeNanos >= KEPT_NANOS) {
            made = make(view);
            lines = made;
            madeNanos = nanoTime.getAsLong();
        }
        return made;
    }

    private Map<String, String> make(MachineView view) {
        Map<String, List<String>> bySource = new LinkedHashMap<>();
        for (GroupState group : view.groups()) {
            String source = view.stream(group.streamId()).map(StreamState::name).orElse("");
            for (String name : backfills.missing(group, source).all()) {
                List<String> texts = bySource.computeIfAbsent(source, unused -> new ArrayList<>());
                if (texts.size() < MOST) {
                    texts.add(group.name() + " " + name);
                }
            }
        }
        Map<String, String> made = new LinkedHashMap<>();
        bySource.forEach((source, texts) -> made.put(MISSING + source, KeyValueLines.joined(texts)));
        return made;
    }

    /** Missing tables and columns by group. */
    static Map<String, List<String>> read(Map<String, String> lines, String source) {
        Map<String, List<String>> byGroup = new LinkedHashMap<>();
        for (String text : KeyValueLines.parted(lines.getOrDefault(MISSING + source, ""))) {
            String[] parts = text.split(" ", 2);
            if (parts.length == 2) {
                byGroup.computeIfAbsent(parts[0], unused -> new ArrayList<>()).add(parts[1]);
            }
        }
        return byGroup;
    }
}

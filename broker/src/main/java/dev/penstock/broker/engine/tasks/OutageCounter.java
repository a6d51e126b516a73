package dev.penstock.broker.engine.tasks;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Outages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Measures the time without a leader, which counts for delays. A leader keeps in the state how far each member's wall clock is ahead of log
 * time. The next one counts the least that the clocks of a majority have gained since. Thread-safe; reads the store.
 */
public final class OutageCounter {

    /** A clock that has gained this much is recorded again, or its gain would count as part of the next outage. */
    private static final long TOLERATED_GAIN_MILLIS = 100;

    /** More than a slow response can add to a recorded clock. */
    private static final long TOLERATED_LOSS_MILLIS = 3_000;

    /** The wall clocks of the members. */
    public interface Clocks {
        /** Asks each member, this one too. Every future ends within two seconds, and fails if its member does not respond. */
        Map<String, CompletableFuture<Long>> wallMillis();
    }

    /** The bounds of how far a wall clock is ahead of log time. */
    private record Reading(long leastMillis, long mostMillis) {

        boolean fits(@Nullable Long recorded) {
            return recorded != null
                    && leastMillis <= recorded + TOLERATED_GAIN_MILLIS
                    && mostMillis >= recorded - TOLERATED_LOSS_MILLIS;
        }
    }

    private final AppliedState state;
    private final CommandSubmitter submitter;
    private final Clocks clocks;

    public OutageCounter(AppliedState state, CommandSubmitter submitter, Clocks clocks) {
        this.state = state;
        this.submitter = submitter;
        this.clocks = clocks;
    }

    /** Counts the outage before this term. It must end before the leader serves, because it shortens every delay that has begun. */
    public CompletableFuture<?> count(long term) {
        Outages known = stored().orElse(null);
        if (known == null) {
            return CompletableFuture.completedFuture(null);
        }
        long askedMillis = state.logTimeMillis();
        Map<String, CompletableFuture<Long>> asked = clocks.wallMillis();
        int majority = asked.size() / 2 + 1;
        return read(asked, majority, askedMillis).thenCompose(readings -> {
            long millis = readings.size() < majority ? 0 : known.shownBy(bounds(readings, Reading::leastMillis));
            return submitter.submit(
                    List.of(new Command.RecordClocks(millis, bounds(readings, Reading::mostMillis))), term);
        });
    }

    /** Records the clocks if one is new or has been set. The leader of this term calls it repeatedly, one call at a time. */
    public CompletableFuture<?> follow(long term) {
        Outages known = stored().orElse(null);
        if (known == null) {
            return CompletableFuture.completedFuture(null);
        }
        long askedMillis = state.logTimeMillis();
        Map<String, CompletableFuture<Long>> asked = clocks.wallMillis();
        return read(asked, asked.size(), askedMillis).thenCompose(readings -> {
            SortedMap<String, Long> next = new TreeMap<>(known.clocks());
            next.keySet().retainAll(asked.keySet());
            readings.forEach((node, reading) -> {
                if (!reading.fits(next.get(node))) {
                    next.put(node, reading.mostMillis());
                }
            });
            return next.equals(known.clocks())
                    ? CompletableFuture.completedFuture(null)
                    : submitter.submit(List.of(new Command.RecordClocks(0, next)), term);
        });
    }

    /** Empty below the feature level that has outages. */
    private Optional<Outages> stored() {
        try (MachineView view = state.openView()) {
            return view.supports(Feature.OUTAGES) ? Optional.of(view.outages()) : Optional.empty();
        }
    }

    /** Completes when enough members have responded, or all requests have ended. */
    private CompletableFuture<Map<String, Reading>> read(
            Map<String, CompletableFuture<Long>> asked, int enough, long askedMillis) {
        Map<String, Reading> readings = new ConcurrentHashMap<>();
        CompletableFuture<Boolean> suffices = new CompletableFuture<>();
        CompletableFuture<?> all = CompletableFuture.allOf(asked.entrySet().stream()
                .map(member -> member.getValue().thenAccept(wall -> {
                    readings.put(member.getKey(), new Reading(wall - state.logTimeMillis(), wall - askedMillis));
                    if (readings.size() >= enough) {
                        suffices.complete(true);
                    }
                }))
                .toArray(CompletableFuture[]::new));
        return CompletableFuture.anyOf(suffices, all).handle((_, _) -> Map.copyOf(readings));
    }

    private static SortedMap<String, Long> bounds(Map<String, Reading> readings, ToLongFunction<Reading> bound) {
        SortedMap<String, Long> bounds = new TreeMap<>();
        readings.forEach((node, reading) -> bounds.put(node, bound.applyAsLong(reading)));
        return bounds;
    }
}

package dev.penstock.broker.features.groups.stats;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.LongStream;

/** The samples that this node has, its own and those of other leaders. Thread-safe, never blocks. */
public final class History {

    /** A group that somebody has asked for is kept in the samples for an hour, whatever its size. */
    private static final long WATCH_SECONDS = 3_600;

    private static final int MAX_WATCHED = 50;

    /** The newest sample may be this many steps late, or early by this node's clock, before the history ends in a gap. */
    private static final int MAX_LATE_STEPS = 2;

    /** One step of a range; it has no sample if no leader took one. */
    public record Slot(long seconds, Optional<Sample> sample) {}

    private final Map<Step, NavigableMap<Long, Sample>> samples = new EnumMap<>(Step.class);

    /** When each group was last asked for, oldest first. */
    private final Map<String, Long> watched = new LinkedHashMap<>();

    private NavigableMap<Long, Sample> of(Step step) {
        return samples.computeIfAbsent(step, unused -> new TreeMap<>());
    }

    /** Samples from after the new one are dropped, because they are from before the leader's clock was set back. */
    public synchronized void add(Step step, Sample sample) {
        NavigableMap<Long, Sample> kept = of(step);
        kept.tailMap(sample.seconds(), true).clear();
        kept.put(sample.seconds(), sample);
        kept.headMap(sample.seconds() - (long) Step.KEPT * step.seconds(), true).clear();
    }

    public synchronized Optional<Sample> newest(Step step) {
        return Optional.ofNullable(of(step).lastEntry()).map(Map.Entry::getValue);
    }

    /** Returns the samples that a node lacks whose newest one is of this time, oldest first. */
    public synchronized List<Sample> after(Step step, long seconds, int limit) {
        NavigableMap<Long, Sample> kept = of(step);
        // A node that is ahead has samples of a clock that was set back. The newest sample makes it drop them.
        long from = kept.isEmpty() || seconds <= kept.lastKey() ? seconds : kept.lastKey() - 1;
        return kept.tailMap(from, false).values().stream().limit(limit).toList();
    }

    /** Returns the steps of a range that ends now, oldest first. */
    public synchronized List<Slot> range(Step step, long rangeSeconds, long nowSeconds) {
        NavigableMap<Long, Sample> kept = of(step);
        long now = nowSeconds / step.seconds() * step.seconds();
        boolean current = !kept.isEmpty() && Math.abs(now - kept.lastKey()) <= (long) MAX_LATE_STEPS * step.seconds();
        long end = current ? kept.lastKey() : now;
        long steps = rangeSeconds / step.seconds();
        return LongStream.range(0, steps)
                .map(i -> end - (steps - 1 - i) * step.seconds())
                .mapToObj(seconds -> new Slot(seconds, Optional.ofNullable(kept.get(seconds))))
                .toList();
    }

    public synchronized void watch(String group, long nowSeconds) {
        watched.remove(group);
        watched.put(group, nowSeconds);
        if (watched.size() > MAX_WATCHED) {
            watched.remove(watched.keySet().iterator().next());
        }
    }

    public synchronized Set<String> watched(long nowSeconds) {
        watched.values().removeIf(asked -> nowSeconds - asked > WATCH_SECONDS);
        return Set.copyOf(watched.keySet());
    }
}

package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkEvent;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;

/**
 * One revision of a stored sink, as the runner needs it.
 *
 * @param destination is equal for two revisions that send to the same place
 * @param failingSinceWallMillis the value last given to {@link SinkCatalog#recordFailingSince}, or 0
 * @param sinks makes a sink that is not open yet
 * @param writing is empty for a webhook, whose events are leased because they fail one by one
 */
public record SinkSpec(
        String group,
        long revision,
        Object destination,
        boolean ordered,
        long failingSinceWallMillis,
        Limits limits,
        Supplier<Sink> sinks,
        Optional<Writing> writing) {

    /** Returns whether this revision differs from an earlier one only in the runner's own record of failures. */
    boolean onlyRecordsHealth(SinkSpec earlier, boolean isPaused) {
        boolean resumed = failingSinceWallMillis == 0 && isPaused;
        return failingSinceWallMillis != earlier.failingSinceWallMillis
                && destination.equals(earlier.destination)
                && !resumed;
    }

    /**
     * @param events the most events in a batch, until a {@link Run} lets them grow
     * @param bytes the largest size of a batch with several events, as the sum of {@code size}
     * @param concurrency the most batches in flight
     * @param timeoutMillis the time that a batch may take
     * @param blocks whether calls of the sink may block, so that it needs a thread of its own
     * @param target is equal for the events that may share a batch
     * @param copies how many times an event is in memory while the sink writes it, the event itself included
     */
    public record Limits(
            int events,
            long bytes,
            ToLongFunction<SinkEvent> size,
            int concurrency,
            long timeoutMillis,
            boolean blocks,
            Function<SinkEvent, ?> target,
            int copies) {

        public static final Limits DEFAULT = new Limits(1_000, 4 << 20, event -> event.body().length, 1, 30_000, true);

        /** Any events may share a batch, and the sink may make two copies of each. */
        public Limits(
                int events,
                long bytes,
                ToLongFunction<SinkEvent> size,
                int concurrency,
                long timeoutMillis,
                boolean blocks) {
            this(events, bytes, size, concurrency, timeoutMillis, blocks, event -> "", 3);
        }
    }
}

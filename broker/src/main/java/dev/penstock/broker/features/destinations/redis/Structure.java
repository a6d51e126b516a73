package dev.penstock.broker.features.destinations.redis;

import dev.penstock.broker.features.destinations.queues.SinkFailure;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import java.util.List;

/** Turns events into the commands for streams or for a cache. It belongs to one connection, on which it only reads. */
interface Structure {

    /**
     * The commands of one transaction.
     *
     * @param events how many events these complete, which is 0 for a part of a truncate
     */
    record Writes(List<RedisCommand> commands, int events) {}

    /** Throws {@link SinkFailure} if Redis would refuse such events, or might confirm and then drop them. */
    void check(List<SinkEvent> samples);

    /**
     * Plans the first events, and stops before one that cannot be written. If that is the very first, it throws {@link SinkFailure} or
     * {@link InvalidEventException}.
     */
    Writes plan(List<SinkEvent> events, SinkBatch batch);
}

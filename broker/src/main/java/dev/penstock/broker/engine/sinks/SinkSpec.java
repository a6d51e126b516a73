package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.archive.Archiving;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.types.settings.SinkLimits;
import java.util.function.Supplier;

/**
 * One revision of a stored sink, as the runner needs it.
 *
 * @param destination is equal for two revisions that send to the same place
 * @param failingSinceWallMillis the value last given to {@link SinkCatalog#recordFailingSince}, or 0
 * @param sinks makes a sink that is not open yet
 */
public record SinkSpec(
        String group,
        long revision,
        Object destination,
        boolean ordered,
        long failingSinceWallMillis,
        SinkLimits limits,
        Supplier<Sink> sinks,
        Mode mode) {

    /** How the events reach the destination. Each mode has a {@link SinkRunner} of its own. */
    public sealed interface Mode {}

    /** The events are leased, because they fail one by one. */
    public record Leased() implements Mode {}

    /** The log is written in batches, and one position is stored. */
    public record Batches(Writing writing) implements Mode {}

    /** The log is written as the files of an archive. */
    public record Files(Archiving archiving) implements Mode {}

    /** A runner gets only revisions of its own mode, and only it calls the method of that mode. */
    Writing writing() {
        return ((Batches) mode).writing();
    }

    Archiving archiving() {
        return ((Files) mode).archiving();
    }

    /** Returns whether this revision differs from an earlier one only in the runner's own record of failures. */
    boolean onlyRecordsHealth(SinkSpec earlier, boolean isPaused) {
        boolean resumed = failingSinceWallMillis == 0 && isPaused;
        return failingSinceWallMillis != earlier.failingSinceWallMillis
                && destination.equals(earlier.destination)
                && !resumed;
    }
}

package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.sinks.archive.Archiving;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.types.settings.SinkLimits;
import java.util.Optional;
import java.util.function.Supplier;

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
        SinkLimits limits,
        Supplier<Sink> sinks,
        Optional<Writing> writing,
        Optional<Archiving> archiving) {

    /** Makes that of a sink which gets batches. */
    public SinkSpec(
            String group,
            long revision,
            Object destination,
            boolean ordered,
            long failingSinceWallMillis,
            SinkLimits limits,
            Supplier<Sink> sinks,
            Optional<Writing> writing) {
        this(group, revision, destination, ordered, failingSinceWallMillis, limits, sinks, writing, Optional.empty());
    }

    /** Returns whether this revision differs from an earlier one only in the runner's own record of failures. */
    boolean onlyRecordsHealth(SinkSpec earlier, boolean isPaused) {
        boolean resumed = failingSinceWallMillis == 0 && isPaused;
        return failingSinceWallMillis != earlier.failingSinceWallMillis
                && destination.equals(earlier.destination)
                && !resumed;
    }
}

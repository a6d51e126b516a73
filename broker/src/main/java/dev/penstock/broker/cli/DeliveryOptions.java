package dev.penstock.broker.cli;

import dev.penstock.client.GroupUpdate;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Options for the changeable settings that groups and webhooks have in common, without the filter. */
final class DeliveryOptions {

    /** Names of the HTTP API. */
    private enum Mode {
        changes,
        rows
    }

    /** Names of the HTTP API. */
    private enum Retention {
        trim,
        hold
    }

    @Option(
            names = "--delay",
            paramLabel = "DURATION",
            description = "Time for which each event is hidden before its first delivery. Default of a new group: 0s.")
    private @Nullable Duration delay;

    @Option(
            names = "--max-deliveries",
            paramLabel = "N",
            description =
                    "Failed deliveries after which a message becomes a dead letter. Default of a new group: 0, no limit.")
    private @Nullable Integer maxDeliveries;

    @Option(
            names = "--dead-letter-group",
            paramLabel = "GROUP",
            description =
                    "Group that receives the dead letters as messages. Default of a new group: '', dead letters are kept.")
    private @Nullable String deadLetterGroup;

    @Option(
            names = "--mode",
            paramLabel = "changes|rows",
            description =
                    "rows: deliver only the newest version of a row, and no deletes. Default of a new group: changes.")
    private @Nullable Mode mode;

    @Option(
            names = "--retention",
            paramLabel = "trim|hold",
            description =
                    "hold: retention keeps the events that this group has not acknowledged. Default of a new group: trim.")
    private @Nullable Retention retention;

    /** Adds the settings that were given. */
    GroupUpdate addTo(GroupUpdate before) {
        GroupUpdate update = before;
        update = delay == null ? update : update.delayedBy(delay);
        update = maxDeliveries == null ? update : update.atMostDelivered(maxDeliveries);
        update = deadLetterGroup == null ? update : update.deadLettersTo(deadLetterGroup);
        update = mode == null ? update : update.ofNewestRows(mode == Mode.rows);
        return retention == null ? update : update.holdingTheLog(retention == Retention.hold);
    }
}

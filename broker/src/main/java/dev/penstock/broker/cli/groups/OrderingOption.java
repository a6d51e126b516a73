package dev.penstock.broker.cli.groups;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.GroupUpdate;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The order of a new group, webhook or sink. Without the option the server decides, so one that exists keeps its order. */
public final class OrderingOption {

    /** Names of the HTTP API. */
    private enum Ordering {
        none,
        key
    }

    @Option(
            names = "--ordering",
            paramLabel = "none|key",
            description = "key: deliver a change only after the earlier changes of its row. none: deliver in any order."
                    + " Default: key.")
    private @Nullable Ordering ordering;

    /** The order of a group or a webhook that exists. */
    public static final class OfUpdate {

        @Option(
                names = "--ordering",
                paramLabel = "none|key",
                description =
                        "key: switch on the order of each row's changes, and keep all messages. none: stay without order on purpose.")
        private @Nullable Ordering ordering;

        public GroupUpdate addTo(GroupUpdate update) {
            return switch (ordering) {
                case null -> update;
                case none -> update.inAnyOrder();
                case key -> update.inOrder();
            };
        }
    }

    public GroupSpec applyTo(GroupSpec spec) {
        return switch (ordering) {
            case null -> spec;
            case none -> spec.inAnyOrder();
            case key -> spec.inOrder();
        };
    }
}

package dev.penstock.broker.cli.groups;

import dev.penstock.client.GroupSpec;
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

    public GroupSpec applyTo(GroupSpec spec) {
        return switch (ordering) {
            case null -> spec;
            case none -> spec.inAnyOrder();
            case key -> spec.inOrder();
        };
    }
}

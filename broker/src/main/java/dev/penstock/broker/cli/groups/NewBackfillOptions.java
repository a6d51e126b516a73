package dev.penstock.broker.cli.groups;

import dev.penstock.client.GroupSpec;
import picocli.CommandLine.Option;

/** Options by which a new group, webhook or sink gets the existing rows. */
public final class NewBackfillOptions {

    @Option(
            names = "--backfill",
            description = "Also deliver the existing rows of the selected tables, as events with the action read. No"
                    + " other consumer gets them. To see the progress: penstock backfill ls.")
    private boolean wanted;

    @Option(
            names = "--paced-backfill",
            description = "Like --backfill, but a group or webhook gets rows only as quickly as it takes them, so that"
                    + " new changes do not wait behind them.")
    private boolean paced;

    public GroupSpec applyTo(GroupSpec group) {
        if (paced) {
            return group.withExistingRowsPaced();
        }
        return wanted ? group.withExistingRows() : group;
    }
}

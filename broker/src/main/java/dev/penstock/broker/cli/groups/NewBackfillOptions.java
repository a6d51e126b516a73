package dev.penstock.broker.cli.groups;

import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.broker.cli.sources.BackfillNotice;
import dev.penstock.client.GroupSpec;
import picocli.CommandLine.Option;

/** Options by which a new group or webhook gets the existing rows. */
public final class NewBackfillOptions {

    @Option(
            names = "--backfill",
            description = "Also deliver the existing rows of the selected tables, as events with the action read. Other"
                    + " groups and webhooks get them too, and are named first. To see the progress: penstock backfill"
                    + " ls.")
    private boolean shared;

    @Option(
            names = "--exclusive-backfill",
            description = "Like --backfill, but no other group, webhook or live stream gets the rows.")
    private boolean exclusive;

    @Option(
            names = "--paced-backfill",
            description = "Like --exclusive-backfill, but a group or webhook gets rows only as quickly as it takes"
                    + " them, so that new changes do not wait behind them.")
    private boolean paced;

    /** Returns the group with its backfill, after it has said who else gets the rows. */
    public GroupSpec applyTo(GroupSpec group, Session session, ConfirmOption consent) {
        if (paced) {
            return group.withExistingRowsPaced();
        }
        if (exclusive) {
            return group.withExistingRowsExclusively();
        }
        if (!shared) {
            return group;
        }
        BackfillNotice.ofGroup(session, consent, group);
        return group.withExistingRows();
    }
}

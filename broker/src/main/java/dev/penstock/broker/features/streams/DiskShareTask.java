package dev.penstock.broker.features.streams;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Feature;
import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Records the disk share of new streams, and trims acknowledged events while the streams exceed their share. */
public final class DiskShareTask implements RepeatedProposal.Task {

    private static final Logger LOG = LoggerFactory.getLogger(DiskShareTask.class);
    private static final long PERIOD_MILLIS = 1_000;

    /** Other programs can fill a disk while nothing is applied. */
    private static final long IDLE_PERIOD_MILLIS = 10_000;

    private static final long REPORT_MILLIS = 600_000;

    private final DiskShareInputs inputs;
    private final AcknowledgedTrims trims = new AcknowledgedTrims();
    private long nextMillis = Long.MAX_VALUE;
    private long nextReportMillis = Long.MIN_VALUE;
    private volatile boolean more;

    public DiskShareTask(DiskShareInputs inputs) {
        this.inputs = inputs;
    }

    @Override
    public String what() {
        return "acknowledged events above the disk share";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        more = false;
        nextMillis = Long.MAX_VALUE;
        // Also a default of 0 is recorded: a cluster is new only until then.
        if (!view.trims().defaultDiskShare().equals(OptionalInt.of(inputs.defaultPercent()))) {
            return List.of(new RetentionCommand.SetDefaultDiskShare(
                    inputs.defaultPercent(), Feature.DISK_SHARES.isIn(inputs.formedAtLevel())));
        }
        if (view.streams().stream().allMatch(stream -> view.trims().diskShare(stream.id()) == DiskShare.NONE)) {
            return List.of();
        }
        nextMillis = logTimeMillis + IDLE_PERIOD_MILLIS;
        OptionalLong usableBytes = inputs.smallestDiskBytes().get();
        if (usableBytes.isEmpty()) {
            return List.of();
        }
        AcknowledgedTrims.Plan plan = trims.plan(view, usableBytes.getAsLong(), logTimeMillis);
        more = plan.more();
        report(plan, logTimeMillis);
        return plan.commands();
    }

    private void report(AcknowledgedTrims.Plan plan, long logTimeMillis) {
        boolean isHeld = plan.commands().isEmpty()
                && plan.excessBytes() > 0
                && !plan.holders().isEmpty();
        if (isHeld && logTimeMillis >= nextReportMillis) {
            nextReportMillis = logTimeMillis + REPORT_MILLIS;
            LOG.warn(
                    "The streams exceed their share of the smallest disk by {} bytes, because these groups have not"
                            + " acknowledged the oldest events: {}. Let them catch up, delete them, or set a limit with"
                            + " 'penstock streams retention'",
                    plan.excessBytes(),
                    String.join(", ", plan.holders()));
        }
    }

    @Override
    public long nextMillis(MachineView view) {
        return nextMillis;
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return more
                && replies.stream().anyMatch(reply -> reply instanceof Reply.Trimmed trimmed && trimmed.batches() > 0);
    }
}

package dev.penstock.broker.engine.tasks;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends leases and delays that are over by log time, and sweeps rows that a seek or a delete left behind. It only
 * proposes the time; apply decides what ends.
 */
public final class ExpiryTask implements RepeatedProposal.Task {

    /** How late a lease may end. Well below a visibility timeout of one second, and 20 look-ups a second are nothing. */
    private static final long PERIOD_MILLIS = 50;

    private static final int MAX_EXPIRED_PER_COMMAND = 2_000;
    private static final int MAX_SWEPT_PER_COMMAND = 2_000;

    @Override
    public String what() {
        return "ended leases";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        List<Command> commands = new ArrayList<>(2);
        if (view.nextDueMillis() <= logTimeMillis) {
            commands.add(new Command.ExpireOrRelease(MAX_EXPIRED_PER_COMMAND));
        }
        if (view.sweepNeeded()) {
            commands.add(new Command.Sweep(MAX_SWEPT_PER_COMMAND));
        }
        return commands;
    }

    @Override
    public long nextMillis(MachineView view) {
        return view.nextDueMillis();
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return replies.stream().anyMatch(ExpiryTask::more);
    }

    private static boolean more(Reply reply) {
        return (reply instanceof Reply.Expired expired && expired.more())
                || (reply instanceof Reply.Swept swept && swept.more());
    }
}

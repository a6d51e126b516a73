package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayList;
import java.util.List;

/** Completes each {@link OrderSwitch} that its request could not, because the group had to settle messages first, or the leader changed. */
public record OrderSwitchTask(LargeEventTurn turn) implements RepeatedProposal.Task {

    @Override
    public String what() {
        return "groups that switch on their order";
    }

    @Override
    public long periodMillis() {
        return 1_000;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        List<Command> due = new ArrayList<>();
        // An entry has room for the keys of one group.
        turn.runUrgent(() -> view.groups().stream()
                .filter(group -> OrderSwitch.isPending(group.config()))
                .flatMap(group -> OrderSwitch.completion(view, group, new BatchCache(0)).stream())
                .findFirst()
                .ifPresent(due::add));
        return due;
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return false;
    }
}

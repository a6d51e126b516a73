package dev.penstock.storage.machine;

import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.MoveTask.Phase;
import dev.penstock.storage.table.MoveTable;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts, advances and cancels move tasks. Moves dead letters and advances the task atomically, so that any leader
 * can continue. Touches one row of its own, and those of the dead letters.
 */
final class MoveHandler {

    /** Stored tasks per group, as many as SQS lists. */
    static final int MAX_KEPT = 10;

    private final MachineState state;
    private final DeadLetterHandler deadLetters;

    MoveHandler(MachineState state, DeadLetterHandler deadLetters) {
        this.state = state;
        this.deadLetters = deadLetters;
    }

    Reply start(ApplyContext entry, DeadLetterCommand.StartMove c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        boolean named = c.destination().isEmpty()
                || NameRules.isGroup(c.destination(), state.counters().featureLevel());
        if (c.perSecond() < 0 || !named) {
            return Refusal.malformed("expected a group's name or none, and a rate that is not negative");
        }
        List<MoveTask> tasks = new ArrayList<>(MoveTable.of(entry.tx, group.id));
        if (!tasks.isEmpty() && tasks.get(0).isRunning()) {
            return new Rejected(
                    Rejection.NOT_AVAILABLE,
                    "expected no move task of group " + group.id + " that runs, but number "
                            + tasks.get(0).id() + " does");
        }
        MoveTask task = new MoveTask(
                group.id,
                tasks.isEmpty() ? 1 : tasks.get(0).id() + 1,
                c.destination(),
                c.perSecond(),
                group.redriven + group.deadLetters,
                Phase.RUNNING,
                0,
                0,
                0,
                entry.wallMillis,
                0);
        tasks.add(0, task);
        MoveTable.put(entry.tx, group.id, tasks.subList(0, Math.min(MAX_KEPT, tasks.size())));
        return new Reply.MoveChanged(task);
    }

    /** Applies a step once: a repeated one is refused, since the task has passed its dead letters. */
    Reply step(ApplyContext entry, DeadLetterCommand.MoveDeadLetters c) {
        List<MoveTask> tasks = MoveTable.of(entry.tx, c.groupId());
        Group group = state.group(c.groupId());
        if (group == null || !runs(tasks, c.task())) {
            return notRunning(c.groupId(), c.task());
        }
        if (c.deadLetters().length > DeadLetterHandler.MAX_MESSAGES) {
            return DeadLetterHandler.tooMany(c.deadLetters());
        }
        MoveTask task = tasks.get(0);
        if (!GrantHandler.risesWithin(c.deadLetters(), task.next(), c.next() < 0 ? Long.MAX_VALUE : c.next())) {
            return new Rejected(
                    Rejection.NOT_AVAILABLE,
                    "expected rising numbers of dead letters from " + task.next() + " on, and behind them the next");
        }
        int destination = idOf(task.destination());
        int moved = 0;
        for (long number : c.deadLetters()) {
            moved += deadLetters.redriveOne(entry, group, destination, number) ? 1 : 0;
        }
        return changed(entry, tasks, task.stepped(moved, c.deadLetters().length - moved, c.next(), entry.clockMillis));
    }

    Reply cancel(ApplyContext entry, DeadLetterCommand.CancelMove c) {
        List<MoveTask> tasks = MoveTable.of(entry.tx, c.groupId());
        return runs(tasks, c.task())
                ? changed(entry, tasks, tasks.get(0).cancelled())
                : notRunning(c.groupId(), c.task());
    }

    /** True if the task runs, which only the newest can. */
    private static boolean runs(List<MoveTask> tasks, long id) {
        return !tasks.isEmpty() && tasks.get(0).isRunning() && tasks.get(0).id() == id;
    }

    private static Reply changed(ApplyContext entry, List<MoveTask> tasks, MoveTask newest) {
        List<MoveTask> next = new ArrayList<>(tasks);
        next.set(0, newest);
        MoveTable.put(entry.tx, newest.groupId(), next);
        return new Reply.MoveChanged(newest);
    }

    /** Id of the destination; that of no group if the group is gone. */
    private int idOf(String destination) {
        Group to = state.group(destination);
        return destination.isEmpty() ? DeadLetterCommand.Redrive.TO_ORIGIN : to == null ? -1 : to.id;
    }

    private static Rejected notRunning(int groupId, long task) {
        return new Rejected(Rejection.NOT_AVAILABLE, "expected move task " + task + " of group " + groupId + " to run");
    }
}

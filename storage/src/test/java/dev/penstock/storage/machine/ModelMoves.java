package dev.penstock.storage.machine;

import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.MoveTask.Phase;
import dev.penstock.storage.model.RedrivenOffset;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Part of the {@link Model}: move tasks. */
final class ModelMoves {

    private final Model model;

    ModelMoves(Model model) {
        this.model = model;
    }

    Reply start(DeadLetterCommand.StartMove c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (c.perSecond() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        if (g.moves.stream().anyMatch(MoveTask::isRunning)) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        long begun = g.moves.stream().mapToLong(MoveTask::id).max().orElse(0);
        MoveTask task = new MoveTask(
                g.id,
                begun + 1,
                c.destination(),
                c.perSecond(),
                g.deadLetters.kept.size()
                        + g.messages.keySet().stream()
                                .filter(RedrivenOffset::isRedriven)
                                .count(),
                Phase.RUNNING,
                0,
                0,
                0,
                model.envelope.wallMillis(),
                0);
        g.moves.add(0, task);
        g.moves = new ArrayList<>(g.moves.subList(0, Math.min(10, g.moves.size())));
        return new Reply.MoveChanged(task);
    }

    Reply step(DeadLetterCommand.MoveDeadLetters c, ModelDeadLetters deadLetters) {
        GroupModel g = model.groups.get(c.groupId());
        MoveTask task = running(g, c.task());
        if (g == null || task == null) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        long least = task.next();
        for (long deadLetter : c.deadLetters()) {
            if (deadLetter < least || (c.next() >= 0 && deadLetter >= c.next())) {
                return Model.no(Rejection.NOT_AVAILABLE);
            }
            least = deadLetter + 1;
        }
        int destination = task.destination().isEmpty()
                ? 0
                : model.groups.values().stream()
                        .filter(to -> to.name.equals(task.destination()))
                        .mapToInt(to -> to.id)
                        .findFirst()
                        .orElse(-1);
        int moved = deadLetters.redrive(g, destination, c.deadLetters());
        long all = task.moved() + moved;
        long left = task.left() + c.deadLetters().length - moved;
        Phase phase = c.next() >= 0 ? Phase.RUNNING : all == 0 && left > 0 ? Phase.FAILED : Phase.COMPLETED;
        return put(
                g,
                new MoveTask(
                        g.id,
                        task.id(),
                        task.destination(),
                        task.perSecond(),
                        task.toMove(),
                        phase,
                        c.next(),
                        all,
                        left,
                        task.startedWallMillis(),
                        model.clock));
    }

    Reply cancel(DeadLetterCommand.CancelMove c) {
        GroupModel g = model.groups.get(c.groupId());
        MoveTask task = running(g, c.task());
        return g == null || task == null ? Model.no(Rejection.NOT_AVAILABLE) : put(g, task.cancelled());
    }

    private static @Nullable MoveTask running(@Nullable GroupModel g, long id) {
        List<MoveTask> all = g == null ? List.of() : g.moves;
        return all.stream()
                .filter(task -> task.id() == id && task.isRunning())
                .findFirst()
                .orElse(null);
    }

    private static Reply put(GroupModel g, MoveTask now) {
        g.moves.replaceAll(task -> task.id() == now.id() ? now : task);
        return new Reply.MoveChanged(now);
    }
}

package dev.penstock.broker.features.deadletters;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.MoveTask;
import java.util.Comparator;
import java.util.List;
import java.util.TreeSet;

/**
 * Carries out the move tasks that operators started, one step at a time, for the task that has waited longest.
 * Progress is in the state, so the next leader continues there.
 */
public final class MoveTaskRunner implements RepeatedProposal.Task {

    private static final long PERIOD_MILLIS = 100;

    private static final long SECOND_MILLIS = 1_000;

    /** Dead letters of one step: the task that ends leases uses the same thread. */
    private static final int MAX_STEP = 500;

    @Override
    public String what() {
        return "dead letters to be moved";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        return view.deadLetters().runningMoves().stream()
                .filter(task -> task.perSecond() == 0 || logTimeMillis - task.steppedMillis() >= SECOND_MILLIS)
                .min(Comparator.comparingLong(MoveTask::steppedMillis))
                .map(task ->
                        List.<Command>of(step(view, view.group(task.groupId()).orElseThrow(), task)))
                .orElse(List.of());
    }

    /** One with a rate waits for its next second. */
    @Override
    public long nextMillis(MachineView view) {
        return view.deadLetters().runningMoves().isEmpty() ? Long.MAX_VALUE : 0;
    }

    /** After a refusal the next look at the state shows why. */
    @Override
    public boolean isThereMore(List<Reply> replies) {
        return replies.get(0) instanceof Reply.MoveChanged;
    }

    /** The group's own dead letters, and those it has from other groups. A late truncate stays where it is. */
    private static Command step(MachineView view, GroupState group, MoveTask task) {
        int max = task.perSecond() == 0 ? MAX_STEP : Math.min(MAX_STEP, task.perSecond());
        TreeSet<Long> deadLetters = new TreeSet<>();
        view.deadLetters()
                .kept(group, task.next(), max + 1)
                .forEach(deadLetter -> deadLetters.add(deadLetter.number()));
        List<DeadLetter> among = view.deadLetters().redriven(group, task.next(), MAX_STEP);
        among.stream()
                .filter(deadLetter -> deadLetter.origin() != group.id())
                .forEach(deadLetter -> deadLetters.add(deadLetter.number()));
        long next = among.size() < MAX_STEP ? -1 : among.get(MAX_STEP - 1).number() + 1;
        if (next >= 0) {
            // Behind it there may be more that are not known yet.
            deadLetters.tailSet(next).clear();
        }
        if (deadLetters.size() > max) {
            next = deadLetters.stream().skip(max).findFirst().orElseThrow();
            deadLetters.tailSet(next).clear();
        }
        LateTruncates late = new LateTruncates(view, group);
        deadLetters.removeIf(number -> view.deadLetters()
                .find(group, number)
                .flatMap(letter -> late.refusalOfMove(letter, task.destination()))
                .isPresent());
        return new DeadLetterCommand.MoveDeadLetters(
                group.id(),
                task.id(),
                deadLetters.stream().mapToLong(Long::longValue).toArray(),
                next);
    }
}

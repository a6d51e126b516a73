package dev.penstock.broker.features.deadletters;

import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Deletes the dead letters that {@link Replays} have settled. It goes through all groups in short steps, on the scheduler's thread. */
public final class ReplayedLetterTask implements RepeatedProposal.Task {

    private static final int MAX_STEP = 500;

    /** The task that ends leases uses the same thread. */
    private static final long MAX_STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(10);

    private final LargeEventTurn turn;
    private final LongSupplier nanoTime;

    /** The groups that the present round has not finished. */
    private final Deque<Integer> groups = new ArrayDeque<>();

    private long nextLetter;
    private long roundIndex;

    public ReplayedLetterTask(LargeEventTurn turn, LongSupplier nanoTime) {
        this.turn = turn;
        this.nanoTime = nanoTime;
    }

    @Override
    public String what() {
        return "dead letters that were replayed";
    }

    @Override
    public long periodMillis() {
        return 1_000;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        if (groups.isEmpty()) {
            roundIndex = view.appliedIndex();
            view.groups().stream().filter(group -> group.deadLetters() > 0).forEach(group -> groups.add(group.id()));
        }
        List<Command> drops = new ArrayList<>();
        long untilNanos = nanoTime.getAsLong() + MAX_STEP_NANOS;
        turn.runUrgent(() -> {
            while (!groups.isEmpty()
                    && view.group(groups.getFirst())
                            .map(group -> step(view, group, untilNanos, drops))
                            .orElse(true)) {
                groups.removeFirst();
                nextLetter = 0;
            }
        });
        return drops;
    }

    /** Returns true if the group is finished. */
    private boolean step(MachineView view, GroupState group, long untilNanos, List<Command> drops) {
        for (int looked = 0; looked < MAX_STEP; looked++) {
            List<DeadLetter> next = view.deadLetters().kept(group, nextLetter, 1);
            // Their numbers follow the order of the log.
            if (next.isEmpty() || !Replays.precedesSeek(view, group, next.get(0))) {
                return true;
            }
            DeadLetter letter = next.get(0);
            nextLetter = letter.number() + 1;
            if (Replays.haveSettled(view, group, letter)) {
                drops.add(new DeadLetterCommand.DropDeadLetters(group.id(), new long[] {letter.number()}));
            }
            if (drops.size() == MAX_STEP || nanoTime.getAsLong() - untilNanos >= 0) {
                break;
            }
        }
        return false;
    }

    @Override
    public long nextMillis(MachineView view) {
        return groups.isEmpty() && roundIndex == view.appliedIndex() ? Long.MAX_VALUE : 0;
    }

    @Override
    public boolean isThereMore(List<Reply> replies) {
        return true;
    }
}

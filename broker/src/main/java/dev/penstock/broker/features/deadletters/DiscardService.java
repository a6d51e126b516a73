package dev.penstock.broker.features.deadletters;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.delivery.HeldEvents;
import dev.penstock.broker.engine.events.ClientOffsets;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.Discards;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;

/**
 * Removes messages from a group for an operator, who has no receipt. Thread-safe, and only {@link #plan} blocks; on a ready leader only.
 * Futures complete exceptionally with {@link Refused} only.
 */
public final class DiscardService {

    private static final int ROWS_AT_ONCE = 1_000;

    /** Applying this many delays other groups by about a millisecond. */
    private static final int DISCARDS_AT_ONCE = 250;

    private final GroupCommandExecutor commands;
    private final AppliedState state;
    private final Readers readers;
    private final HeldEvents holds;

    public DiscardService(GroupCommandExecutor commands, AppliedState state, Readers readers, HeldEvents holds) {
        this.holds = holds;
        this.commands = commands;
        this.state = state;
        this.readers = readers;
    }

    /**
     * Completes with the command's Raft index. The event at which a sink is held has no message, and is skipped.
     *
     * @param offset of the message's event
     */
    public CompletableFuture<Long> discard(String name, long offset) {
        if (holds.isHeldAt(name, OptionalLong.of(offset))) {
            return holds.skip(name, OptionalLong.of(offset), false).thenApply(skipped -> state.appliedIndex());
        }
        return commands.withGroup(name, (view, group) -> readers.read(() -> command(name, offset)))
                .thenCompose(command -> commands.execute(command, (index, reply) -> {
                    if (reply instanceof Reply.Rejected rejected
                            && rejected.reason() == Reply.Rejection.NOT_AVAILABLE) {
                        throw notFound(name, offset, "it was acknowledged, or became a dead letter, a moment ago");
                    }
                    CommandExecutor.expect(Reply.Done.class, reply);
                    return index;
                }));
    }

    /** Counts what a discard by a filter would remove. It reads the group's whole backlog, and throws {@link Refused}. */
    public DiscardPlan plan(String name, StartPosition start, StartPosition until, EventFilter filter) {
        try (MachineView view = state.openView()) {
            return DiscardPlan.of(view, GroupCommandExecutor.named(view, name), start, until, filter);
        }
    }

    /**
     * One command stores the rule, after which no leader delivers its events. The messages that the group has for them are then removed, so
     * that their rows need not wait for their delays. Completes with the Raft index of the last command. Safe to repeat.
     */
    public CompletableFuture<Long> discard(DiscardPlan plan) {
        GroupState group = plan.group();
        if (plan.waiting() + plan.inFlight() == 0) {
            return CompletableFuture.completedFuture(state.appliedIndex());
        }
        GroupChange change = new GroupChange.Builder()
                .build()
                .withSettings(Discards.adding(group, plan.rule(), plan.lowWatermark()));
        var update = new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), change);
        return commands.execute(
                        new GroupCommand.UpdateGroupWithParts(update, GroupParts.NONE).simplest(), (index, reply) -> {
                            CommandExecutor.expect(Reply.Done.class, reply);
                            return index;
                        })
                .thenCompose(index -> removeMessages(plan, plan.rule().from(), index));
    }

    /** @param next the offset at which the next step begins */
    private record Step(List<Command> discards, long next) {}

    private CompletableFuture<Long> removeMessages(DiscardPlan plan, long from, long lastIndex) {
        if (from >= plan.rule().to()) {
            return CompletableFuture.completedFuture(lastIndex);
        }
        return readers.read(() -> step(plan, from))
                .thenCompose(step -> step.discards.isEmpty()
                        ? removeMessages(plan, step.next, lastIndex)
                        : commands.executeAll(step.discards)
                                .thenCompose(index -> removeMessages(plan, step.next, index)));
    }

    private Step step(DiscardPlan plan, long from) {
        try (MachineView view = state.openView()) {
            long to = plan.rule().to();
            GroupState group = view.group(plan.group().id()).orElse(null);
            if (group == null || group.generation() != plan.rule().generation()) {
                return new Step(List.of(), to);
            }
            Discards discards = Discards.of(group);
            BatchCache batches = new BatchCache(0);
            List<UnsettledMessage> messages = view.unsettled(
                    group,
                    from,
                    DISCARDS_AT_ONCE,
                    message -> message.state() == State.READY || message.state() == State.DELAYED);
            List<Command> found = messages.stream()
                    .map(UnsettledMessage::offset)
                    .filter(offset -> offset < to
                            && batches.at(view, group.streamId(), offset)
                                    .filter(batch -> discards.has(batch, (int) (offset - batch.baseOffset())))
                                    .isPresent())
                    .<Command>map(offset -> new Command.Discard(group.id(), group.generation(), offset))
                    .toList();
            return new Step(
                    found,
                    messages.size() < DISCARDS_AT_ONCE ? to : messages.getLast().offset() + 1);
        }
    }

    /** Blocks on the store. */
    private Command command(String name, long shown) {
        try (MachineView view = state.openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            long offset = ClientOffsets.event(view.stream(group.streamId()).orElseThrow(), shown);
            long stored = LongStream.of(offset, ReplayedOffset.of(offset))
                    .filter(message -> view.unsettled(group, message).isPresent())
                    .findFirst()
                    .orElseGet(() -> redriven(view, group, offset));
            return new Command.Discard(group.id(), group.generation(), stored);
        }
    }

    /** Users know a redriven message by the offset of its event, which is not the offset under which it is stored. */
    private static long redriven(MachineView view, GroupState group, long offset) {
        List<DeadLetter> page = view.deadLetters().redriven(group, 0, ROWS_AT_ONCE);
        while (!page.isEmpty()) {
            for (DeadLetter deadLetter : page) {
                // A seek leaves such rows without their messages until they are swept.
                if (deadLetter.offset() == offset
                        && view.unsettled(group, RedrivenOffset.of(deadLetter.number()))
                                .isPresent()) {
                    return RedrivenOffset.of(deadLetter.number());
                }
            }
            page = view.deadLetters().redriven(group, page.get(page.size() - 1).number() + 1, ROWS_AT_ONCE);
        }
        String why = offset >= group.readPosition()
                ? "the group has not read that far yet"
                : "the event is acknowledged, a dead letter, blocked by an earlier message, or not selected; its trace shows which";
        throw notFound(group.name(), view.numbering(group.streamId()).shown(offset), why)
                .withLogIndex(view.appliedIndex());
    }

    private static Refused notFound(String group, long offset, String why) {
        return new Refused(
                ErrorCode.NOT_FOUND,
                "group '" + group + "' has no message at offset " + Offsets.format(offset) + ": " + why);
    }
}

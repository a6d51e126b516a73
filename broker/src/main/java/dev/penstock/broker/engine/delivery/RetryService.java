package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.ClientOffsets;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Ends the delays of messages that wait after a failed delivery. Thread-safe, never blocks; on a ready leader only.
 * Futures complete exceptionally with {@link Refused} only.
 */
public final class RetryService {

    /** The most offsets that the state machine accepts in one command. */
    private static final int MAX_OFFSETS = 10_000;

    /** @param messages number of messages whose delay has ended */
    public record Retried(long logIndex, long messages) {}

    private record Page(long logIndex, GroupState group, List<UnsettledMessage> messages) {}

    private final GroupCommandExecutor commands;
    private final AppliedState state;
    private final Readers readers;
    private final HeldEvents holds;
    private final List<Consumer<String>> listeners = new CopyOnWriteArrayList<>();

    RetryService(GroupCommandExecutor commands, AppliedState state, Readers readers, HeldEvents holds) {
        this.holds = holds;
        this.commands = commands;
        this.state = state;
        this.readers = readers;
    }

    /** The listener gets the name of the group after each retry, and must not block. */
    public void onRetry(Consumer<String> listener) {
        listeners.add(listener);
    }

    /** @param offset of the only event to retry; empty for all of the group */
    public CompletableFuture<Retried> retryNow(String group, OptionalLong offset) {
        return retryFrom(group, offset, 0, holds.isHeldAt(group, offset) ? 1 : 0)
                .thenApply(retried -> {
                    listeners.forEach(listener -> listener.accept(group));
                    return retried;
                });
    }

    /** Retries all messages of a webhook whose endpoint may work again. */
    public CompletableFuture<?> afterRepair(String webhook) {
        return retryNow(webhook, OptionalLong.empty());
    }

    /** The offsets rise from one command to the next, so a message that fails again meanwhile is not retried twice. */
    private CompletableFuture<Retried> retryFrom(String name, OptionalLong only, long from, long retriedBefore) {
        return commands.withGroup(name, (view, group) -> readers.read(() -> page(name, only, from)))
                .thenCompose(page -> {
                    long[] offsets = page.messages().stream()
                            .mapToLong(UnsettledMessage::offset)
                            .toArray();
                    if (offsets.length == 0) {
                        return CompletableFuture.completedFuture(new Retried(page.logIndex(), retriedBefore));
                    }
                    return submit(page.group(), offsets, retriedBefore)
                            .thenCompose(retried -> offsets.length < MAX_OFFSETS
                                    ? CompletableFuture.completedFuture(retried)
                                    : retryFrom(name, only, offsets[offsets.length - 1] + 1, retried.messages()));
                });
    }

    private CompletableFuture<Retried> submit(GroupState group, long[] offsets, long retriedBefore) {
        return commands.execute(new Command.RetryNow(group.id(), group.generation(), offsets), (index, reply) -> {
            Reply.Expired expired = CommandExecutor.expect(Reply.Expired.class, reply);
            return new Retried(index, retriedBefore + expired.count());
        });
    }

    /** Blocks on the store. */
    private Page page(String name, OptionalLong only, long from) {
        try (MachineView view = state.openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            long offset = only.isEmpty()
                    ? 0
                    : ClientOffsets.event(view.stream(group.streamId()).orElseThrow(), only.getAsLong());
            Predicate<UnsettledMessage> wanted =
                    message -> message.awaitsRetry() && (only.isEmpty() || isOf(view, group, message, offset));
            return new Page(
                    view.appliedIndex(), group, view.unsettled(group, Math.max(from, offset), MAX_OFFSETS, wanted));
        }
    }

    /** Users know a redriven message by the offset of its event, which is not the offset under which it is stored. */
    private static boolean isOf(MachineView view, GroupState group, UnsettledMessage message, long eventOffset) {
        if (!RedrivenOffset.isRedriven(message.offset())) {
            return ReplayedOffset.event(message.offset()) == eventOffset;
        }
        return view.deadLetters().redriven(group, RedrivenOffset.deadLetter(message.offset()), 1).stream()
                .anyMatch(deadLetter -> deadLetter.offset() == eventOffset);
    }
}

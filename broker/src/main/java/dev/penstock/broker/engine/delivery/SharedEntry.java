package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.storage.command.Command;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the commands of several callers into one entry of the log, and gives each caller its own replies. The engine gets a
 * round's outcome before its acknowledgements get theirs, so the round has ended for it when the next receives come.
 */
final class SharedEntry {

    private static final Logger LOG = LoggerFactory.getLogger(SharedEntry.class);

    /** Gets the replies to some commands, or else the failure of the entry. */
    private interface Outcome {
        void accept(@Nullable SubmitResult own, @Nullable Throwable failure);
    }

    private record Part(int from, int to, Outcome outcome) {}

    private final List<Command> commands = new ArrayList<>();
    private final Deque<Part> parts = new ArrayDeque<>();

    private SharedEntry() {}

    static void submit(DeliveryEffect.Propose propose, CommandSubmitter log, Consumer<DeliveryEvent> engine) {
        SharedEntry entry = new SharedEntry();
        entry.add(propose.round(), engine, failure -> false, messages -> {});
        entry.submit(commands -> log.submit(commands, propose.term()));
    }

    /** If the log refuses the append, for example for a full disk, the requests that came with it go on without it. */
    static void submit(
            DeliveryEffect.Append effect, CommandSubmitter log, Consumer<DeliveryEvent> engine, LongAdder granted) {
        SharedEntry entry = new SharedEntry();
        DeliveryEvent.Appending append = effect.append();
        entry.add(append.append().commands(), (own, failure) -> {
            engine.accept(new DeliveryEvent.AppendEnded(append, failure != null && !isCertain(failure)));
            append.append().complete(own, failure);
        });
        effect.rounds().forEach(round -> entry.add(round, engine, SharedEntry::isCertain, granted::add));
        entry.submit(commands -> log.append(commands, append.term()));
    }

    private static boolean isCertain(Throwable failure) {
        return failure instanceof SubmitFailed failed && !failed.outcomeUnknown();
    }

    private void add(Round round, Consumer<DeliveryEvent> engine, Predicate<Throwable> retries, IntConsumer granted) {
        for (HeldCommands acks : round.acks()) {
            add(acks.commands(), (own, failure) -> {
                if (failure != null && retries.test(failure)) {
                    acks.submitAlone();
                } else {
                    acks.complete(own, failure);
                }
            });
        }
        add(round.commands(), (own, failure) -> {
            if (own != null) {
                granted.accept(Round.messages(own));
                engine.accept(new DeliveryEvent.RoundApplied(round, own));
            } else {
                Throwable cause = Objects.requireNonNull(failure);
                engine.accept(new DeliveryEvent.RoundFailed(
                        round, retries.test(cause) ? null : CommandExecutor.refusalOf(cause)));
            }
        });
    }

    /** Later parts get their outcome first. */
    private void add(List<Command> more, Outcome outcome) {
        parts.addFirst(new Part(commands.size(), commands.size() + more.size(), outcome));
        commands.addAll(more);
    }

    private void submit(Function<List<Command>, CompletableFuture<SubmitResult>> log) {
        try {
            CompletableFuture<?> unused = log.apply(commands).whenComplete(this::ended);
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Grants could not be submitted; those waiting are refused and may be repeated", e);
            ended(null, e);
        }
    }

    private void ended(@Nullable SubmitResult entry, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        for (Part part : parts) {
            part.outcome.accept(
                    entry == null
                            ? null
                            : new SubmitResult(entry.index(), entry.replies().subList(part.from, part.to)),
                    cause);
        }
    }
}

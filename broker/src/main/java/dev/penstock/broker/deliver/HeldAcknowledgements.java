package dev.penstock.broker.deliver;

import dev.penstock.broker.ports.CommandSubmitter;
import dev.penstock.storage.command.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Submitter for acknowledgements that come with a receive, or for a busy group. Their first command is held until the
 * group is planned, and goes to the log together with its grants; later commands go at once. The first one is submitted
 * before they are handed over, on the same thread.
 */
final class HeldAcknowledgements implements CommandSubmitter {

    private static final Logger LOG = LoggerFactory.getLogger(HeldAcknowledgements.class);

    private final CommandSubmitter log;
    private final boolean withoutReceive;
    private final CompletableFuture<SubmitResult> result = new CompletableFuture<>();
    private List<Command> commands = List.of();

    private HeldAcknowledgements(CommandSubmitter log, boolean withoutReceive) {
        this.log = log;
        this.withoutReceive = withoutReceive;
    }

    static HeldAcknowledgements ofReceive(CommandSubmitter log) {
        return new HeldAcknowledgements(log, false);
    }

    static HeldAcknowledgements withoutReceive(CommandSubmitter log) {
        return new HeldAcknowledgements(log, true);
    }

    /**
     * Submits one entry; its replies are those to the grants. Fails through its future only: a group whose grants are on
     * their way must learn how they ended.
     */
    static CompletableFuture<SubmitResult> submitWith(
            List<HeldAcknowledgements> acks, List<Command> grants, CommandSubmitter log, long term) {
        List<Command> commands = new ArrayList<>();
        acks.forEach(held -> commands.addAll(held.commands));
        int firstGrant = commands.size();
        commands.addAll(grants);
        return submitted(commands, log, term)
                .whenComplete((result, failure) -> {
                    int from = 0;
                    for (HeldAcknowledgements held : acks) {
                        held.complete(result, failure, from);
                        from += held.commands.size();
                    }
                })
                .thenApply(result -> new SubmitResult(
                        result.index(),
                        result.replies().subList(firstGrant, result.replies().size())));
    }

    private static CompletableFuture<SubmitResult> submitted(List<Command> commands, CommandSubmitter log, long term) {
        try {
            return log.submit(commands, term);
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Grants could not be submitted; those waiting are refused and may be repeated", e);
            return CompletableFuture.failedFuture(e);
        }
    }

    boolean isWithoutReceive() {
        return withoutReceive;
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> next) {
        if (!commands.isEmpty()) {
            return log.submit(next);
        }
        commands = next;
        return result;
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> next, long plannedTerm) {
        return log.submit(next, plannedTerm);
    }

    @Override
    public CompletableFuture<SubmitResult> append(Command command, long plannedTerm) {
        return log.append(command, plannedTerm);
    }

    /** Submits them without a grant. */
    void submitAlone() {
        if (!commands.isEmpty()) {
            CompletableFuture<?> unused =
                    log.submit(commands).whenComplete((entry, failure) -> complete(entry, failure, 0));
        }
    }

    int messages() {
        return commands.stream()
                .mapToInt(command ->
                        command instanceof Command.Ack ack ? ack.leases().size() : 0)
                .sum();
    }

    List<Command> commands() {
        return commands;
    }

    /**
     * Takes the outcome of the entry that has these commands.
     *
     * @param from place of the first one among the entry's replies
     */
    private void complete(@Nullable SubmitResult entry, @Nullable Throwable failure, int from) {
        if (entry == null) {
            result.completeExceptionally(failure);
        } else {
            result.complete(new SubmitResult(entry.index(), entry.replies().subList(from, from + commands.size())));
        }
    }
}

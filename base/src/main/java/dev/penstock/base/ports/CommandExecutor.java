package dev.penstock.base.ports;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Submits a command to Raft, and completes with its result once it is applied. Thread-safe, never blocks; futures
 * complete exceptionally with {@link Refused} only.
 */
public final class CommandExecutor {

    private final CommandSubmitter submitter;
    private final LeaderView leader;

    public CommandExecutor(CommandSubmitter submitter, LeaderView leader) {
        this.submitter = submitter;
        this.leader = leader;
    }

    /** @param result of the entry's Raft index and the reply; a {@link Refused} that it throws gets the index */
    public <T> CompletableFuture<T> execute(Command command, BiFunction<Long, Reply, T> result) {
        return executeAfter(List.of(), command, result);
    }

    /** Applies other commands first, in the same entry, and ignores their replies. */
    public <T> CompletableFuture<T> executeAfter(
            List<Command> others, Command command, BiFunction<Long, Reply, T> result) {
        if (!leader.leadership().leads()) {
            return CompletableFuture.failedFuture(Refused.notLeading());
        }
        return submitter
                .submit(Stream.concat(others.stream(), Stream.of(command)).toList())
                .handle((entry, failure) -> {
                    if (failure != null) {
                        throw refusalOf(failure);
                    }
                    try {
                        return result.apply(entry.index(), entry.replies().get(others.size()));
                    } catch (Refused e) {
                        throw e.withLogIndex(entry.index());
                    }
                })
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(refusalOf(failure)));
    }

    /** The reply, if it is of that type; a rejection is thrown as {@link Refused}. */
    public static <T extends Reply> T expect(Class<T> type, Reply reply) {
        if (type.isInstance(reply)) {
            return type.cast(reply);
        }
        if (reply instanceof Reply.Rejected rejected) {
            throw new Refused(codeOf(rejected.reason()), rejected.detail());
        }
        throw new IllegalStateException("expected the reply " + type.getSimpleName() + ", but got " + reply);
    }

    private static ErrorCode codeOf(Reply.Rejection reason) {
        return switch (reason) {
            case UNKNOWN_GROUP -> ErrorCode.UNKNOWN_GROUP;
            case UNKNOWN_BACKFILL -> ErrorCode.UNKNOWN_BACKFILL;
            case BACKFILL_EXISTS -> ErrorCode.BACKFILL_EXISTS;
            case BACKFILL_CHANGED -> ErrorCode.BACKFILL_CHANGED;
            case STALE_GENERATION, STALE_PLAN -> ErrorCode.GROUP_CHANGED;
            case UNKNOWN_STREAM, UNKNOWN_SOURCE -> ErrorCode.UNKNOWN_STREAM;
            case GROUP_EXISTS -> ErrorCode.GROUP_EXISTS;
            case OFFSET_OUT_OF_RANGE -> ErrorCode.OFFSET_OUT_OF_RANGE;
            case IN_FLIGHT_LIMIT -> ErrorCode.IN_FLIGHT_LIMIT;
            case STALE_TERM, STALE_READ_POSITION, NOT_AVAILABLE -> ErrorCode.OUTCOME_UNKNOWN;
            case SOURCE_CONFLICT -> ErrorCode.SOURCE_CONFLICT;
            case SOURCE_STOPPED, MALFORMED -> ErrorCode.INVALID_REQUEST;
            case UNKNOWN_KEY -> ErrorCode.UNKNOWN_KEY;
            case KEY_EXISTS -> ErrorCode.KEY_EXISTS;
            case KEY_REVOKED -> ErrorCode.KEY_REVOKED;
            case KEY_CHANGED -> ErrorCode.KEY_CHANGED;
            case KEY_LIMIT -> ErrorCode.KEY_LIMIT;
        };
    }

    /** For a thread that may block: returns the result of a command, or throws {@link Refused}. */
    public static <T> T await(CompletableFuture<T> result) {
        try {
            return result.get();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw refusalOf(e);
        } catch (ExecutionException e) {
            throw refusalOf(Objects.requireNonNullElse(e.getCause(), e));
        }
    }

    /** The refusal for a command without a reply. */
    public static Refused refusalOf(Throwable failure) {
        Throwable cause = failure instanceof CompletionException wrapped && wrapped.getCause() != null
                ? wrapped.getCause()
                : failure;
        if (cause instanceof Refused refused) {
            return refused;
        }
        if (cause instanceof CommandSubmitter.SubmitFailed failed && !failed.outcomeUnknown()) {
            return new Refused(
                    switch (failed.reason()) {
                        case OVERLOADED, DISK_FULL -> ErrorCode.OVERLOADED;
                        case TOO_LARGE -> ErrorCode.INVALID_REQUEST;
                        case NOT_UPGRADED -> ErrorCode.UPGRADE_UNFINISHED;
                        default -> ErrorCode.NO_LEADER;
                    },
                    String.valueOf(failed.getMessage()));
        }
        return new Refused(
                ErrorCode.OUTCOME_UNKNOWN,
                "the command was sent to the log but got no answer; it may have been applied: repeat it");
    }
}

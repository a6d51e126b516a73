package dev.penstock.broker.features.streams;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Sets the retention of a stream, and deletes streams. Both are stored in the cluster's log, not in a node's
 * configuration. Thread-safe, never blocks; futures complete exceptionally with {@link Refused} only.
 */
public final class StreamRetention {

    /** A stream after the change. */
    public record Retained(long logIndex, StreamState stream, int diskShare) {}

    private final CommandExecutor commands;
    private final LeaderView leader;
    private final AppliedState state;

    public StreamRetention(CommandSubmitter submitter, LeaderView leader, AppliedState state) {
        this.commands = new CommandExecutor(submitter, leader);
        this.leader = leader;
        this.state = state;
    }

    /** Sets limits, and takes the stream's disk share away. */
    public CompletableFuture<Retained> set(String stream, Retention retention) {
        return set(stream, retention, DiskShare.NONE);
    }

    /** Replaces the whole retention. */
    public CompletableFuture<Retained> set(String stream, Retention retention, int diskShare) {
        return onStream(stream, id -> {
            RetentionCommand.SetRetention limits = new RetentionCommand.SetRetention(id, retention);
            Command command = diskShare == DiskShare.NONE
                    ? limits
                    : new RetentionCommand.SetRetentionWithShare(limits, diskShare);
            return commands.execute(command, (index, reply) -> {
                CommandExecutor.expect(Reply.Done.class, reply);
                try (MachineView view = state.openView()) {
                    return new Retained(
                            index,
                            Streams.named(stream, state, view),
                            view.trims().diskShare(id));
                }
            });
        });
    }

    /**
     * Deletes the stream with all its events, so that a source of its name starts from scratch. Refused while groups
     * use it, or a source is read into it. Completes with the command's Raft index.
     */
    public CompletableFuture<Long> delete(String stream) {
        if (state.isConfigured(stream)) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.SOURCE_CONFLICT,
                    "the source '" + stream
                            + "' stands in each node's penstock.yaml and is read into this stream: take it"
                            + " out there and restart the nodes first"));
        }
        return onStream(stream, this::delete);
    }

    private CompletableFuture<Long> delete(int streamId) {
        return commands.execute(
                        new Command.DeleteStream(streamId),
                        (index, reply) -> CommandExecutor.expect(Reply.Trimmed.class, reply)
                                        .more()
                                ? OptionalLong.empty()
                                : OptionalLong.of(index))
                .thenCompose(done ->
                        done.isPresent() ? CompletableFuture.completedFuture(done.getAsLong()) : delete(streamId));
    }

    private <T> CompletableFuture<T> onStream(String name, IntFunction<CompletableFuture<T>> decision) {
        int streamId;
        try (MachineView view = state.openView()) {
            streamId = Streams.named(name, state, view).id();
        } catch (Refused e) {
            return CompletableFuture.failedFuture(leader.leadership().leads() ? e : Refused.notLeading());
        }
        return decision.apply(streamId);
    }
}

package dev.penstock.broker.raft.propose;

import dev.penstock.broker.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The commands of one caller: encoded, kept together and in order, with the future for their replies. */
public final class Submission {
    /** Larger batches are not planned before they are committed. */
    private static final int SMALL_BYTES = 64 << 10;

    final List<byte[]> commands;
    final int bytes;
    /** Appends of one source keep their order; sources share fairly. */
    final int source;

    final long enqueuedNanos;
    /** The command, if it is a small batch. */
    final Command.@Nullable Append append;

    public final CompletableFuture<SubmitResult> future = new CompletableFuture<>();

    /** @param encoded the commands as they go into the log */
    Submission(List<Command> commands, List<byte[]> encoded, int source, long enqueuedNanos) {
        this.commands = encoded;
        this.source = source;
        this.enqueuedNanos = enqueuedNanos;
        int sum = 0;
        for (byte[] command : encoded) {
            sum += command.length;
        }
        this.bytes = sum;
        this.append = sum <= SMALL_BYTES && commands.get(0) instanceof Command.Append batch ? batch : null;
    }

    void decided(long index, List<Reply> replies) {
        future.complete(new SubmitResult(index, List.copyOf(replies)));
    }

    void fail(SubmitFailed why) {
        future.completeExceptionally(why);
    }
}

package dev.penstock.raft.propose;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.raft.disk.DiskGuard;
import dev.penstock.raft.state.CountingMachine;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.ApplyResult;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.opentest4j.AssertionFailedError;

/** A proposer before a log that the test controls. */
@SuppressWarnings("FutureReturnValueIgnored")
class OnControlledLog {
    static final int KIB = 1 << 10;
    static final ProposerLimits LIMITS =
            new ProposerLimits(512 * KIB, 1024 * KIB, 4096 * KIB, 8192 * KIB, 1_000, 16 << 20, 64, 15, 100, 10_000);

    final AtomicLong nanos = new AtomicLong();
    final BlockingQueue<Handed> handed = new LinkedBlockingQueue<>();
    final BlockingQueue<String> halts = new LinkedBlockingQueue<>();
    final AtomicLong freeBytes = new AtomicLong(1_000);
    final DiskGuard disk = new DiskGuard(freeBytes::get, 100);
    final AtomicInteger replicatedLevel = new AtomicInteger(1);
    final FeatureGate features = new FeatureGate(replicatedLevel::get);
    final Proposer proposer = newProposer();
    long nextIndex;

    record Handed(ProposedEntry entry, byte[] content, CompletableFuture<Object> end) {
        long stampMillis() {
            return ByteBuffer.wrap(content).getLong(8);
        }

        long term() {
            return ByteBuffer.wrap(content).getLong(0);
        }

        int commands() {
            return ByteBuffer.wrap(content).getInt(24);
        }
    }

    OnControlledLog() {
        proposer.start();
    }

    Proposer newProposer() {
        return new Proposer(
                LIMITS,
                CountingMachine.CODEC,
                features,
                this::hand,
                nanos::get,
                () -> 7,
                Runnable::run,
                disk,
                this::halt);
    }

    @AfterEach
    void close() {
        proposer.close();
    }

    CompletableFuture<?> hand(ProposedEntry entry, byte[] content) {
        Handed next = new Handed(entry, content, new CompletableFuture<>());
        handed.add(next);
        return next.end;
    }

    void halt(String reason, @Nullable Throwable cause) {
        halts.add(reason + ": " + cause);
    }

    void lead(long term) {
        proposer.lead(term, ClusterClock.startingAt(1_000, nanos::get));
    }

    Handed next() throws InterruptedException {
        Handed next = handed.poll(40, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionFailedError("no entry was handed over");
        }
        return next;
    }

    void apply(Handed entry) {
        long index = ++nextIndex;
        List<Reply> replies = new ArrayList<>();
        for (int i = 0; i < entry.commands(); i++) {
            replies.add(new Reply.Appended(index, i));
        }
        proposer.applied(entry.entry, new ApplyResult(index, replies, Set.of(), Set.of(), false, Map.of(), Map.of()));
        entry.end.complete(index);
    }

    CompletableFuture<SubmitResult> mark() {
        return proposer.submit(List.of(new Command.Mark()));
    }

    CompletableFuture<SubmitResult> append(int source, int bytes) {
        return proposer.append(CountingMachine.append(source, 1, bytes));
    }

    static SubmitFailed failure(CompletableFuture<?> future) throws InterruptedException {
        try {
            future.get();
            throw new AssertionFailedError("expected no decision");
        } catch (ExecutionException e) {
            return (SubmitFailed) Objects.requireNonNull(e.getCause());
        }
    }
}

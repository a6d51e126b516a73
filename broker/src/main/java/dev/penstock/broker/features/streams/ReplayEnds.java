package dev.penstock.broker.features.streams;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.events.Positions.Found;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Finds the offset before which a replay ends. If no stored commit is as late as the end, the source may be behind, so this waits
 * until the log has all earlier commits. That works only on the leader. Thread-safe, never blocks; futures complete exceptionally
 * with {@link Refused} only.
 */
public record ReplayEnds(AppliedState state, SourceCommits sources, ReaderPool readers) {

    /** Below the time for which the clients wait for a response. */
    private static final Duration WAIT = Duration.ofSeconds(5);

    private static final long LOOK_MILLIS = 50;

    /** Completes with a stored offset. */
    public CompletableFuture<Long> find(String stream, StartPosition until) {
        return look(stream, until)
                .thenCompose(found -> found.isFinal() || !sources.hasSource(stream)
                        ? CompletableFuture.completedFuture(found)
                        : awaitSource(stream, until).thenCompose(stored -> look(stream, until)))
                .thenApply(Found::offset);
    }

    private CompletableFuture<Found> look(String name, StartPosition until) {
        return readers.read(() -> {
            try (MachineView view = state.openView()) {
                return Positions.uncached().end(view, Streams.named(name, state, view), until);
            }
        });
    }

    private CompletableFuture<Void> awaitSource(String stream, StartPosition until) {
        // Clocks differ, so a time that was accepted may not have come yet.
        long aheadMillis =
                until instanceof StartPosition.AtTime at ? at.micros() / 1_000 - System.currentTimeMillis() + 1 : 0;
        return after(aheadMillis)
                .thenCompose(come -> sources.end(stream, false))
                .thenCompose(end -> {
                    if (until instanceof StartPosition.AtLsn at && SourceStatus.Reach.isBehind(at.lsn(), end.lsn())) {
                        throw new Refused(
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                "the LSN " + at.lsn() + " lies in the future, because the WAL ends at " + end.lsn());
                    }
                    return awaitStored(stream, end.lsn(), System.nanoTime() + WAIT.toNanos());
                })
                .exceptionally(failure -> {
                    Refused refused = CommandExecutor.refusalOf(failure);
                    throw refused.code() != ErrorCode.SOURCE_UNAVAILABLE
                            ? refused
                            : new Refused(
                                    refused.code(),
                                    "the log may lack changes from before this end, because " + refused.getMessage()
                                            + "; try again later, or end at latest for what is stored");
                });
    }

    private CompletableFuture<Void> awaitStored(String stream, Lsn end, long untilNanos) {
        Optional<String> why = sources.whyBehind(stream, end);
        if (why.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        return System.nanoTime() - untilNanos >= 0
                ? CompletableFuture.failedFuture(new Refused(ErrorCode.SOURCE_UNAVAILABLE, why.get()))
                : after(LOOK_MILLIS).thenCompose(later -> awaitStored(stream, end, untilNanos));
    }

    private static CompletableFuture<Void> after(long millis) {
        return CompletableFuture.runAsync(() -> {}, CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
    }
}

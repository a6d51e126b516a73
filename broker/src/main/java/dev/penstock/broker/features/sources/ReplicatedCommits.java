package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.SourceCommits;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe.CommitsEnd;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.Lsn;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Asks the replicators of this node how far they are. Thread-safe. */
public record ReplicatedCommits(ClusterSources sources, SourceReaders readers) implements SourceCommits {

    /** A replicator that is replaced never answers. */
    private static final long ANSWER_SECONDS = 10;

    @Override
    public boolean hasSource(String stream) {
        return sources.find(stream).isPresent();
    }

    @Override
    public CompletableFuture<End> end(String source, boolean withMigrations) {
        return ask(source, withMigrations).thenApply(end -> new End(end.lsn(), end.standby()));
    }

    @Override
    public CompletableFuture<Instant> now(String source) {
        return ask(source, false).thenApply(CommitsEnd::time);
    }

    private CompletableFuture<CommitsEnd> ask(String source, boolean withMigrations) {
        Replicator replicator = readers.replicator(source)
                .filter(one -> one.status().state() == SourceStatus.State.STREAMING)
                .orElse(null);
        if (replicator == null) {
            return CompletableFuture.failedFuture(new Refused(ErrorCode.SOURCE_UNAVAILABLE, condition(source)));
        }
        CompletableFuture<Void> marked =
                withMigrations ? replicator.refreshTables() : CompletableFuture.completedFuture(null);
        return marked.thenCompose(done -> replicator.commits().end())
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(new Refused(
                        ErrorCode.SOURCE_UNAVAILABLE,
                        "the database of source '" + source + "' cannot tell what is committed ("
                                + (failure.getCause() instanceof SourceFault fault ? fault.code() : "no answer")
                                + ")")));
    }

    @Override
    public Optional<String> whyBehind(String source, Lsn end) {
        return readers.replicator(source)
                        .filter(one -> one.commits().isStored(end))
                        .isPresent()
                ? Optional.empty()
                : Optional.of("the log has not reached LSN " + end + ", and " + condition(source));
    }

    private String condition(String source) {
        return "source '" + source + "' "
                + readers.status().stream()
                        .filter(status -> status.source().equals(source))
                        .findFirst()
                        .map(ReplicatedCommits::condition)
                        .orElse("is starting");
    }

    /** Leaves out the detail of the status, which may quote Postgres. */
    private static String condition(SourceStatus status) {
        return switch (status.state()) {
            case IDLE, CONNECTING -> "is connecting";
            case PAUSED -> "is paused";
            case STREAMING -> (status.isStalled() ? "is stalled at " : "has read up to ") + status.durable();
            case RETRYING, STOPPED -> "is not being read (" + status.code() + "); penstock status has the fix";
        };
    }
}

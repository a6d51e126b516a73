package dev.penstock.base.ports;

import dev.penstock.storage.model.Lsn;
import java.time.Clock;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A database whose commits are in the log at once, unless a test says otherwise. */
public final class InMemoryCommits implements SourceCommits {

    public volatile boolean removed;
    public volatile End end = new End(new Lsn(Long.MAX_VALUE), false);
    public volatile Clock clock = Clock.systemUTC();
    public volatile Lsn stored = new Lsn(Long.MAX_VALUE);

    @Override
    public boolean hasSource(String stream) {
        return !removed;
    }

    @Override
    public CompletableFuture<End> end(String source, boolean withMigrations) {
        return CompletableFuture.completedFuture(end);
    }

    @Override
    public CompletableFuture<Instant> now(String source) {
        return CompletableFuture.completedFuture(clock.instant());
    }

    @Override
    public Optional<String> whyBehind(String source, Lsn lsn) {
        return lsn.isAfter(stored) ? Optional.of("the log has not reached LSN " + lsn) : Optional.empty();
    }
}

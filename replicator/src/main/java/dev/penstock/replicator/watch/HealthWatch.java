package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceProbe.Health;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads the state of the slot from Postgres every few seconds, whether or not the stream is read. One thread. */
public final class HealthWatch {

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final SourceProbe probe;
    private final BackgroundProbe<Health> question;
    private final Interval pace = new Interval();
    private long askedNanos;
    private @Nullable Seen seen;

    /** @param askedNanos time of the query: the result is no older */
    public record Seen(Health health, long askedNanos) {}

    public HealthWatch(SourceProbe probe, Executor thread, Runnable wake) {
        this.probe = probe;
        this.question = new BackgroundProbe<>(thread, wake);
    }

    /** New result since the last call. */
    public Optional<Health> look(long nowNanos) {
        if (!question.isOpen() && pace.isDue(INTERVAL_NANOS, nowNanos)) {
            askedNanos = nowNanos;
            question.ask(probe::health);
        }
        Optional<Health> response = question.take();
        response.ifPresent(health -> seen = new Seen(health, askedNanos));
        return response;
    }

    /** Last result; null before the first. */
    @Nullable
    public Seen seen() {
        return seen;
    }
}

package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.EpochMicros;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.Action;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Fires the rows whose time has come, by asking for those between the stored horizon and the clock of Postgres. A row that this query does not
 * see is committed later, so the {@link ChangeLane} gets its event, and finds it due because the clock never falls.
 */
final class HorizonLane implements Lane {
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long HURRIED_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int KEYS_AT_ONCE = 10_000;

    /** Without an index each query reads the whole table, so the interval is at least this many times as long as a query. */
    private static final int REST_FACTOR = 3;

    /** The way to the next horizon. It is not stored, because rows that are read again do not fire again. */
    private record Window(DocumentPlan plan, Instant end, long wallMillis, Optional<DocumentSource.DueRow> cursor) {}

    private final DocumentSource source;
    private final Progress progress;
    private final DocumentWriter writer;
    private final RateLimiter unlimited = new RateLimiter();
    private List<List<String>> keys = List.of();
    private @Nullable Window window;
    private OptionalLong soonestNanos = OptionalLong.empty();
    private OptionalLong nextNanos = OptionalLong.empty();

    /** It is read before the clock of Postgres is. */
    private long wallMillis;

    HorizonLane(DocumentSource source, Progress progress, DocumentWriter writer) {
        this.source = source;
        this.progress = progress;
        this.writer = writer;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        wallMillis = System.currentTimeMillis();
        return window != null ? 0 : nextNanos.orElse(nowNanos) - nowNanos;
    }

    @Override
    public void hurry() {
        nextNanos = soonestNanos;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        Window open = window;
        // A migration can make the keys and the cursor void.
        if (open == null || !open.plan.equals(look.plan())) {
            open = readPage(new Window(look.plan(), look.now(), wallMillis, Optional.empty()), nowNanos);
        } else if (keys.isEmpty()) {
            open = readPage(open, nowNanos);
        }
        DocumentWriter.Chunk chunk = writer.build(keys, key -> Action.INSERT, unlimited, nowNanos);
        keys = keys.subList(chunk.keys(), keys.size());
        window = keys.isEmpty() && open.cursor.isEmpty() ? null : open;
        if (window == null) {
            progress.reach(open.end, open.wallMillis);
        }
        progress.recovered();
        progress.save(chunk.events(), List.of());
    }

    /** Returns the window without a cursor if this is its last page. */
    private Window readPage(Window open, long nowNanos) throws SourceFault, BackfillRefused {
        long begunNanos = System.nanoTime();
        List<DocumentSource.DueRow> rows =
                source.dueBetween(EpochMicros.instant(progress.timer().horizon()), open.end, open.cursor, KEYS_AT_ONCE);
        long restNanos = REST_FACTOR * (System.nanoTime() - begunNanos);
        nextNanos = OptionalLong.of(nowNanos + Math.max(INTERVAL_NANOS, restNanos));
        soonestNanos = OptionalLong.of(nowNanos + Math.max(HURRIED_NANOS, restNanos));
        keys = rows.stream().map(DocumentSource.DueRow::key).toList();
        return new Window(
                open.plan,
                open.end,
                open.wallMillis,
                rows.stream().skip(KEYS_AT_ONCE - 1).findFirst());
    }
}

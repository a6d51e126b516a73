package dev.penstock.broker.features.backups;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.storage.backup.BackupSnapshot;
import dev.penstock.storage.backup.Origin;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.table.RowPage;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/** Limits the speed at which a snapshot is read, so that a backup leaves the machine to the consumers. Used by one thread. */
public final class PacedSnapshot implements BackupSnapshot {

    interface Pause {
        void forNanos(long nanos) throws InterruptedException;
    }

    /** Time that was not used counts for this long at most, so a slow phase is not followed by a long burst. */
    private static final long BURST_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final BackupSnapshot snapshot;
    private final RateLimiter limiter;
    private final LongSupplier nanoTime;
    private final Pause pause;

    public PacedSnapshot(BackupSnapshot snapshot, long bytesPerSecond) {
        this(snapshot, bytesPerSecond, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
    }

    PacedSnapshot(BackupSnapshot snapshot, long bytesPerSecond, LongSupplier nanoTime, Pause pause) {
        this.snapshot = snapshot;
        this.limiter = new RateLimiter(nanoTime.getAsLong()).withRate(bytesPerSecond);
        this.nanoTime = nanoTime;
        this.pause = pause;
    }

    @Override
    public RowPage rows(ColumnFamily family, KeyRange range) throws IOException {
        long nowNanos = nanoTime.getAsLong();
        try {
            pause.forNanos(limiter.waitNanos(nowNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the backup was interrupted", e);
        }
        RowPage page = snapshot.rows(family, range);
        long bytes = page.rows().stream()
                .mapToLong(row -> row.key().length + row.value().length)
                .sum();
        limiter.record(bytes, nowNanos - BURST_NANOS);
        return page;
    }

    @Override
    public Origin origin() {
        return snapshot.origin();
    }

    @Override
    public void close() {
        snapshot.close();
    }
}

package dev.penstock.broker.features.backups;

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

    private final BackupSnapshot snapshot;
    private final long bytesPerSecond;
    private final LongSupplier nanoTime;
    private final Pause pause;
    private long dueNanos;

    public PacedSnapshot(BackupSnapshot snapshot, long bytesPerSecond) {
        this(snapshot, bytesPerSecond, System::nanoTime, TimeUnit.NANOSECONDS::sleep);
    }

    PacedSnapshot(BackupSnapshot snapshot, long bytesPerSecond, LongSupplier nanoTime, Pause pause) {
        this.snapshot = snapshot;
        this.bytesPerSecond = bytesPerSecond;
        this.nanoTime = nanoTime;
        this.pause = pause;
        this.dueNanos = nanoTime.getAsLong();
    }

    /** Time that was not used counts for a second at most, so a slow phase is not followed by a long burst. */
    @Override
    public RowPage rows(ColumnFamily family, KeyRange range) throws IOException {
        long second = TimeUnit.SECONDS.toNanos(1);
        long nowNanos = nanoTime.getAsLong();
        long aheadNanos = Math.max(dueNanos - nowNanos, -second);
        try {
            pause.forNanos(Math.max(0, aheadNanos));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("the backup was interrupted", e);
        }
        RowPage page = snapshot.rows(family, range);
        long bytes = page.rows().stream()
                .mapToLong(row -> row.key().length + row.value().length)
                .sum();
        dueNanos = nowNanos + aheadNanos + bytes * second / bytesPerSecond;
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

package dev.penstock.storage.kv.rocks;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.ReadView;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.Snapshot;

/** Snapshot of the database. Any thread reads; one closes it, after the reads. Closing it twice is harmless. */
final class RocksView implements ReadView {

    private final RocksStore store;
    private final RocksDB database;
    private final Runnable onClose;
    private final Snapshot snapshot;
    private final ReadOptions stateReads;
    private final ReadOptions logReads;
    private final AtomicInteger openCursors = new AtomicInteger();
    private volatile boolean closed;

    RocksView(RocksStore store, RocksDB database, Runnable onClose) {
        this.store = store;
        this.database = database;
        this.onClose = onClose;
        this.snapshot = database.getSnapshot();
        this.stateReads = new ReadOptions().setSnapshot(snapshot);
        this.logReads = new ReadOptions().setSnapshot(snapshot).setFillCache(false);
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        requireOpen();
        try {
            return database.get(store.family(family), options(family), key);
        } catch (RocksDBException e) {
            throw store.fatal("read a row", e);
        }
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        requireOpen();
        openCursors.incrementAndGet();
        return new RocksCursor(store, family, options(family), range, openCursors::decrementAndGet);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        requireOpen();
        return RocksCursor.floor(store, family, options(family), key, lowest);
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        if (openCursors.get() > 0) {
            throw new IllegalStateException(
                    "expected the cursors of a view to be closed before it, but " + openCursors + " are open");
        }
        closed = true;
        stateReads.close();
        logReads.close();
        database.releaseSnapshot(snapshot);
        snapshot.close();
        onClose.run();
    }

    private ReadOptions options(ColumnFamily family) {
        return family == ColumnFamily.STATE ? stateReads : logReads;
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("expected an open view, but it is closed");
        }
    }
}

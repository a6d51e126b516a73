package dev.penstock.storage.kv;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the latest writes in memory, and gives them to another store as one. Most leases end before that, and never
 * reach it: docs/internals/decisions.md#short-leases-stay-in-memory. Keeps the arrays of changes, which nobody may change afterwards.
 * Any thread reads, one thread writes; flushes and checkpoints run beside both.
 */
public final class BufferedStore implements KeyValueStore {

    /** Each write copies a reference for each row. Four consumers of 1,000 messages each have 8,000 rows. */
    private static final int MAX_ROWS = 16_384;

    private static final long MAX_BYTES = 2 << 20;

    private final KeyValueStore store;
    private final int maxRows;

    /** Held while the store takes the buffer: readers do not wait for that. Taken before {@code this}. */
    private final Object writing = new Object();

    // Changed with both locks held.
    private WriteBuffer buffer = WriteBuffer.EMPTY;
    private volatile OverlayReader latest;
    private boolean closed;

    /** Shared by the views until the store takes the buffer; opened with the first. Guarded by {@code this}. */
    private @Nullable Snapshot snapshot;

    /** @param store its views must be thread-safe; it is closed with this one */
    public BufferedStore(KeyValueStore store) {
        this(store, MAX_ROWS);
    }

    /** @param maxRows changes in the buffer at most */
    public BufferedStore(KeyValueStore store, int maxRows) {
        this.store = store;
        this.maxRows = maxRows;
        this.latest = new OverlayReader(buffer, new CachingReader(store));
    }

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        return latest.get(family, key);
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        return latest.cursor(family, range);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        return latest.floor(family, key, lowest);
    }

    /** A snapshot from the time when the store takes the buffer is right either way: the buffer hides the difference. */
    @Override
    public synchronized ReadView openView() {
        requireOpen();
        if (snapshot == null) {
            snapshot = new Snapshot(store.openView());
        }
        return new View(buffer, snapshot);
    }

    @Override
    public void write(Changes changes) {
        synchronized (writing) {
            requireOpen();
            WriteBuffer next = buffer.with(changes);
            synchronized (this) {
                buffer = next;
                latest = new OverlayReader(next, latest.stored());
            }
            if (next.size() > maxRows || next.bytes() > MAX_BYTES) {
                drain();
            }
        }
    }

    @Override
    public void flush() {
        drain();
        store.flush();
    }

    @Override
    public void checkpoint(Path directory) {
        drain();
        store.checkpoint(directory);
    }

    /** Gives the snapshot up first: the store would wait for it. */
    @Override
    public void reclaim(ColumnFamily family, KeyRange range) {
        dropSnapshot();
        store.reclaim(family, range);
    }

    @Override
    public long bytesOnDisk(ColumnFamily family, KeyRange range) {
        return store.bytesOnDisk(family, range);
    }

    @Override
    public void discard(ColumnFamily family, KeyRange range) {
        drain();
        store.discard(family, range);
    }

    /** Gives the snapshot up first: the store would keep its rows. */
    @Override
    public void compact(ColumnFamily family, KeyRange range) {
        drain();
        store.compact(family, range);
    }

    @Override
    public void close() {
        synchronized (writing) {
            synchronized (this) {
                closed = true;
            }
        }
        try {
            drain();
        } finally {
            dropSnapshot();
            store.close();
        }
    }

    private void drain() {
        synchronized (writing) {
            if (buffer.size() > 0) {
                store.write(buffer.changes());
            }
            synchronized (this) {
                buffer = WriteBuffer.EMPTY;
                latest = new OverlayReader(buffer, new CachingReader(store));
                dropSnapshot();
            }
        }
    }

    private synchronized void dropSnapshot() {
        if (snapshot != null) {
            snapshot.release();
            snapshot = null;
        }
    }

    private void requireOpen() {
        if (closed) {
            throw new StoreFailedException("expected an open store, but it is closed or being closed");
        }
    }

    /** A view of the store, which its last user closes. */
    private static final class Snapshot {
        private final ReadView view;
        private final CachingReader rows;
        private int users = 1;

        Snapshot(ReadView view) {
            this.view = view;
            this.rows = new CachingReader(view);
        }

        synchronized void retain() {
            users++;
        }

        synchronized void release() {
            if (--users == 0) {
                view.close();
            }
        }
    }

    private static final class View implements ReadView {
        private final Snapshot snapshot;
        private final OverlayReader rows;
        private int openCursors;
        private boolean closed;

        View(WriteBuffer buffer, Snapshot snapshot) {
            snapshot.retain();
            this.snapshot = snapshot;
            this.rows = new OverlayReader(buffer, snapshot.rows);
        }

        @Override
        public byte @Nullable [] get(ColumnFamily family, byte[] key) {
            return open().get(family, key);
        }

        @Override
        public Cursor cursor(ColumnFamily family, KeyRange range) {
            Cursor cursor = open().cursor(family, range, () -> openCursors--);
            openCursors++;
            return cursor;
        }

        @Override
        public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
            return open().floor(family, key, lowest);
        }

        @Override
        public void close() {
            if (openCursors > 0) {
                throw new IllegalStateException(
                        "expected the cursors of a view to be closed before it, but " + openCursors + " are open");
            }
            if (!closed) {
                closed = true;
                snapshot.release();
            }
        }

        private OverlayReader open() {
            if (closed) {
                throw new IllegalStateException("expected an open view, but it is closed");
            }
            return rows;
        }
    }
}

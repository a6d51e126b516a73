package dev.penstock.storage.kv;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** In-memory counterpart of the RocksDB store: two sorted maps. A write copies the map that it changes while a view of it is open. */
public final class InMemoryStore implements KeyValueStore {

    private static final String CHECKPOINT_FILE = "rows";

    private Rows state = new Rows(new TreeMap<>(Arrays::compareUnsigned));
    private Rows log = new Rows(new TreeMap<>(Arrays::compareUnsigned));
    private boolean closed;
    private int openViews;

    /** The map of one column family, and who else reads it. */
    private static final class Rows {
        final NavigableMap<byte[], byte[]> map;
        /** True if another store has the same map. */
        boolean copied;

        int openViews;

        Rows(NavigableMap<byte[], byte[]> map) {
            this.map = map;
        }

        Rows unshared() {
            return copied || openViews > 0 ? new Rows(new TreeMap<>(map)) : this;
        }
    }

    /** Opens a checkpoint of {@link #checkpoint}. */
    public static InMemoryStore open(Path checkpoint) {
        try {
            InMemoryStore store = new InMemoryStore();
            ByteReader in =
                    new ByteReader("in-memory checkpoint", Files.readAllBytes(checkpoint.resolve(CHECKPOINT_FILE)));
            while (in.remaining() > 0) {
                store.map(in.u8() == 0 ? ColumnFamily.STATE : ColumnFamily.LOG).put(in.sized(), in.sized());
            }
            return store;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Independent copy of the rows: a checkpoint without a disk. */
    public synchronized InMemoryStore copy() {
        requireOpen();
        state.copied = true;
        log.copied = true;
        InMemoryStore copy = new InMemoryStore();
        copy.state = state;
        copy.log = log;
        return copy;
    }

    @Override
    public synchronized byte @Nullable [] get(ColumnFamily family, byte[] key) {
        requireOpen();
        return map(family).get(key);
    }

    @Override
    public synchronized Cursor cursor(ColumnFamily family, KeyRange range) {
        requireOpen();
        return new MapCursor(map(family), range, () -> {});
    }

    @Override
    public synchronized @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        requireOpen();
        return floor(map(family), key, lowest);
    }

    private static @Nullable Row floor(NavigableMap<byte[], byte[]> map, byte[] key, byte[] lowest) {
        Map.Entry<byte[], byte[]> found = map.floorEntry(key);
        boolean inside = found != null && Arrays.compareUnsigned(found.getKey(), lowest) >= 0;
        return inside && found != null ? new Row(found.getKey(), found.getValue()) : null;
    }

    @Override
    public synchronized ReadView openView() {
        requireOpen();
        openViews++;
        state.openViews++;
        log.openViews++;
        return new View(state, log);
    }

    @Override
    public synchronized void write(Changes changes) {
        requireOpen();
        for (Changes.Change change : changes.list()) {
            byte[] value = change.value();
            if (value == null) {
                writable(change.family()).remove(change.key());
            } else {
                writable(change.family()).put(change.key().clone(), value.clone());
            }
        }
    }

    @Override
    public void flush() {}

    @Override
    public synchronized void checkpoint(Path directory) {
        requireOpen();
        ByteWriter out = new ByteWriter(1024);
        state.map.forEach((key, value) -> out.u8(0).sized(key).sized(value));
        log.map.forEach((key, value) -> out.u8(1).sized(key).sized(value));
        try {
            Files.createDirectory(directory);
            Files.write(directory.resolve(CHECKPOINT_FILE), out.toBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Removes the rows at once, which reveals any later read of them. */
    @Override
    public long bytesOnDisk(ColumnFamily family, KeyRange range) {
        return 0;
    }

    @Override
    public void discard(ColumnFamily family, KeyRange range) {
        reclaim(family, range);
    }

    @Override
    public void compact(ColumnFamily family, KeyRange range) {
        // There are no files.
    }

    @Override
    public synchronized void reclaim(ColumnFamily family, KeyRange range) {
        requireOpen();
        writable(family).subMap(range.from(), true, range.to(), false).clear();
    }

    @Override
    public synchronized void close() {
        if (!closed && openViews > 0) {
            throw new StoreFailedException("expected all views to be closed, but " + openViews + " are open");
        }
        closed = true;
    }

    private NavigableMap<byte[], byte[]> writable(ColumnFamily family) {
        if (family == ColumnFamily.STATE) {
            state = state.unshared();
        } else {
            log = log.unshared();
        }
        return map(family);
    }

    private NavigableMap<byte[], byte[]> map(ColumnFamily family) {
        return family == ColumnFamily.STATE ? state.map : log.map;
    }

    private void requireOpen() {
        if (closed) {
            throw new StoreFailedException("expected an open store, but it is closed");
        }
    }

    private final class View implements ReadView {
        private final Rows viewState;
        private final Rows viewLog;
        private int openCursors;
        private boolean viewClosed;

        View(Rows viewState, Rows viewLog) {
            this.viewState = viewState;
            this.viewLog = viewLog;
        }

        private NavigableMap<byte[], byte[]> viewMap(ColumnFamily family) {
            if (viewClosed) {
                throw new IllegalStateException("expected an open view, but it is closed");
            }
            return family == ColumnFamily.STATE ? viewState.map : viewLog.map;
        }

        @Override
        public byte @Nullable [] get(ColumnFamily family, byte[] key) {
            return viewMap(family).get(key);
        }

        @Override
        public Cursor cursor(ColumnFamily family, KeyRange range) {
            openCursors++;
            return new MapCursor(viewMap(family), range, () -> openCursors--);
        }

        @Override
        public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
            return InMemoryStore.floor(viewMap(family), key, lowest);
        }

        @Override
        public void close() {
            if (openCursors > 0) {
                throw new IllegalStateException("expected the cursors of a view to be closed before it");
            }
            if (!viewClosed) {
                viewClosed = true;
                synchronized (InMemoryStore.this) {
                    openViews--;
                    viewState.openViews--;
                    viewLog.openViews--;
                }
            }
        }
    }

    private static final class MapCursor implements Cursor {
        private final NavigableMap<byte[], byte[]> rows;
        private final KeyRange range;
        private final Runnable onClose;
        private Map.@Nullable Entry<byte[], byte[]> row;
        private boolean cursorClosed;

        MapCursor(NavigableMap<byte[], byte[]> rows, KeyRange range, Runnable onClose) {
            this.rows = rows;
            this.range = range;
            this.onClose = onClose;
            seek(range.from());
        }

        @Override
        public boolean isValid() {
            return row != null;
        }

        @Override
        public byte[] key() {
            return current().getKey();
        }

        @Override
        public byte[] value() {
            return current().getValue();
        }

        @Override
        public void next() {
            moveTo(rows.higherEntry(current().getKey()));
        }

        @Override
        public void seek(byte[] key) {
            moveTo(rows.ceilingEntry(key));
        }

        @Override
        public void close() {
            if (!cursorClosed) {
                cursorClosed = true;
                row = null;
                onClose.run();
            }
        }

        private void moveTo(Map.@Nullable Entry<byte[], byte[]> found) {
            row = found != null && range.isBelowEnd(found.getKey()) ? found : null;
        }

        private Map.Entry<byte[], byte[]> current() {
            if (row == null) {
                throw new IllegalStateException("expected a cursor on a row, but it is at its end");
            }
            return row;
        }
    }
}

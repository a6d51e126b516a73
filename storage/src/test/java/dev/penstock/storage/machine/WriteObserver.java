package dev.penstock.storage.machine;

import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.ReadView;
import java.nio.file.Path;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Store that calls an observer before each write; the observer may throw. */
record WriteObserver(KeyValueStore store, Consumer<Changes> onWrite) implements KeyValueStore {

    @Override
    public byte @Nullable [] get(ColumnFamily family, byte[] key) {
        return store.get(family, key);
    }

    @Override
    public Cursor cursor(ColumnFamily family, KeyRange range) {
        return store.cursor(family, range);
    }

    @Override
    public @Nullable Row floor(ColumnFamily family, byte[] key, byte[] lowest) {
        return store.floor(family, key, lowest);
    }

    @Override
    public ReadView openView() {
        return store.openView();
    }

    @Override
    public void write(Changes changes) {
        onWrite.accept(changes);
        store.write(changes);
    }

    @Override
    public void flush() {
        store.flush();
    }

    @Override
    public void reclaim(ColumnFamily family, KeyRange range) {
        store.reclaim(family, range);
    }

    @Override
    public long bytesOnDisk(ColumnFamily family, KeyRange range) {
        return store.bytesOnDisk(family, range);
    }

    @Override
    public void discard(ColumnFamily family, KeyRange range) {
        store.discard(family, range);
    }

    @Override
    public void compact(ColumnFamily family, KeyRange range) {
        store.compact(family, range);
    }

    @Override
    public void checkpoint(Path directory) {
        store.checkpoint(directory);
    }

    @Override
    public void close() {
        store.close();
    }
}

package dev.penstock.storage.backup;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.table.RowPage;

/** The rows of a store that does not change meanwhile, in pages of a few rows. */
public final class StoreSnapshot implements BackupSnapshot {

    private final KeyReader store;
    private final String cluster;
    public int batchesRead;
    public volatile boolean closed;

    public StoreSnapshot(KeyReader store, String cluster) {
        this.store = store;
        this.cluster = cluster;
    }

    @Override
    public RowPage rows(ColumnFamily family, KeyRange range) {
        RowPage page = RowPage.read(store, family, range, 500);
        batchesRead += family == ColumnFamily.LOG ? page.rows().size() : 0;
        return page;
    }

    @Override
    public Origin origin() {
        return new Origin(cluster, "0123456789abcdef", "fedcba9876543210");
    }

    @Override
    public void close() {
        closed = true;
    }
}

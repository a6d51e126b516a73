package dev.penstock.raft.state;

import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.storage.kv.StoreFailedException;
import dev.penstock.storage.kv.rocks.RocksStore;
import dev.penstock.storage.kv.rocks.RocksTuning;
import dev.penstock.storage.table.MetaTable;

/** Reads the feature level of a state that Raft has not opened. It changes no file. */
public final class StoredLevel {
    private StoredLevel() {}

    /** Returns 1 if the directory has no state that can be read. */
    public static int of(DataDirectory directory) {
        try (RocksStore store = RocksStore.openReadOnly(directory.liveState(), RocksTuning.small())) {
            return MetaTable.counters(MetaTable.storedCounters(store)).featureLevel();
        } catch (StoreFailedException missingOrDamaged) {
            return 1;
        }
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.table.StreamTable;
import dev.penstock.storage.table.VersionTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The decoded versions of each stream's tables, shared by the views of one machine. A stored version never changes, so each is decoded
 * once. Apply does not use the cache. Thread-safe.
 */
final class VersionCache {

    private final Map<Integer, StreamTables> byStream = new TreeMap<>();

    /** Returns exactly the versions that the reader sees. */
    StreamTables tables(KeyReader reader, int streamId) {
        long revision = VersionTable.head(reader, streamId).revision();
        return revision == 0 ? StreamTables.EMPTY : tables(reader, streamId, revision);
    }

    private synchronized StreamTables tables(KeyReader reader, int streamId, long revision) {
        StreamTables known = byStream.getOrDefault(streamId, StreamTables.EMPTY);
        if (known.revision() == revision) {
            return known;
        }
        List<StreamTables.Stored> all = new ArrayList<>();
        Map<Integer, TableVersion> lastOfTable = new TreeMap<>();
        for (int number : VersionTable.numbers(reader, streamId, Integer.MAX_VALUE)) {
            StreamTables.Stored stored = known.stored(number)
                    .orElseGet(() -> sharingColumns(VersionTable.get(reader, streamId, number), lastOfTable));
            lastOfTable.put(stored.version().tableId(), stored.version());
            all.add(stored);
        }
        StreamTables read = new StreamTables(revision, all);
        if (revision > known.revision()) {
            byStream.keySet().removeIf(id -> StreamTable.get(reader, id).isEmpty());
            byStream.put(streamId, read);
        }
        return read;
    }

    /** Most columns are the same as in the version before, and need no memory of their own. */
    private static StreamTables.Stored sharingColumns(
            StreamTables.Stored stored, Map<Integer, TableVersion> lastOfTable) {
        TableVersion version = stored.version();
        TableVersion before = lastOfTable.get(version.tableId());
        if (before == null) {
            return stored;
        }
        List<TableColumn> columns = version.columns().stream()
                .map(column -> before.column(column.id()).filter(column::equals).orElse(column))
                .toList();
        return new StreamTables.Stored(
                version.withColumns(columns, version.key(), version.identityColumns()),
                stored.offset(),
                stored.logIndex(),
                stored.wallMillis());
    }
}

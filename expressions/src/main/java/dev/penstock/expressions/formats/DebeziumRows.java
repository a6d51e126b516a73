package dev.penstock.expressions.formats;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows {@code before} and {@code after} of Debezium's envelope, by column and with the values of the native event. */
record DebeziumRows(Optional<Map<String, JsonSlice>> before, Optional<Map<String, JsonSlice>> after) {

    /** Stands for a large value that the event does not have. */
    static final JsonSlice UNAVAILABLE = JsonOutput.quoted("__debezium_unavailable_value");

    /** Stands for a value that is too large for the event. With Debezium's placeholder, readers would keep the older value. */
    static final JsonSlice OMITTED = JsonOutput.quoted("__penstock_omitted_value");

    static DebeziumRows of(NativeEvent event, Optional<TableVersion> version) {
        return switch (event.action()) {
            case INSERT, READ -> new DebeziumRows(Optional.empty(), Optional.of(row(event)));
            case UPDATE -> new DebeziumRows(oldRow(event, version), Optional.of(row(event)));
            case DELETE -> new DebeziumRows(Optional.of(row(event)), Optional.empty());
            case TRUNCATE, MESSAGE, GAP, SCHEMA -> new DebeziumRows(Optional.empty(), Optional.empty());
        };
    }

    /** Returns those of the two rows that exist. The caller may change them. */
    List<Map<String, JsonSlice>> present() {
        return Stream.concat(after.stream(), before.stream()).toList();
    }

    static Map<String, JsonSlice> row(NativeEvent event) {
        Map<String, JsonSlice> row = event.member("record").members();
        event.member("unchanged").forEachElement(column -> row.putIfAbsent(column.text(), UNAVAILABLE));
        event.omitted().forEach(column -> row.put(column, OMITTED));
        return row;
    }

    /**
     * A column that is not among the changes is known to be as before only if Postgres has sent its old value. A change outside the replica
     * identity shows that all were sent. That tells it for an event without a version, and for a partition with an identity of its own.
     */
    static Optional<Map<String, JsonSlice>> oldRow(NativeEvent event, Optional<TableVersion> version) {
        Map<String, JsonSlice> changes = event.member("changes").members();
        event.metadata("changes_omitted").forEachElement(column -> changes.put(column.text(), UNAVAILABLE));
        event.withheld().forEach(column -> changes.put(column, UNAVAILABLE));
        TableVersion.ReplicaIdentity identity =
                version.map(TableVersion::replicaIdentity).orElse(TableVersion.ReplicaIdentity.DEFAULT);
        if (changes.isEmpty() && identity != TableVersion.ReplicaIdentity.FULL) {
            return Optional.empty();
        }
        Map<String, JsonSlice> sent = switch (identity) {
            case FULL, INDEX -> row(event);
            case DEFAULT, NOTHING -> event.metadata("key").members();
        };
        if (identity == TableVersion.ReplicaIdentity.INDEX) {
            sent.keySet().retainAll(version.orElseThrow().identityColumns());
        }
        Map<String, JsonSlice> row = sent.keySet().containsAll(changes.keySet()) ? sent : row(event);
        row.putAll(changes);
        // A placeholder would not fit the type of most columns.
        event.withheld().forEach(row::remove);
        return Optional.of(row);
    }
}

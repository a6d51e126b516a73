package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.SentValues;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the old and new values of an insert, an update or a delete, as texts that Postgres takes back. Immutable. */
final class RowChange {

    private final Action action;
    private final TableVersion version;
    private final Map<String, JsonSlice> record;
    private final Map<String, JsonSlice> changes;

    /** The names of the columns that are not as their types say, or whose old values did not fit into the event. */
    private final String doubtful;

    RowChange(ChangeEvent event, TableVersion version) {
        this.action = event.action();
        this.version = version;
        this.record = JsonSlice.of(SentValues.of(event).record()).members();
        this.changes = JsonSlice.of(event.changes()).members();
        this.doubtful = new String(event.unparsed(), StandardCharsets.UTF_8);
    }

    /** Returns whether it is certain that no column has changed which the documents use. */
    boolean isIrrelevantTo(JoinedTable table) {
        return action == Action.UPDATE
                && table.oldRows() == JoinedTable.OldRows.WHOLE
                && version.replicaIdentity() == TableVersion.ReplicaIdentity.FULL
                && doubtful.isEmpty()
                && table.columns().stream()
                        .allMatch(column -> record.containsKey(column.name()) && !changes.containsKey(column.name()));
    }

    /** Returns no values if the row did not exist or had a null, and nothing if the event does not tell. */
    Optional<List<String>> before(JoinedTable table, List<String> columns) {
        if (action == Action.INSERT) {
            return Optional.of(List.of());
        }
        // A partitioned table may have no identity of its own.
        boolean isLogged = version.replicaIdentity() == TableVersion.ReplicaIdentity.FULL
                || version.identityColumns().isEmpty()
                || version.identityColumns().containsAll(columns);
        return isLogged && table.oldRows() != JoinedTable.OldRows.UNKNOWN
                ? values(table, columns, changes)
                : Optional.empty();
    }

    /** Returns no values if the row is gone or has a null, and nothing if the event does not tell. */
    Optional<List<String>> after(JoinedTable table, List<String> columns) {
        return action == Action.DELETE ? Optional.of(List.of()) : values(table, columns, Map.of());
    }

    private Optional<List<String>> values(JoinedTable table, List<String> columns, Map<String, JsonSlice> preferred) {
        List<String> texts = new ArrayList<>(columns.size());
        for (String name : columns) {
            JsonSlice value = preferred.containsKey(name) ? preferred.get(name) : record.get(name);
            if (value == null || !isValidToday(table.column(name))) {
                return Optional.empty();
            }
            if (value.isNull()) {
                return Optional.of(List.of());
            }
            texts.add(value.text());
        }
        return Optional.of(texts);
    }

    /** A migration since the event may have given the column a type that refuses the value. */
    private boolean isValidToday(TableColumn now) {
        return (doubtful.isEmpty()
                        || !doubtful.contains(JsonOutput.quoted(now.name()).written()))
                && version.column(now.name())
                        .map(TableColumn::type)
                        .filter(was -> JoinedTable.widestType(was).equals(JoinedTable.widestType(now.type()))
                                && now.type().labels().containsAll(was.labels()))
                        .isPresent();
    }
}

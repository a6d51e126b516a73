package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.Change.Kind;
import dev.penstock.broker.features.destinations.postgres.PostgresSettings.Option;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Says what an event does to the copy of its table. */
final class CopyChanges {

    private static final Logger LOG = LoggerFactory.getLogger(CopyChanges.class);

    /** The members of an event that has a row. */
    private record Parts(
            Map<String, JsonSlice> record,
            Map<String, JsonSlice> changes,
            List<String> unchanged,
            List<String> unparsed,
            List<String> omitted) {

        static Parts of(SinkEvent event) {
            EventParts parts = new EventParts(event);
            JsonSlice whole = parts.get("metadata");
            // Only its lists of columns are needed, which few events have.
            Map<String, JsonSlice> metadata = whole.contains("[") ? whole.members() : Map.of();
            return new Parts(
                    parts.get("record").members(),
                    parts.get("changes").members(),
                    parts.get("unchanged").texts(),
                    names(metadata, "unparsed"),
                    names(metadata, "changes_omitted"));
        }

        private static List<String> names(Map<String, JsonSlice> object, String member) {
            return object.getOrDefault(member, JsonSlice.ABSENT).texts();
        }

        Set<String> columns() {
            if (unchanged.isEmpty()) {
                return record.keySet();
            }
            Set<String> all = new LinkedHashSet<>(record.keySet());
            all.addAll(unchanged);
            return all;
        }

        /** Returns the values of these columns, those from before the change if {@code old} is set. */
        Map<String, @Nullable Value> values(TargetTable table, Collection<String> columns, boolean old) {
            Map<String, @Nullable Value> values = new LinkedHashMap<>();
            for (String name : columns) {
                JsonSlice value = old && changes.containsKey(name) ? changes.get(name) : record.get(name);
                ValueForm form = unparsed.contains(name)
                        ? ValueForm.Scalar.PLAIN
                        : table.column(name).form();
                values.put(name, value == null ? null : form.of(value));
            }
            return values;
        }
    }

    private final PostgresSettings settings;
    private final Source source;
    private final Tables tables;
    /** The tables of the source that are known to have no key. */
    private final Set<TableName> keyless = new HashSet<>();

    CopyChanges(PostgresSettings settings, Source source, Tables tables) {
        this.settings = settings;
        this.source = source;
        this.tables = tables;
    }

    Optional<Change> of(SinkEvent event) throws SQLException, NotWritten {
        TableName from = new TableName(event.schema(), event.table());
        return switch (event.action()) {
            case INSERT, READ, UPDATE, DELETE -> Optional.of(ofRow(event, from));
            case TRUNCATE -> ofTruncate(event, from);
            case MESSAGE, GAP, SCHEMA -> Optional.empty();
        };
    }

    private Optional<Change> ofTruncate(SinkEvent event, TableName from) throws SQLException, NotWritten {
        if (!settings.has(Option.APPLY_TRUNCATES)) {
            LOG.warn("Sink {} keeps the rows of {}, which was truncated at the source", settings.name(), from.text());
            return Optional.empty();
        }
        return tables.existing(settings.target(event))
                .map(table -> new Change(Kind.TRUNCATE, table, from, Map.of(), Map.of(), List.of()));
    }

    private Change ofRow(SinkEvent event, TableName from) throws SQLException, NotWritten {
        Parts parts = Parts.of(event);
        Set<String> eventKey = JsonSlice.of(event.key()).members().keySet();
        if (eventKey.isEmpty() && !keyless.contains(from)) {
            refuseHiddenKey(from, source.table(from));
            keyless.add(from);
        }
        TargetTable table = tables.with(settings.target(event), parts.columns(), () -> model(from));
        Map<String, @Nullable Value> row = parts.values(table, parts.record.keySet(), false);
        List<String> unchanged = new ArrayList<>(parts.unchanged);
        unchanged.removeIf(name -> table.column(name).generated());
        if (eventKey.isEmpty()) {
            return withoutKey(event.action(), parts, new Change(Kind.APPEND, table, from, Map.of(), row, unchanged));
        }
        // If the replica identity is an index, an event does not show the old value of the primary key.
        boolean byIndex = usesIdentityIndex(table, row.keySet());
        Collection<String> key = byIndex ? table.identityIndex() : eventKey;
        Map<String, @Nullable Value> match = parts.values(table, key, true);
        if (event.action() == Action.DELETE) {
            return new Change(Kind.DELETE, table, from, match, Map.of(), List.of());
        }
        if (!byIndex) {
            requireIndex(table, eventKey);
        }
        refuseOmitted(parts, key);
        Kind whole = event.action() == Action.UPDATE ? Kind.UPSERT : Kind.INSERT;
        Change change = new Change(unchanged.isEmpty() ? whole : Kind.PATCH, table, from, match, row, unchanged);
        boolean moved = !parts.changes.isEmpty()
                && !Change.identity(table, match).equals(Change.identity(table, change.newKey()));
        return moved ? change.as(Kind.MOVE) : change;
    }

    static boolean usesIdentityIndex(TargetTable table, Set<String> columns) {
        return !table.identityIndex().isEmpty() && columns.containsAll(table.identityIndex());
    }

    static void requireIndex(TargetTable table, Set<String> key) throws NotWritten {
        if (!table.uniqueKeys().contains(key)) {
            throw NotWritten.misconfigured("the table " + table.name().text() + " of the destination has no unique"
                    + " index on (" + Statements.names(key) + "); add one that is not deferrable or partial");
        }
    }

    /** Such a table has REPLICA IDENTITY FULL, or Postgres would not have allowed the update or the delete. */
    private static Change withoutKey(Action action, Parts parts, Change insert) {
        if (action != Action.UPDATE && action != Action.DELETE) {
            return insert;
        }
        refuseOmitted(parts, parts.record.keySet());
        TargetTable table = insert.table();
        Map<String, @Nullable Value> old = parts.values(table, parts.record.keySet(), true);
        return action == Action.UPDATE
                ? new Change(Kind.UPDATE_ONE, table, insert.source(), old, insert.row(), List.of())
                : new Change(Kind.DELETE_ONE, table, insert.source(), old, Map.of(), List.of());
    }

    private static void refuseOmitted(Parts parts, Collection<String> needed) {
        if (!parts.omitted.isEmpty() && !Collections.disjoint(needed, parts.omitted)) {
            throw new InvalidEventException("the row cannot be found, because the event lacks the old values of "
                    + Statements.names(parts.omitted) + ", with which it would be larger than 16 MiB");
        }
    }

    private Source.Table model(TableName from) throws NotWritten {
        Optional<Source.Table> table = source.table(from);
        refuseHiddenKey(from, table);
        return table.orElseThrow(() -> NotWritten.misconfigured("the types of the columns of " + from.text()
                + " are unknown, because the source does not have this table any more; create the table with all its"
                + " columns at the destination, or leave its events out with the filter"));
    }

    static void refuseHiddenKey(TableName from, Optional<Source.Table> table) throws NotWritten {
        if (table.filter(Source.Table::hidesKey).isPresent()) {
            throw NotWritten.misconfigured("a copy of " + from.text() + " needs its key, but the transform excludes or"
                    + " masks a column of that key; change the transform");
        }
    }
}

package dev.penstock.sinks.types.postgres.rows;

import dev.penstock.base.text.Ulid;
import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkColumn;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.postgres.connection.NotWritten;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings;
import dev.penstock.sinks.types.postgres.connection.PostgresSettings.Option;
import dev.penstock.sinks.types.postgres.migrations.Route;
import dev.penstock.sinks.types.postgres.migrations.Routes;
import dev.penstock.sinks.types.postgres.rows.Change.Kind;
import dev.penstock.sinks.types.postgres.source.Source;
import dev.penstock.sinks.types.postgres.tables.Ddl;
import dev.penstock.sinks.types.postgres.tables.Tables;
import dev.penstock.sinks.types.postgres.tables.TargetTable;
import dev.penstock.sinks.types.postgres.values.Value;
import dev.penstock.sinks.types.postgres.values.ValueForm;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Says what an event does to the copy of its table. */
public final class CopyChanges {

    /** The columns of an event by their names at the destination, apart from those whose values it lacks. */
    private record Row(
            TargetTable table, Map<String, SinkColumn> columns, List<String> unchanged, List<String> omitted) {

        static Row of(List<SinkColumn> all, Route route) {
            Row row = new Row(route.table(), new LinkedHashMap<>(), new ArrayList<>(), new ArrayList<>());
            for (SinkColumn column : all) {
                String name = route.name(column.name());
                if (name != null && !column.unchanged() && !column.omitted()) {
                    row.columns.put(name, column);
                } else if (name != null && !row.table.column(name).generated()) {
                    (column.omitted() ? row.omitted : row.unchanged).add(name);
                }
            }
            return row;
        }

        /** Returns the values of these columns, those from before the change if {@code old} is set. */
        Map<String, @Nullable Value> values(Collection<String> names, boolean old) {
            Map<String, @Nullable Value> values = new LinkedHashMap<>();
            for (String name : names) {
                SinkColumn column = columns.get(name);
                values.put(name, column == null ? null : value(name, column, old));
            }
            return values;
        }

        private @Nullable Value value(String name, SinkColumn column, boolean old) {
            if (old && column.oldValueOmitted()) {
                throw new InvalidEventException("the row cannot be found, because the event lacks the old values of "
                        + TableName.quoted(name) + ", with which it would be larger than 16 MiB");
            }
            ValueForm form = column.unparsed()
                    ? ValueForm.Scalar.PLAIN
                    : table.column(name).form();
            return form.of(old ? column.oldValue().orElse(column.value()) : column.value());
        }

        boolean hasOldValues() {
            return columns.values().stream()
                    .anyMatch(column -> column.oldValue().isPresent());
        }
    }

    private final PostgresSettings settings;
    private final Source source;
    private final Tables tables;
    private final Routes routes;
    /** The tables of the source that are known to have no key. */
    private final Set<TableName> keyless = new HashSet<>();

    public CopyChanges(PostgresSettings settings, Source source, Tables tables, Routes routes) {
        this.routes = routes;
        this.settings = settings;
        this.source = source;
        this.tables = tables;
    }

    /** @param isReplay whether the copy may have this event and later ones already */
    public Optional<Change> of(SinkEvent event, SinkBatch batch, boolean isReplay) throws SQLException, NotWritten {
        TableName from = new TableName(event.schema(), event.table());
        return switch (event.action()) {
            case INSERT, READ, UPDATE -> ofRow(event.action(), event, event.columns(), batch, isReplay);
            case DELETE ->
                ofRow(event.action(), event, event.columns(), batch, isReplay)
                        .map(change -> Ulid.isRemoval(event.id(), event.commitMicros()) ? change.asRemoval() : change);
            case TRUNCATE -> beginsBackfill(event) ? ofBackfill(event, batch) : ofTruncate(event, from, batch);
            case MESSAGE, GAP -> Optional.empty();
            case SCHEMA -> {
                routes.migrate(event, batch);

                yield Optional.empty();
            }
        };
    }

    /** Returns an update with its old row, if target_table has put that into another table. */
    public Optional<SinkEvent> inFormerTable(SinkEvent event) throws SQLException, NotWritten {
        if (event.action() != Action.UPDATE
                || settings.mode() != PostgresSettings.Mode.COPY
                || settings.table().isEmpty()) {
            return Optional.empty();
        }
        EventParts parts = new EventParts(event);
        if (!parts.hasOldValues()) {
            return Optional.empty();
        }
        TableName target = settings.target(event);
        SinkEvent old = parts.oldEvent();
        try {
            TableName former = settings.target(old);
            return former.equals(target)
                    ? Optional.empty()
                    : tables.find(former).map(found -> old);
        } catch (InvalidEventException oldRowHadNoTable) {
            return Optional.empty();
        }
    }

    /** Returns the delete in the {@linkplain #inFormerTable former table}, and the insert in the new one. */
    public List<Change> ofMove(SinkEvent old, SinkEvent event, SinkBatch batch, boolean isReplay)
            throws SQLException, NotWritten {
        List<Change> both = new ArrayList<>();
        // Both refer to the values of the event, so that no copy of it stays in memory.
        ofRow(Action.DELETE, old, event.columns(), batch, isReplay)
                .map(Change::asRemoval)
                .ifPresent(both::add);
        List<SinkColumn> withoutOld = event.columns().stream()
                .map(one -> new SinkColumn(
                        one.name(), one.type(), one.value(), Optional.empty(), false, one.unparsed(), one.omitted()))
                .toList();
        ofRow(Action.INSERT, event, withoutOld, batch, isReplay).ifPresent(both::add);
        return both;
    }

    /** The backfill of a table without a key begins with a truncate that belongs to no transaction. */
    private static boolean beginsBackfill(SinkEvent truncate) {
        return truncate.version().isPresent()
                && new EventParts(truncate).get("metadata").member("xid").isNull();
    }

    private Optional<Change> ofBackfill(SinkEvent event, SinkBatch batch) throws SQLException, NotWritten {
        Route route = routes.of(event, batch);
        if (routes.isShared(route, event, batch)) {
            throw NotWritten.needsRepair(
                    "a backfill replaces all rows of " + route.source().text() + ", which has no key, but "
                            + route.table().name().text()
                            + " may have the rows of other tables too; delete those of this table there, and then skip this event");
        }
        return route.outdated()
                ? Optional.empty()
                : Optional.of(new Change(Kind.TRUNCATE, Action.READ, route, Map.of(), Map.of(), List.of()));
    }

    private Optional<Change> ofTruncate(SinkEvent event, TableName from, SinkBatch batch)
            throws SQLException, NotWritten {
        if (!settings.has(Option.APPLY_TRUNCATES)) {
            batch.tables().reportKeptRows(event);
            return Optional.empty();
        }
        Optional<Route> route = Optional.empty();
        if (event.version().isPresent()) {
            route = Optional.of(routes.of(event, batch)).filter(found -> !found.outdated());

        } else if (!routes.skipsUnversioned(event, batch)) {
            route = tables.existing(settings.target(event)).map(table -> new Route(from, table));
        }
        return route.map(found -> new Change(Kind.TRUNCATE, Action.TRUNCATE, found, Map.of(), Map.of(), List.of()));
    }

    private Optional<Change> ofRow(
            Action action, SinkEvent event, List<SinkColumn> columns, SinkBatch batch, boolean isReplay)
            throws SQLException, NotWritten {
        if (event.version().isEmpty() && routes.skipsUnversioned(event, batch)) {
            return Optional.empty();
        }
        TableName from = new TableName(event.schema(), event.table());
        List<String> eventKey = event.keyColumns();
        Route route = event.version().isPresent()
                ? routes.of(event, batch)
                : unversioned(event, from, columns, eventKey, batch);
        Set<String> key = new LinkedHashSet<>();
        eventKey.forEach(column -> Optional.ofNullable(route.name(column)).ifPresent(key::add));
        // A reconciliation makes up for outdated events, but it may not be allowed to delete.
        if (route.outdated() && (action != Action.DELETE || key.isEmpty() || key.size() < eventKey.size())) {
            return Optional.empty();
        }
        Row row = Row.of(columns, route);
        boolean byValues =
                key.isEmpty() || (!isReplay && route.table().constraints().defers(key) && hasWholeOldRow(event, row));
        return Optional.of(
                byValues
                        ? withoutKey(action, row, route)
                        : readingOmitted(marked(withKey(action, row, route, key), event), row, event));
    }

    private Change marked(Change change, SinkEvent event) {
        return settings.has(PostgresSettings.Option.FILTERED)
                        && !change.unchanged().isEmpty()
                        && !new EventParts(event)
                                .get("metadata")
                                .member(LaterChange.MEMBER)
                                .isNull()
                ? change.superseded()
                : change;
    }

    private Change readingOmitted(Change change, Row row, SinkEvent event) throws NotWritten {
        if (change.kind() == Kind.DELETE || row.omitted.isEmpty()) {
            return change;
        }
        PresentRows.awaitVisible(source, event);
        return change.reading(row.unchanged, row.omitted);
    }

    /** Two rows can have the same deferrable key for a moment, and only their other values tell them apart. */
    private static boolean hasWholeOldRow(SinkEvent event, Row row) {
        return event.action() != Action.READ
                && row.omitted.isEmpty()
                && row.columns.values().stream().noneMatch(SinkColumn::oldValueOmitted)
                && event.version()
                        .filter(version -> version.replicaIdentity() == TableVersion.ReplicaIdentity.FULL)
                        .isPresent();
    }

    /** Without a version, the types of a new table or column are those that the source has now. */
    private Route unversioned(
            SinkEvent event, TableName from, List<SinkColumn> columns, List<String> key, SinkBatch batch)
            throws SQLException, NotWritten {
        if (key.isEmpty() && !keyless.contains(from)) {
            refuseHiddenKey(from, source.table(from));
            keyless.add(from);
        }
        Set<String> names = new LinkedHashSet<>();
        columns.forEach(column -> names.add(column.name()));
        TableName target = settings.target(event);
        tables.reportIfMissing(target, batch.tables());
        return new Route(from, tables.with(target, names, () -> model(from)));
    }

    private static Change withKey(Action action, Row row, Route route, Set<String> key) throws NotWritten {
        TargetTable table = route.table();
        // If the replica identity is an index, an event does not show the old value of the primary key.
        boolean byIndex = usesIdentityIndex(table, row.columns.keySet());
        Map<String, @Nullable Value> match = row.values(byIndex ? table.identityIndex() : key, true);
        if (action == Action.DELETE) {
            return new Change(Kind.DELETE, action, route, match, Map.of(), List.of());
        }
        if (!byIndex) {
            requireIndex(table, key);
        }
        Kind whole = action == Action.UPDATE ? Kind.UPSERT : Kind.INSERT;
        Change change = new Change(
                row.unchanged.isEmpty() ? whole : Kind.PATCH,
                action,
                route,
                match,
                row.values(row.columns.keySet(), false),
                row.unchanged);
        return action == Action.UPDATE && row.hasOldValues() ? change.orMove() : change;
    }

    public static boolean usesIdentityIndex(TargetTable table, Set<String> columns) {
        return !table.identityIndex().isEmpty() && columns.containsAll(table.identityIndex());
    }

    public static void requireIndex(TargetTable table, Set<String> key) throws NotWritten {
        if (!table.uniqueKeys().contains(key)) {
            throw NotWritten.needsRepair("the table " + table.name().text() + " of the destination has no unique"
                    + " index on (" + Ddl.names(key) + "); add one that is not partial, as with "
                    + Ddl.alter(table.name(), "ADD UNIQUE (" + Ddl.names(key) + ")")
                            .shown());
        }
    }

    /** Such a table has REPLICA IDENTITY FULL, or Postgres would not have allowed the update or the delete. */
    private static Change withoutKey(Action action, Row row, Route route) {
        if (!row.omitted.isEmpty()) {
            throw new InvalidEventException("the event lacks the values of " + Ddl.names(row.omitted)
                    + ", with which it would be larger than 16 MiB, and "
                    + route.source().text()
                    + " has no key by which to read them; exclude these columns with a transform, or skip the event");
        }
        Set<String> all = row.columns.keySet();
        return switch (action) {
            case UPDATE ->
                new Change(Kind.UPDATE_ONE, action, route, row.values(all, true), row.values(all, false), List.of());
            case DELETE -> new Change(Kind.DELETE_ONE, action, route, row.values(all, true), Map.of(), List.of());
            default -> new Change(Kind.APPEND, action, route, Map.of(), row.values(all, false), row.unchanged);
        };
    }

    private Source.Table model(TableName from) throws NotWritten {
        Optional<Source.Table> table = source.table(from);
        refuseHiddenKey(from, table);
        return table.orElseThrow(() -> NotWritten.needsRepair("the types of the columns of " + from.text()
                + " are unknown, because the source does not have this table any more; create the table with all its"
                + " columns at the destination, or leave its events out with the filter"));
    }

    public static void refuseHiddenKey(TableName from, Optional<Source.Table> table) throws NotWritten {
        if (table.filter(Source.Table::hidesKey).isPresent()) {
            throw Routes.hiddenKey(from);
        }
    }
}

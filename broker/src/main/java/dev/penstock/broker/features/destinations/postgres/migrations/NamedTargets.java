package dev.penstock.broker.features.destinations.postgres.migrations;

import dev.penstock.broker.features.destinations.postgres.connection.NotWritten;
import dev.penstock.broker.features.destinations.postgres.connection.PostgresSettings;
import dev.penstock.broker.features.destinations.postgres.connection.PostgresSettings.Option;
import dev.penstock.broker.features.destinations.postgres.connection.Session;
import dev.penstock.broker.features.destinations.postgres.source.Source;
import dev.penstock.broker.features.destinations.postgres.tables.Ddl;
import dev.penstock.broker.features.destinations.postgres.tables.TableDefinitions;
import dev.penstock.broker.features.destinations.postgres.tables.Tables;
import dev.penstock.broker.features.destinations.postgres.tables.TargetTable;
import dev.penstock.broker.features.destinations.postgres.values.SqlType;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SinkColumn;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Routes events to tables whose columns are matched by name: the user's own, and those that hold more or less than one table of the source.
 * It renames and drops columns only in a mirror, and in the copy of a partitioned table that the sink has made.
 */
record NamedTargets(Session session, PostgresSettings settings, Tables tables) {

    /** @param home empty if the target depends on the row */
    void migrate(VersionedEvent event, Optional<TableName> home) throws SQLException, NotWritten {
        if (home.isPresent() && event.isPart() && settings.has(Option.CREATE_TABLES)) {
            followName(event, home.get());
        }
        Optional<TargetTable> table = home.isEmpty() ? Optional.empty() : tables.find(home.get());
        if (table.isPresent() && settings.has(Option.CREATE_TABLES)) {
            if (settings.has(Option.MIRROR)
                    ? settings.table().isEmpty()
                    : event.isPart()
                            && new CopyStates(session, settings, event.batch())
                                    .looksMadeBySink(table.get().name())) {
                followColumns(event, table.get());
            }
            Route unused = route(event, table.get().name());
        }
        boolean moves = event.renamesTable()
                && !event.isPart()
                && (home.isEmpty() || !home.equals(settings.home(event.before().name(), event.event())));
        if (moves
                || event.replacesTable()
                || event.migration().filter(Migration::outdatesRows).isPresent()) {
            event.batch()
                    .tables()
                    .invalidate(
                            event.version(),
                            "its copy knows tables and columns only by their names",
                            SourceTables.Surplus.NONE);
        }
    }

    /** Renames the copy of a partitioned table when the first of its partitions announces the new name. */
    private void followName(VersionedEvent event, TableName home) throws SQLException, NotWritten {
        Optional<TableName> former = event.formerWhole().flatMap(name -> settings.home(name, event.event()));
        if (former.isPresent()
                && tables.find(home).isEmpty()
                && new CopyStates(session, settings, event.batch()).looksMadeBySink(former.get())
                && settings.table().isEmpty()) {
            tables.refusePublished(former.get());
            new TableDefinitions(session).move(former.get(), home);
            tables.forget(former.get());
            tables.forget(home);
        }
    }

    /** Each partition announces the same migration, so a statement runs only while the copy still needs it. */
    private void followColumns(VersionedEvent event, TargetTable table) throws SQLException, NotWritten {
        TableDefinitions definitions = new TableDefinitions(session);
        TableVersion newest = event.history().isEmpty()
                ? event.version()
                : event.history().get(event.history().size() - 1);
        tables.refusePublished(table.name());
        for (TableColumn was : event.before().columns()) {
            TableColumn now = event.version().column(was.id()).orElse(null);
            if (!table.columns().containsKey(was.name())) {
                continue;
            }
            if (now == null) {
                if (settings.has(Option.APPLY_DROPS)
                        && newest.column(was.name()).isEmpty()) {
                    definitions.run(Ddl.alter(table.name(), "DROP COLUMN " + TableName.quoted(was.name())));
                }
                continue;
            }
            String type = tables.typeFor(now.type());
            if (!was.type().sql().equals(now.type().sql())
                    && !table.column(was.name()).storedType().holds(SqlType.of(type))
                    && definitions.canCast(table, was.name(), type)) {
                definitions.run(Ddl.changeType(table.name(), was.name(), type));
            }
            if (!table.columns().containsKey(now.name())) {
                definitions.run(Ddl.renameColumn(table.name(), was.name(), now.name()));
            }
        }
        tables.forget(table.name());
    }

    Route route(VersionedEvent event, TableName target) throws SQLException, NotWritten {
        TableVersion version = event.version();
        Optional<TargetTable> found = find(event, target);
        Map<String, String> names = new LinkedHashMap<>();
        for (TableColumn column : version.columns()) {
            found.map(table -> nameIn(table, column, event))
                    .orElse(Optional.of(column.name()))
                    .ifPresent(name -> names.put(column.name(), name));
        }
        TargetTable table;
        if (found.isPresent() && !settings.has(Option.CREATE_TABLES)) {
            table = found.get();
            requireColumns(table, names, event);
        } else {
            table = widened(
                    tables.with(
                            found.map(TargetTable::name).orElse(target),
                            new LinkedHashSet<>(names.values()),
                            () -> Source.Table.of(version)),
                    event);
        }
        Set<Long> retyped = version.columns().stream()
                .filter(column -> hadOtherType(column, event))
                .map(TableColumn::id)
                .collect(Collectors.toSet());
        return new Route(version.name(), Optional.of(version), table, names, false, retyped);
    }

    private static boolean hadOtherType(TableColumn column, VersionedEvent event) {
        return event.history().stream()
                .filter(other -> other.number() < event.version().number())
                .flatMap(other ->
                        Stream.concat(other.column(column.id()).stream(), other.column(column.name()).stream()))
                .anyMatch(was -> !was.type().sql().equals(column.type().sql()));
    }

    /** The user may have renamed the table before the sink has reached that migration, or may not have done so yet. */
    private Optional<TargetTable> find(VersionedEvent event, TableName target) throws SQLException, NotWritten {
        Optional<TargetTable> found = tables.find(target);
        if (found.isPresent() || settings.has(Option.CREATE_TABLES)) {
            return found;
        }
        for (TableVersion other : event.history()) {
            Optional<TableName> home = settings.home(other.name(), event.event());
            found = home.isEmpty() ? Optional.empty() : tables.find(home.get());
            if (found.isPresent() && other.number() < event.version().number()) {
                throw NotWritten.needsRepair("the destination has no table " + target.text()
                        + ", which is the new name of " + other.name().text() + "; create it, or run "
                        + Ddl.move(found.get().name(), target).stream()
                                .map(Ddl::shown)
                                .collect(Collectors.joining("; ")));
            }
            if (found.isPresent() && other.replaces().isEmpty()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** The table may be ahead of the event, so that the column has a later name there, or is gone as it is at the source. */
    private static Optional<String> nameIn(TargetTable table, TableColumn column, VersionedEvent event) {
        if (table.columns().containsKey(column.name())) {
            return Optional.of(column.name());
        }
        List<TableVersion> history = event.history();
        boolean isGone = !history.isEmpty()
                && history.get(history.size() - 1).column(column.id()).isEmpty()
                && !event.version().key().contains(column.name());
        return otherName(table, column, event, true).or(() -> isGone ? Optional.empty() : Optional.of(column.name()));
    }

    private static Optional<String> otherName(
            TargetTable table, TableColumn column, VersionedEvent event, boolean later) {
        return otherVersions(column, event, later)
                .map(TableColumn::name)
                .filter(name -> table.columns().containsKey(name)
                        && event.version().column(name).isEmpty()
                        && event.stored().column(name).isEmpty())
                .findFirst();
    }

    private static Stream<TableColumn> otherVersions(TableColumn column, VersionedEvent event, boolean later) {
        int number = event.version().number();
        return event.history().stream()
                .filter(other -> later ? other.number() > number : other.number() < number)
                .flatMap(other -> other.column(column.id()).stream());
    }

    private void requireColumns(TargetTable table, Map<String, String> names, VersionedEvent event)
            throws SQLException, NotWritten {
        List<String> missing = event.event().columns().stream()
                .map(SinkColumn::name)
                .filter(name -> names.containsKey(name) && !table.columns().containsKey(names.get(name)))
                .toList();
        if (missing.isEmpty()) {
            return;
        }
        List<String> statements = new ArrayList<>();
        for (String name : missing) {
            TableColumn column = event.version().column(name).orElseThrow();
            Ddl add = Ddl.addColumn(table.name(), name, tables.typeFor(column.type()));
            statements.add(otherName(table, column, event, false)
                    .map(former -> Ddl.renameColumn(table.name(), former, name))
                    .orElse(add)
                    .shown());
        }
        throw NotWritten.needsRepair("the table " + table.name().text() + " of the destination has no column "
                + Ddl.names(missing) + "; set create_tables, or exclude it in the transform, or run "
                + String.join("; ", statements));
    }

    /** A wider type harms none of the tables that share a copy. */
    private TargetTable widened(TargetTable table, VersionedEvent event) throws SQLException, NotWritten {
        List<TableColumn> wider = event.version().columns().stream()
                .filter(column -> table.columns().containsKey(column.name())
                        && SqlType.of(column.type().sql())
                                .widens(table.column(column.name()).storedType()))
                .toList();
        if (wider.isEmpty()) {
            return table;
        }
        if (!new CopyStates(session, settings, event.batch()).looksMadeBySink(table.name())) {
            return table;
        }
        tables.refusePublished(table.name());
        // Another sink may have widened a column further since the table was read.
        session.execute("lock table " + table.name().sql());
        TargetTable locked = tables.read(table.name());
        for (TableColumn column : wider) {
            String type = tables.typeFor(column.type());
            if (SqlType.of(type).widens(locked.column(column.name()).storedType())) {
                new TableDefinitions(session).run(Ddl.changeType(table.name(), column.name(), type));
            }
        }
        tables.forget(table.name());
        return tables.find(table.name()).orElseThrow();
    }
}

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
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Brings a copy that the sink has created to the version of an event. It finds the copy, gives it its name, and runs the statements of the
 * {@link MigrationPlanner}. It is used once, within one transaction.
 */
final class CopyMigration {

    private final PostgresSettings settings;
    private final Tables tables;
    private final TableDefinitions definitions;
    private final CopyStates states;
    private final Source source;
    private final VersionedEvent event;
    private final TableVersion version;
    private final SourceTables cluster;
    private boolean isStale;

    CopyMigration(Session session, PostgresSettings settings, Source source, Tables tables, VersionedEvent event) {
        this.settings = settings;
        this.tables = tables;
        this.definitions = new TableDefinitions(session);
        this.states = new CopyStates(session, settings, event.batch());
        this.source = source;
        this.event = event;
        this.version = event.version();
        this.cluster = event.batch().tables();
    }

    /**
     * Returns the state of the copy, which may be newer than the event. It is empty if there is no copy, or if the target belongs to the
     * user or has the rows of other tables too.
     *
     * @param home the name that the settings give to the copy
     */
    Optional<CopyState> run(TableName home) throws SQLException, NotWritten {
        Optional<CopyState> stored = stored();
        Optional<CopyState> found = stored.isPresent() ? stored : adopted();
        Optional<CopyState> copy = found.isPresent() && isShared(found.get()) ? Optional.empty() : found;
        if (stored.filter(state -> state.version() > version.number()).isPresent()) {
            return copy;
        }
        if (version.isDropped()) {
            return dropIfAllowed(copy);
        }
        if (found.isEmpty() && event.isSchema() && !event.renamesTable() && !event.replacesTable()) {
            return Optional.empty();
        }
        Optional<CopyState> placed = place(copy, home);
        if (placed.isEmpty()) {
            return placed;
        }
        CopyState state = migrate(placed.get());
        if (!stored.equals(Optional.of(state))) {
            states.save(state);
            tables.forget(state.target());
        }
        if (isStale) {
            cluster.invalidate(version, "its copy was altered or created again", SourceTables.Surplus.NONE);
        }
        return Optional.of(state);
    }

    /** Forgets a state whose copy is gone, or that was stored with other settings. */
    private Optional<CopyState> stored() throws SQLException {
        Optional<CopyState> stored = states.find(version.tableId());
        if (stored.isEmpty()) {
            return stored;
        }
        CopyState state = stored.get();
        isStale = !definitions.exists(state.target());
        if (isStale || !(state.setAside() || homeOf(state.source()).equals(Optional.of(state.target())))) {
            states.delete(state.tableId());
            return Optional.empty();
        }
        return stored;
    }

    private Optional<CopyState> adopted() throws SQLException {
        TableVersion before = event.before();
        Optional<TableName> target = homeOf(before.name());
        boolean isOfReplaced = event.replacesTable() && target.equals(homeOf(version.name()));
        return target.isPresent() && !isOfReplaced && states.looksMadeBySink(target.get())
                ? Optional.of(CopyState.of(before, target.get()))
                : Optional.empty();
    }

    private Optional<TableName> homeOf(TableName source) {
        return settings.home(source, event.event());
    }

    private boolean isShared(CopyState copy) throws SQLException {
        return states.hasOtherSinks(copy.target())
                || states.at(copy.target()).stream().anyMatch(other -> other.tableId() != copy.tableId());
    }

    private Optional<CopyState> dropIfAllowed(Optional<CopyState> copy) throws SQLException, NotWritten {
        if (copy.isEmpty() || !settings.has(Option.APPLY_DROPS)) {
            return copy;
        }
        definitions.run(Ddl.of("DROP TABLE " + copy.get().target().sql()));
        states.delete(version.tableId());
        tables.forget(copy.get().target());
        return Optional.empty();
    }

    /** Renames or creates the copy. Of two tables that have had the same name at the source, the one with the later version gets it. */
    private Optional<CopyState> place(Optional<CopyState> copy, TableName home) throws SQLException, NotWritten {
        if (copy.filter(state -> state.target().equals(home)).isPresent()) {
            return copy;
        }
        if (!definitions.exists(home)) {
            states.deleteAt(home);
            return Optional.of(moveOrCreate(copy, home));
        }
        List<CopyState> owners = states.at(home);
        Optional<CopyState> rival = owners.stream()
                .filter(other ->
                        other.tableId() != version.tableId() && other.source().equals(version.name()))
                .findFirst();
        if (states.hasOtherSinks(home) || owners.size() > (rival.isPresent() ? 1 : 0)) {
            states.save(CopyState.of(version, home));
            return Optional.empty();
        }
        if (rival.isEmpty() && !states.looksMadeBySink(home)) {
            states.delete(version.tableId());
            return Optional.empty();
        }
        TableName aside = definitions.asideName(home);
        // A table that has lost its name can still have a change under it, which the source has noticed late.
        boolean staysAside = copy.filter(CopyState::setAside).isPresent()
                && event.isSchema()
                && !event.renamesTable()
                && !event.replacesTable();
        if (rival.filter(other -> staysAside || other.version() > version.number())
                .isPresent()) {
            return copy.filter(CopyState::setAside).isPresent()
                    ? copy
                    : Optional.of(moveOrCreate(copy, aside).at(aside, true));
        }
        move(home, aside);
        if (rival.isPresent()) {
            states.save(rival.get().at(aside, true));
        }
        // The table may have got its rows before the sink got its events.
        isStale |= copy.isEmpty() || rival.isEmpty() || !version.key().isEmpty();
        return Optional.of(moveOrCreate(copy, home));
    }

    private CopyState moveOrCreate(Optional<CopyState> copy, TableName name) throws SQLException, NotWritten {
        if (copy.isEmpty()) {
            definitions.create(name, Source.Table.of(version), source.hasDeferrableKey(version));
            isStale |= event.isSchema();
            return CopyState.of(version, name);
        }
        move(copy.get().target(), name);
        isStale |= event.replacesTable() && !version.key().isEmpty();
        return copy.get().at(name, false);
    }

    private void move(TableName from, TableName to) throws SQLException, NotWritten {
        tables.refusePublished(from);
        definitions.move(from, to);
        tables.forget(from);
    }

    private CopyState migrate(CopyState state) throws SQLException, NotWritten {
        TableName name = state.target();
        tables.refusePublished(name);
        Optional<Migration> migration = event.migration().filter(one -> state.version() < version.number());
        // The sink's filter has left out the table while it had another name.
        isStale |= migration
                .filter(one -> !one.before().name().equals(state.source()))
                .isPresent();
        MigrationPlanner.Planned plan = MigrationPlanner.plan(facts(state, migration));
        for (Ddl statement : plan.statements()) {
            definitions.run(statement);
        }
        if (hasWrongKeys(state, plan, migration) || !definitions.addIfRowsFit(plan.newKey())) {
            empty(name);
            for (Ddl statement : plan.newKey()) {
                definitions.run(statement);
            }
        } else if (event.isRewriteOfKey()) {
            cluster.invalidate(version, "its keys were rewritten", SourceTables.Surplus.OBSOLETE);
        }
        if (!plan.statements().isEmpty() || !plan.newKey().isEmpty()) {
            tables.forget(name);
        }
        isStale |= plan.isStale();
        return plan.state();
    }

    /** Returns whether rows of the copy may have other keys than at the source. */
    private boolean hasWrongKeys(CopyState state, MigrationPlanner.Planned plan, Optional<Migration> migration) {
        if (plan.keyUnknown() || migration.isEmpty() || plan.state().key().isEmpty()) {
            return plan.keyUnknown();
        }
        if (state.key().equals(plan.state().key())) {
            return false;
        }
        // The columns of the new key may still wait for the values of an earlier migration.
        return state.validSince() != TableVersion.NONE
                && cluster.backfilling(event.event().offset()).contains(version.name());
    }

    private MigrationPlanner.Facts facts(CopyState state, Optional<Migration> migration)
            throws SQLException, NotWritten {
        tables.askForTypes(version.columns().stream().map(TableColumn::type).toList());
        TargetTable table = tables.read(state.target());
        Map<Long, String> types = new HashMap<>();
        Set<Long> unconvertible = new HashSet<>();
        for (TableColumn column : version.columns()) {
            TableDefinitions.checkName(column.name());
            String type = tables.typeFor(column.type());
            types.put(column.id(), type);
            Optional<TargetTable.Column> retyped = state.column(column.id())
                    .filter(was -> !was.type().equals(column.type().sql()))
                    .map(was -> table.columns().get(was.name()));
            if (retyped.isPresent()
                    && !SqlType.of(type).holds(retyped.get().storedType())
                    && !definitions.canCast(table, retyped.get().name(), type)) {
                unconvertible.add(column.id());
            }
        }
        return new MigrationPlanner.Facts(
                state,
                table,
                version,
                types,
                unconvertible,
                migration,
                settings.has(Option.APPLY_DROPS),
                settings.has(Option.MIRROR));
    }

    /** Sets aside the rows that a repair could not find by their keys. The table stays, with its views and privileges. */
    private void empty(TableName name) throws SQLException, NotWritten {
        definitions.run(Ddl.of("CREATE TABLE " + definitions.asideName(name).sql() + " AS TABLE " + name.sql()));
        definitions.run(Ddl.of("TRUNCATE " + name.sql()));
        isStale = true;
    }
}

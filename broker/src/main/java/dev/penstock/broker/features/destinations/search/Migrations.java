package dev.penstock.broker.features.destinations.search;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Brings documents up to date after a change of their table, and reports what no backfill can repair. */
record Migrations(SearchServer server, EventChanges mapper, SourceTables tables) {

    static final String MISFITS = "the index cannot give the fields ";
    static final String RENAMED = " is renamed to ";

    private static final String REPAIR = "; delete them with penstock sinks verify --repair";
    private static final String REBUILD = "; delete the index, and start a backfill for the sink";

    /** Takes an event with the action schema. */
    void follow(SinkEvent event) {
        TableVersion shown = event.version().orElse(null);
        if (shown == null || shown.isDropped()) {
            return;
        }
        Optional<Migration> migration = tables.migration(event);
        if (migration.map(Migration::replacesTable).orElse(!shown.replaces().isEmpty())) {
            tables.reportStale(
                    shown.name().text() + " has replaced another table, whose documents stay in the index" + REPAIR);
            tables.backfill(shown.tableId());
        } else if (migration.isPresent()) {
            tables.followPartitions(migration.get());
            follow(event, shown, migration.get());
        }
    }

    private void follow(SinkEvent event, TableVersion shown, Migration migration) {
        String table = shown.name().text();
        List<String> misfits =
                misfits(event, shown, migration).stream().map(Field::name).toList();
        if (!misfits.isEmpty()) {
            tables.reportStale(MISFITS + misfits + " the new types of their columns in " + table + REBUILD);
        }
        if (mapper.mapping().id().isEmpty() && changesIds(migration)) {
            tables.reportStale("the key of " + table
                    + " has changed, and the documents with the former ids stay in the index" + REPAIR);
        }
        boolean moves = migration.renamesTable()
                && !sampleAddress(event, shown, migration.before().name())
                        .equals(sampleAddress(event, shown, shown.name()));
        if (moves) {
            tables.reportStale(migration.before().name().text() + RENAMED + table
                    + ", so its rows get another index or other ids; search those, and delete the former documents");
        }
        if (moves || migration.outdatesRows() || dropsColumn(migration) || tables.interruptsBackfill(migration)) {
            tables.backfill(shown.tableId());
        }
    }

    /** Looks only at the columns that the migration has touched, because the user may have chosen the types of the others. */
    private List<Field> misfits(SinkEvent event, TableVersion shown, Migration migration) {
        List<Field> touched = Field.of(shown, mapper.mapping()).stream()
                .filter(field -> differs(migration, field, column -> List.of(column.name(), shape(column))))
                .toList();
        try {
            return touched.isEmpty() ? touched : server.misfits(mapper.index(event), touched);
        } catch (InvalidEventException indexDependsOnTheRow) {
            return touched.stream()
                    .filter(field ->
                            migration.before().column(field.column().id()).isPresent()
                                    && differs(migration, field, Migrations::shape))
                    .toList();
        }
    }

    private static boolean differs(Migration migration, Field field, Function<TableColumn, Object> property) {
        long id = field.column().id();
        return !migration
                .before()
                .column(id)
                .map(property)
                .equals(migration.after().column(id).map(property));
    }

    private static Object shape(TableColumn column) {
        List<List<Object>> members = column.type().members().stream()
                .map(member -> List.of(member.name(), shape(member)))
                .toList();
        return List.of(Field.Kind.of(column.type()), column.type().array(), members);
    }

    private static boolean changesIds(Migration migration) {
        return !migration.before().key().isEmpty() && !keyOf(migration.before()).equals(keyOf(migration.after()));
    }

    private static List<List<Object>> keyOf(TableVersion version) {
        return version.key().stream()
                .flatMap(name -> version.column(name).stream())
                .map(column -> List.of(column.id(), shape(column)))
                .toList();
    }

    private static boolean dropsColumn(Migration migration) {
        return migration.before().columns().stream()
                .anyMatch(column -> migration.after().column(column.id()).isEmpty());
    }

    /** Returns where a made-up row of a table with this name goes, which shows whether the settings index and id use the name. */
    private Address sampleAddress(SinkEvent event, TableVersion version, TableName name) {
        JsonOutput columns = JsonOutput.object();
        version.columns().forEach(column -> columns.put(column.name(), "1"));
        JsonSlice row = columns.finish();
        JsonDocument whole = JsonDocument.of(event.json());
        byte[] json = whole.with("record", JsonDocument.of(row))
                .with(
                        "metadata",
                        whole.member("metadata")
                                .with("schema", JsonDocument.string(name.schema()))
                                .with("table", JsonDocument.string(name.table()))
                                .with("key", JsonDocument.of(row)))
                .bytes();
        try {
            return mapper.address(
                    new SinkEvent(0, event.id(), Action.READ, name.schema(), name.table(), 0, row.bytes(), json, json));
        } catch (InvalidEventException cannotTell) {
            return new Address(name.text(), "");
        }
    }
}

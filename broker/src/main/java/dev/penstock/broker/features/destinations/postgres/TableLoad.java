package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.connection.PostgresSettings;
import dev.penstock.broker.features.destinations.postgres.connection.Session;
import dev.penstock.broker.features.destinations.postgres.source.Source;
import dev.penstock.broker.features.destinations.postgres.tables.Ddl;
import dev.penstock.broker.features.destinations.postgres.tables.Feedback;
import dev.penstock.broker.features.destinations.postgres.values.SqlType;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import java.util.List;

/** Passes the lines of a source's COPY on to a table of the destination. For one thread. */
final class TableLoad implements Copy.Load {
    private final CopySession connection;
    private final PostgresSettings settings;
    private final Source source;
    private final ComparedTable table;
    private boolean hasLeftOutRows;

    TableLoad(CopySession connection, PostgresSettings settings, Source source, ComparedTable table) {
        this.connection = connection;
        this.settings = settings;
        this.source = source;
        this.table = table;
    }

    /** Returns whether the table stores the source's texts as they are. */
    static boolean takesTexts(ComparedTable table) {
        return table.lacking().isEmpty()
                && !table.table().constraints().hasTriggers()
                && table.version().columns().stream().allMatch(column -> {
                    SqlType stored = table.table().column(column.name()).storedType();
                    return stored.holds(SqlType.of(column.type().sql()))
                            || (stored.name().equals("text")
                                    && column.type().kind() != ColumnType.Kind.BUILT_IN
                                    && column.type().kind() != ColumnType.Kind.COMPOSITE);
                });
    }

    @Override
    public boolean isEmpty() {
        return !connection.transaction(
                session -> session.hasRows("select from " + table.table().onlySql() + " limit 1"));
    }

    @Override
    public boolean hasLeftOutRows() {
        return hasLeftOutRows;
    }

    @Override
    public boolean add(List<byte[]> lines, Runnable beforeCommit) {
        String name = table.table().name().sql();
        String columns = Ddl.names(
                table.version().columns().stream().map(TableColumn::name).toList());
        return connection.transaction(session -> {
            Feedback feedback = new Feedback(session, source);
            feedback.refusePublished(List.of(table.table().name()));
            new CopyRepair(session, settings, feedback).excludeSink();
            // The sink has written the rows that have changed since the fill began.
            Session.Work withoutKnown = () -> {
                hasLeftOutRows = true;
                session.execute("create temporary table penstock_load on commit drop as select " + columns + " from "
                        + name + " limit 0");
                session.copy("copy pg_temp.penstock_load from stdin", lines);
                session.execute("insert into " + name + " (" + columns
                        + ") overriding system value select * from pg_temp.penstock_load on conflict do nothing");
            };
            boolean isAdded = session.attempt(
                            () -> {
                                if (session.attempt(
                                                () -> session.copy(
                                                        "copy " + name + " (" + columns + ") from stdin", lines),
                                                "23505")
                                        .isPresent()) {
                                    withoutKnown.run();
                                }
                                session.checkDeferred();
                            },
                            "0A",
                            "22",
                            "23",
                            "42",
                            "55000")
                    .isEmpty();
            beforeCommit.run();
            return isAdded;
        });
    }
}

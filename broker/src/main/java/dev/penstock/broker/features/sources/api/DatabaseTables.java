package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.annotation.JsonTypeName;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.replicator.postgres.inspection.TableList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tables of a database in a response, as its catalog has them. */
@JsonTypeName("Tables")
record DatabaseTables(
        @Safe String publication,
        @Safe boolean publicationExists,

        @Safe @Doc("True if the database has more than 5,000 tables.")
        boolean truncated,

        @Safe @Doc("Those of the schema `public` come first, and partitions last.")
        List<DatabaseTable> tables) {

    record DatabaseTable(
            @Safe String name,

            @Safe
            @Doc("True if the source stores its changes, under its own name or that of its root or its partitions.")
            boolean published,

            @Safe boolean partitioned,
            @Safe @Nullable String partitionOf,
            @Safe List<String> key,

            @Safe @Words({"default", "full", "index", "nothing"})
            String replicaIdentity,

            @Safe @Doc("Null if the table was never analyzed.") @Nullable
            Long estimatedRows,

            @Safe @Doc("Why the table should not be published as it is.") @Nullable
            String problem,

            @Safe List<DatabaseColumn> columns) {}

    record DatabaseColumn(
            @Safe String name,
            @Safe String type,
            @Safe boolean nullable,

            @Safe
            @Doc(
                    "True if the source excludes it, or if the publication lists the table's columns without this one, which is not generated.")
            boolean excluded) {}

    static DatabaseTables of(TableList list) {
        List<DatabaseTable> tables =
                list.tables().stream().map(DatabaseTables::shown).toList();
        return new DatabaseTables(list.publication(), list.publicationExists(), list.truncated(), tables);
    }

    private static DatabaseTable shown(TableList.Table table) {
        return new DatabaseTable(
                table.name(),
                table.published(),
                table.partitioned(),
                table.partitionOf().orElse(null),
                table.key(),
                table.replicaIdentity(),
                table.estimatedRows().isPresent() ? table.estimatedRows().getAsLong() : null,
                table.problem().orElse(null),
                table.columns().stream()
                        .map(column ->
                                new DatabaseColumn(column.name(), column.type(), column.nullable(), column.excluded()))
                        .toList());
    }
}

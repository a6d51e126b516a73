package dev.penstock.replicator.postgres.inspection;

import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Tables of a database that a person can choose from: those of the schema public first, and partitions last.
 *
 * @param truncated true if the database has more than {@link #MAX_TABLES} tables
 */
public record TableList(String publication, boolean publicationExists, boolean truncated, List<Table> tables) {

    public static final int MAX_TABLES = 5_000;

    /**
     * @param name {@code schema.table}
     * @param published true if the source stores its changes, under its own name or under that of its root or its partitions
     * @param key columns of the index that is its replica identity, else of its primary key
     * @param replicaIdentity {@code default}, {@code full}, {@code index} or {@code nothing}
     * @param estimatedRows empty if the table was never analyzed
     * @param problem why it should not be published as it is
     */
    public record Table(
            String name,
            boolean published,
            boolean partitioned,
            Optional<String> partitionOf,
            List<String> key,
            String replicaIdentity,
            OptionalLong estimatedRows,
            Optional<String> problem,
            List<Column> columns) {}

    /**
     * @param type as in {@code CREATE TABLE}
     * @param excluded true if the source excludes it, or if the publication's list of columns leaves it out and it is not generated
     */
    public record Column(String name, String type, boolean nullable, boolean excluded) {}

    public TableList {
        tables = List.copyOf(tables);
    }
}

package dev.penstock.client;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Tables of a database.
 *
 * @param truncated true if the database has more than 5,000 tables
 */
public record DatabaseTables(String publication, boolean publicationExists, boolean truncated, List<Table> tables) {

    /**
     * @param name {@code schema.table}
     * @param replicaIdentity {@code default}, {@code full}, {@code index} or {@code nothing}
     * @param estimatedRows null if the table was never analyzed
     * @param problem why the table should not be published as it is; else null
     */
    public record Table(
            String name,
            boolean published,
            boolean partitioned,
            @Nullable String partitionOf,
            List<String> key,
            String replicaIdentity,
            @Nullable Long estimatedRows,
            @Nullable String problem,
            List<Column> columns) {}

    /**
     * @param type as in {@code CREATE TABLE}
     * @param excluded true if the publication lists the table's columns without this one
     */
    public record Column(String name, String type, boolean nullable, boolean excluded) {}

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}

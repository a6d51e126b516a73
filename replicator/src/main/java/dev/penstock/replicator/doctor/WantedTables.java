package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What the names and patterns of a source stand for in its database at present, and the statements that publish it.
 *
 * @param tables the named tables, which may not exist, and those that the patterns select; {@code schema.table} each
 * @param unmatched patterns that select no table, and no schema that can be published as a whole
 * @param schemas schemas that can be published as a whole, with their later tables, and are not yet
 * @param allTables true if a new publication can be one for all tables
 */
public record WantedTables(List<String> tables, List<String> unmatched, List<String> schemas, boolean allTables) {

    /** From this version on a publication can send stored generated columns. */
    static final int SENDS_GENERATED = 18;

    public WantedTables {
        tables = List.copyOf(tables);
        unmatched = List.copyOf(unmatched);
        schemas = List.copyOf(schemas);
    }

    /** @param majorVersion that of the server, such as 18 */
    public String create(String publication, int majorVersion) {
        return "CREATE PUBLICATION " + SqlText.identifier(publication) + " FOR "
                + (allTables ? "ALL TABLES" : objects(tables)) + options(majorVersion);
    }

    /** Returns the end of the statement for a new publication, with which events have all columns that Postgres can send. */
    public static String options(int majorVersion) {
        return majorVersion >= SENDS_GENERATED ? " WITH (publish_generated_columns = stored)" : "";
    }

    /** @param lacking those of the tables that the publication does not have */
    public String add(String publication, List<String> lacking) {
        return "ALTER PUBLICATION " + SqlText.identifier(publication) + " ADD " + objects(lacking);
    }

    /** Returns whether the statements name this table, which only its owner may do. */
    boolean names(String table) {
        return !allTables && !schemas.contains(TableName.parse(table).schema());
    }

    private String objects(List<String> names) {
        String single = names.stream()
                .map(TableName::parse)
                .filter(name -> !schemas.contains(name.schema()))
                .map(TableName::sql)
                .collect(Collectors.joining(", "));
        List<String> objects = new ArrayList<>();
        if (!single.isEmpty()) {
            objects.add("TABLE " + single);
        }
        if (!schemas.isEmpty()) {
            objects.add("TABLES IN SCHEMA "
                    + schemas.stream().map(SqlText::identifier).collect(Collectors.joining(", ")));
        }
        return String.join(", ", objects);
    }
}

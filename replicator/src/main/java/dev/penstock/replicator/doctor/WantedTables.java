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

    public WantedTables {
        tables = List.copyOf(tables);
        unmatched = List.copyOf(unmatched);
        schemas = List.copyOf(schemas);
    }

    public String create(String publication) {
        return "CREATE PUBLICATION " + SqlText.identifier(publication) + " FOR "
                + (allTables ? "ALL TABLES" : objects(tables));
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

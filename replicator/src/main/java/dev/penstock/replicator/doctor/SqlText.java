package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes names for SQL. Pure. */
public final class SqlText {

    private SqlText() {}

    public static String identifier(String name) {
        return TableName.quoted(name);
    }

    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** @param table {@code schema.table} */
    public static String table(String table) {
        return table(TableName.parseOrPublic(table));
    }

    public static String table(TableName table) {
        return table.sql();
    }

    /** Statement for the owner of the tables. */
    public static String createPublication(String publication, List<String> tables) {
        return "CREATE PUBLICATION " + identifier(publication) + " FOR TABLE " + list(tables);
    }

    public static String addTables(String publication, List<String> tables) {
        return "ALTER PUBLICATION " + identifier(publication) + " ADD TABLE " + list(tables);
    }

    /** Publishes all operations. */
    public static String publishAll(String publication) {
        return "ALTER PUBLICATION " + identifier(publication) + " SET (publish = 'insert, update, delete, truncate')";
    }

    private static String list(List<String> tables) {
        return tables.stream().map(SqlText::table).collect(Collectors.joining(", "));
    }
}

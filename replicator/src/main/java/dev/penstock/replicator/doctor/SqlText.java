package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.TableName;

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

    /** Publishes all operations. */
    public static String publishAll(String publication) {
        return "ALTER PUBLICATION " + identifier(publication) + " SET (publish = 'insert, update, delete, truncate')";
    }
}

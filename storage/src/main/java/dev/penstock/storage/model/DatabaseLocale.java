package dev.penstock.storage.model;

import java.util.Map;

/**
 * What decides a comparison in Postgres beside the types of its operands.
 *
 * @param timeZone the name of the zone in which the database reads a time that has none
 * @param collation that of the database
 * @param ofColumns by table and column, the collations of those published columns that have one of their own
 */
public record DatabaseLocale(String timeZone, Collation collation, Map<String, Map<String, Collation>> ofColumns) {

    /** Stands in while Postgres cannot be asked. With it a filter compares as Postgres does. */
    public static final DatabaseLocale PLAIN = new DatabaseLocale("UTC", Collation.CODE_POINTS, Map.of());

    public DatabaseLocale {
        ofColumns = Map.copyOf(ofColumns);
    }

    public Collation collation(String table, String column) {
        return ofColumns.getOrDefault(table, Map.of()).getOrDefault(column, collation);
    }
}

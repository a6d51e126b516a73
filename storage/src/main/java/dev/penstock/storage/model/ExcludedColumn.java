package dev.penstock.storage.model;

/**
 * A column that a source does not store, under this name or a later one.
 *
 * @param oid of the table when the column was seen in the catalog; 0 if it was not seen yet
 * @param number its {@code attnum} at that time, which a rename keeps
 */
public record ExcludedColumn(TableName table, String column, int oid, int number) {

    public ExcludedColumn(TableName table, String column) {
        this(table, column, 0, 0);
    }
}

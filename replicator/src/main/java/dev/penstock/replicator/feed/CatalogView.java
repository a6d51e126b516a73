package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import java.util.Map;
import java.util.Optional;

/**
 * Some tables as the catalog had them at one moment.
 *
 * @param walEnd the end of the flushed WAL at that moment
 * @param micros the database's time, since 1970 UTC
 * @param tables by oid. A table that was asked for and is missing has been dropped.
 */
public record CatalogView(
        Snapshot snapshot,
        Lsn walEnd,
        long micros,
        int databaseOid,
        Map<Integer, TableShape> tables,
        Map<TypeUse, ColumnType> types) {

    /** A type with a modifier. */
    public record TypeUse(int oid, int modifier) {

        public static TypeUse of(Relation.Column column) {
            return new TypeUse(column.type(), column.modifier());
        }
    }

    public Optional<TableShape> table(int oid) {
        return Optional.ofNullable(tables.get(oid));
    }

    /** Returns nothing if the type has been dropped. */
    public Optional<ColumnType> typeOf(Relation.Column column) {
        return Optional.ofNullable(types.get(TypeUse.of(column)));
    }
}

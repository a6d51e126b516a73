package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Some tables as the catalog had them at one moment.
 *
 * @param walEnd the end of the flushed WAL at that moment
 * @param micros the database's time, since 1970 UTC
 * @param tables by oid. A table that was asked for and is missing has been dropped.
 * @param composites for the oid of each type that contains a composite type, a digest of the attributes
 * @param labels for the oid of each type that is based on an enum, the oids of the labels
 */
public record CatalogView(
        Snapshot snapshot,
        Lsn walEnd,
        long micros,
        int databaseOid,
        Map<Integer, TableShape> tables,
        Map<TypeUse, ColumnType> types,
        Map<Integer, Long> composites,
        Map<Integer, Map<String, Long>> labels) {

    /** Makes a view without enums. */
    public CatalogView(
            Snapshot snapshot,
            Lsn walEnd,
            long micros,
            int databaseOid,
            Map<Integer, TableShape> tables,
            Map<TypeUse, ColumnType> types,
            Map<Integer, Long> composites) {
        this(snapshot, walEnd, micros, databaseOid, tables, types, composites, Map.of());
    }

    /** A type with a modifier. */
    public record TypeUse(int oid, int modifier) {

        public static TypeUse of(Relation.Column column) {
            return new TypeUse(column.type(), column.modifier());
        }
    }

    public Optional<TableShape> table(int oid) {
        return Optional.ofNullable(tables.get(oid));
    }

    /** Returns this view without all other tables. */
    public CatalogView only(int oid) {
        Map<Integer, TableShape> one =
                table(oid).map(table -> Map.of(oid, table)).orElse(Map.of());
        return new CatalogView(snapshot, walEnd, micros, databaseOid, one, types, composites, labels);
    }

    /** Returns nothing if the type has been dropped. */
    public Optional<ColumnType> typeOf(Relation.Column column) {
        return Optional.ofNullable(types.get(TypeUse.of(column)));
    }

    public Optional<TableShape> table(TableName name) {
        return tables.values().stream()
                .filter(table -> table.name().equals(name))
                .findFirst();
    }

    /** Returns the tables whose changes are sent under their own names. */
    public List<TableShape> published() {
        return tables.values().stream().filter(TableShape::published).toList();
    }

    /** Returns a table and its partitions of all levels, as far as this view has them. */
    public List<TableShape> family(TableShape table) {
        return Stream.concat(Stream.of(table), table.partitions().stream().flatMap(one -> table(one.oid()).stream()))
                .toList();
    }

    /** Returns those of the {@link #family} that are not partitioned. */
    public List<TableShape> leaves(TableShape table) {
        return family(table).stream().filter(one -> !one.key().partitioned()).toList();
    }

    /** Returns whether all changes of a table are sent: under its own name, that of its root, or those of its partitions. */
    public boolean sends(TableShape table) {
        List<TableShape> leaves = leaves(table);
        return table.membership().terms() != 0
                || (!leaves.isEmpty()
                        && leaves.stream().allMatch(leaf -> leaf.membership().terms() != 0));
    }

    public ColumnType typeOrText(TableShape.Attribute attribute) {
        return typeOf(attribute.column()).orElse(ColumnType.TEXT);
    }
}

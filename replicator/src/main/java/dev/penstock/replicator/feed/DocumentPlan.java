package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.Timer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tree of a definition with what the catalog says of its tables.
 *
 * @param name of the derived table
 * @param tables in the order of {@link DocumentTree#all()}
 * @param types those that are not built in
 * @param leftOut the {@linkplain #idOf ids} of the published columns that are not shown
 * @param leftOutOfOrder the columns of the root's key that {@link KeySpelling#leftOutOfOrder} names
 */
public record DocumentPlan(
        TableName name,
        List<JoinedTable> tables,
        Map<Integer, TypeDefinition> types,
        List<Long> leftOut,
        List<String> leftOutOfOrder) {

    /** Above all attribute numbers. */
    private static final long FIRST_ID_OF_JOINS = 1L << 16;

    /** Identifies a column at one place in the tree, whatever it is called. */
    public static long idOf(JoinedTable table, long attribute) {
        return (long) table.index() << 48 | Integer.toUnsignedLong(table.oid()) << 16 | attribute;
    }

    public JoinedTable root() {
        return tables.get(0);
    }

    public JoinedTable parentOf(JoinedTable table) {
        return tables.get(table.parent());
    }

    public List<JoinedTable> joinedTo(JoinedTable table) {
        return tables.stream().filter(other -> other.parent() == table.index()).toList();
    }

    public Optional<Timer> timer() {
        return root().tree().timer();
    }

    /** Returns the tables whose changes call for a read. A timer reads its joined tables only when it fires. */
    public List<JoinedTable> followed() {
        return timer().isPresent() ? List.of(root()) : tables;
    }

    /** Returns the tables whose links are stored. */
    public List<JoinedTable> linked() {
        return followed().stream()
                .filter(table -> table.oldRows() == JoinedTable.OldRows.LINKS)
                .toList();
    }

    /** Returns whether each table has a version, or else each of its partitions. */
    public boolean hasVersionsIn(StreamTables stored) {
        Set<Integer> oids = stored.latest().stream()
                .filter(TableVersion::isPublished)
                .map(version -> version.origin().oid())
                .collect(Collectors.toSet());
        return tables.stream()
                .allMatch(table -> oids.contains(table.oid())
                        || (table.partitioned()
                                && table.partitions().stream().allMatch(one -> oids.contains((int) one.oid()))));
    }

    /** Returns the columns of the derived table. */
    public List<TableColumn> columns() {
        return members(root());
    }

    private List<TableColumn> members(JoinedTable table) {
        return Stream.concat(table.shown().stream(), joinedTo(table).stream().map(this::member))
                .toList();
    }

    private TableColumn member(JoinedTable joined) {
        String member = joined.tree().name();
        long id = FIRST_ID_OF_JOINS + (new KeyHash("", member).of(new byte[0], 0, 0) >>> Short.SIZE);
        return new TableColumn(
                id,
                member,
                ColumnType.joined(members(joined)),
                joined.tree().many(),
                List.of(),
                TableColumn.OldRows.NULL);
    }
}

package dev.penstock.storage.model;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The description of a table between two of its migrations. It holds state and no differences, so any two versions can be compared
 * with {@link TableChange#between}.
 *
 * @param number unique in its stream, from 1 on, and higher for each later version of any table
 * @param tableId the table's identity in its stream, which a rename keeps
 * @param ancestors the tables of which it is a partition or a child, the nearest first
 * @param columns those that the publication sends, in the table's order
 * @param key names of the columns of the events' key, in key order
 * @param identityColumns names of the columns that a delete has
 * @param rewrites rises whenever the values of existing columns may have changed without events
 * @param replaces ids of the tables whose name this one has taken, the latest last
 */
public record TableVersion(
        int number,
        int tableId,
        State state,
        TableName name,
        List<Ancestor> ancestors,
        List<TableColumn> columns,
        List<String> key,
        ReplicaIdentity replicaIdentity,
        List<String> identityColumns,
        int rewrites,
        List<Integer> replaces,
        TableOrigin origin) {

    /** The number of no version. Events that were stored below feature level 6 have it. */
    public static final int NONE = 0;

    public enum State implements Coded {
        LIVE(1),
        /** The table is gone. The version repeats its last description. */
        DROPPED(2),
        /**
         * What the catalog said while the source was still reading earlier changes. No event has such a version. It tells which table
         * and column a name meant at that time.
         */
        PREVIEW(3);

        private final int code;

        State(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public enum ReplicaIdentity implements Coded {
        DEFAULT(1),
        NOTHING(2),
        FULL(3),
        INDEX(4);

        private final int code;

        ReplicaIdentity(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** @param oid stays when the ancestor is renamed. An ancestor has versions of its own only if it is published. */
    public record Ancestor(int oid, TableName name) {}

    public TableVersion {
        ancestors = List.copyOf(ancestors);
        columns = List.copyOf(columns);
        key = List.copyOf(key);
        identityColumns = List.copyOf(identityColumns);
        replaces = List.copyOf(replaces);
    }

    /** Makes a version of a plain table with the default replica identity. */
    public TableVersion(int number, int tableId, TableName name, List<TableColumn> columns, List<String> key) {
        this(
                number,
                tableId,
                State.LIVE,
                name,
                List.of(),
                columns,
                key,
                ReplicaIdentity.DEFAULT,
                key,
                0,
                List.of(),
                TableOrigin.NONE);
    }

    public Optional<TableColumn> column(String columnName) {
        return columns.stream()
                .filter(column -> column.name().equals(columnName))
                .findFirst();
    }

    public Optional<TableColumn> column(long id) {
        return columns.stream().filter(column -> column.id() == id).findFirst();
    }

    /** Returns the columns whose hash the source stores with each event: the identity index, or else the key. See {@link RowIdentity}. */
    public List<TableColumn> orderColumns() {
        List<String> names =
                replicaIdentity == ReplicaIdentity.INDEX && !identityColumns.isEmpty() ? identityColumns : key;
        return columns.stream().filter(column -> names.contains(column.name())).toList();
    }

    /** See {@link TableOrigin.Terms#leftOutOfOrder}. */
    public List<String> leftOutOfOrder() {
        return origin.terms().leftOutOfOrder();
    }

    public boolean has(TableTrait trait) {
        return origin.terms().traits().contains(trait);
    }

    /** Returns whether each name of a table or a column means the same in another version of this table. */
    public boolean hasSameNames(TableVersion other) {
        return name.equals(other.name)
                && ancestors.equals(other.ancestors)
                && replaces.equals(other.replaces)
                && columns.size() == other.columns.size()
                && IntStream.range(0, columns.size()).allMatch(i -> isSameColumn(columns.get(i), other.columns.get(i)));
    }

    private static boolean isSameColumn(TableColumn one, TableColumn other) {
        // Each preview gives a column in doubt a new id.
        boolean hasSameIdentity = one.id() == other.id() || !one.mayBe().isEmpty();
        return hasSameIdentity && one.name().equals(other.name()) && one.mayBe().equals(other.mayBe());
    }

    /** Returns whether this is a table of documents, which Postgres does not have. */
    public boolean isDerived() {
        return origin.catalog() == TableOrigin.DERIVED && origin.oid() == 0;
    }

    /** Returns false for a table that is dropped, or of which the publication sends nothing under its own name. */
    public boolean isPublished() {
        return !isDropped() && origin.terms().membership() >= 0;
    }

    /** Returns the partitioned tables that can hold its rows under the same key, the nearest first. */
    public List<TableName> wholes() {
        return ancestors.stream()
                .limit(origin.terms().wholes())
                .map(Ancestor::name)
                .toList();
    }

    public TableVersion named(TableName other) {
        return new TableVersion(
                number,
                tableId,
                state,
                other,
                ancestors,
                columns,
                key,
                replicaIdentity,
                identityColumns,
                rewrites,
                replaces,
                origin);
    }

    public boolean isDropped() {
        return state == State.DROPPED;
    }

    public boolean isPreview() {
        return state == State.PREVIEW;
    }

    public TableVersion withColumns(
            List<TableColumn> newColumns, List<String> newKey, List<String> newIdentityColumns) {
        return new TableVersion(
                number,
                tableId,
                state,
                name,
                ancestors,
                newColumns,
                newKey,
                replicaIdentity,
                newIdentityColumns,
                rewrites,
                replaces,
                origin);
    }
}

package dev.penstock.storage.model;

import java.util.List;

/**
 * What tells the rows of a table apart in all their events. Whatever orders or follows rows asks {@link #of}.
 *
 * @param columns in the table's order. Rows that agree in them count as one, so without any the whole table has one order.
 */
public record RowIdentity(Basis basis, List<String> columns) {

    public static final RowIdentity NONE = new RowIdentity(Basis.NONE, List.of());

    public enum Basis implements Coded {
        /** The table has neither a key nor a replica identity. Postgres lets it have only inserts, which need no order. */
        NONE(1),
        /** The source has stored a hash of the columns with each event. */
        HASH(2),
        /** The values of the columns in each event. An update has the old values of those that it changes. */
        VALUES(3),
        /** The same, but an update tells which of the columns it changes only if it has the whole old row. */
        WHOLE_ROW(4);

        private final int code;

        Basis(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public RowIdentity {
        columns = List.copyOf(columns);
    }

    /** The answer for a stored version must never change, because groups store the hashes that follow from it. */
    public static RowIdentity of(TableVersion table) {
        return table.origin().terms().identity().orElseGet(() -> ofHashedColumns(table));
    }

    private static RowIdentity ofHashedColumns(TableVersion table) {
        List<String> hashed =
                table.orderColumns().stream().map(TableColumn::name).toList();
        if (hashed.isEmpty()) {
            return NONE;
        }
        return new RowIdentity(
                table.leftOutOfOrder().isEmpty() ? Basis.HASH : Basis.VALUES,
                hashed.stream()
                        .filter(name -> !table.leftOutOfOrder().contains(name))
                        .toList());
    }

    /** Returns whether the values of an event have to be read, because the hashes that the source has stored do not identify its row. */
    public static boolean needsValues(TableVersion table) {
        return table.origin().terms().identity().isPresent()
                || !table.leftOutOfOrder().isEmpty();
    }

    /** Returns whether the table can have updates or deletes, which Postgres refuses without a replica identity. */
    public static boolean mayChangeRows(TableVersion table) {
        return table.replicaIdentity() == TableVersion.ReplicaIdentity.FULL
                || !table.identityColumns().isEmpty()
                || table.origin().terms().identity().isPresent();
    }
}

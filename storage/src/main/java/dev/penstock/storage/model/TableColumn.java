package dev.penstock.storage.model;

import java.util.Collections;
import java.util.List;

/**
 * A published column in one version of its table.
 *
 * @param id its identity within the table, which a rename keeps. A column gets a new one if it is dropped and added again, or if
 *     Postgres leaves open whether it was renamed.
 * @param notNull true if the column is known to have the constraint
 * @param mayBe the recorded doubt: ids of other columns of this table, in any version, that this one may be. Later versions keep it.
 * @param oldRows what the rows that are older than the column got in it, without events. Later versions keep it.
 */
public record TableColumn(long id, String name, ColumnType type, boolean notNull, List<Long> mayBe, OldRows oldRows) {

    /** @param value Postgres' text of the value if the kind is {@code VALUE}, and otherwise empty. It counts as a row's value. */
    public record OldRows(Kind kind, String value) {

        public static final OldRows NULL = new OldRows(Kind.NULL, "");
        public static final OldRows UNKNOWN = new OldRows(Kind.UNKNOWN, "");

        public enum Kind implements Coded {
            NULL(1),
            /** All have the same value, because the column was added with a constant default. */
            VALUE(2),
            /** Only a backfill can tell. */
            UNKNOWN(3);

            private final int code;

            Kind(int code) {
                this.code = code;
            }

            @Override
            public int code() {
                return code;
            }
        }
    }

    public TableColumn {
        mayBe = List.copyOf(mayBe);
    }

    /** Makes a nullable column without a doubt or a default. */
    public TableColumn(long id, String name, ColumnType type) {
        this(id, name, type, false, List.of(), OldRows.NULL);
    }

    /** Returns whether this is, or may be, a column of another version of the same table. */
    public boolean mayBeSameAs(TableColumn other) {
        return id == other.id
                || mayBe.contains(other.id)
                || other.mayBe.contains(id)
                || !Collections.disjoint(mayBe, other.mayBe);
    }
}

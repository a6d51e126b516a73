package dev.penstock.replicator.pgoutput;

import dev.penstock.storage.model.Lsn;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Message of the stream. Times are microseconds since 1970 UTC; oids and xids are 32 bits, unsigned. */
public sealed interface PgOutputMessage
        permits PgOutputMessage.Begin,
                PgOutputMessage.Commit,
                PgOutputMessage.Origin,
                PgOutputMessage.Type,
                PgOutputMessage.RowChange,
                PgOutputMessage.Truncate,
                PgOutputMessage.Logical,
                Relation {

    /** @param commitLsn start of the commit record: the transaction's place in the order */
    record Begin(Lsn commitLsn, long commitMicros, int xid) implements PgOutputMessage {}

    /** @param endLsn end of the commit record: the LSN to confirm once the transaction is stored */
    record Commit(Lsn commitLsn, Lsn endLsn, long commitMicros) implements PgOutputMessage {}

    record Origin(Lsn commitLsn, String name) implements PgOutputMessage {}

    /** Precedes the first relation with a type that is not built in; for a domain it has the base type. */
    record Type(int oid, String schema, String name) implements PgOutputMessage {}

    sealed interface RowChange extends PgOutputMessage {
        int relation();

        /** Returns the row after the change, or the old one of a delete. */
        default Tuple newRow() {
            return switch (this) {
                case Insert insert -> insert.row;
                case Update update -> update.row;
                case Delete delete -> delete.old;
            };
        }

        default int columnCount() {
            return newRow().size();
        }

        /** True for an unchanged large value that no old row has. An insert can lack one if it is an update that enters a row filter. */
        default boolean lacks(int column) {
            if (this instanceof Delete || !newRow().isUnchanged(column)) {
                return false;
            }
            Tuple old = this instanceof Update update ? update.old : null;
            return old == null || column >= old.size() || old.isNull(column) || old.isUnchanged(column);
        }

        default boolean lacksValues() {
            for (int i = columnCount() - 1; i >= 0; i--) {
                if (lacks(i)) {
                    return true;
                }
            }
            return false;
        }

        /** Returns the change with these texts in its new row, by the index of their column. */
        default RowChange with(Map<Integer, byte[]> texts) {
            return switch (this) {
                case Insert insert -> new Insert(insert.relation, insert.row.with(texts));
                case Update update -> new Update(update.relation, update.old, update.oldIsKey, update.row.with(texts));
                case Delete delete -> delete;
            };
        }
    }

    record Insert(int relation, Tuple row) implements RowChange {}

    /**
     * @param old null unless the key changed or the identity is full
     * @param oldIsKey true if {@code old} has only the key columns; its other columns were not sent
     */
    record Update(int relation, @Nullable Tuple old, boolean oldIsKey, Tuple row) implements RowChange {}

    record Delete(int relation, boolean oldIsKey, Tuple old) implements RowChange {}

    record Truncate(int[] relations) implements PgOutputMessage {}

    /**
     * @param lsn start of the message's own record
     * @param omittedBytes the size of a content that is left out, or else 0
     */
    record Logical(boolean transactional, Lsn lsn, String prefix, byte[] bytes, int start, int end, int omittedBytes)
            implements PgOutputMessage {

        public Logical(boolean transactional, Lsn lsn, String prefix, byte[] bytes, int start, int end) {
            this(transactional, lsn, prefix, bytes, start, end, 0);
        }

        public Logical withoutContent() {
            return new Logical(transactional, lsn, prefix, bytes, start, start, omittedBytes + end - start);
        }
    }
}

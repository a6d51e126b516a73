package dev.penstock.replicator.pgoutput;

import java.util.List;

/**
 * Shape of a table, as this connection sent it. It decodes the rows; the live catalog may be ahead of them.
 *
 * @param oid 32 bits, unsigned
 * @param identity columns of old rows
 */
public record Relation(int oid, String schema, String name, Identity identity, List<Column> columns)
        implements PgOutputMessage {

    /** REPLICA IDENTITY of a table. */
    public enum Identity {
        DEFAULT,
        NOTHING,
        FULL,
        INDEX;

        static Identity ofCode(byte code) throws MalformedMessageException {
            return switch (code) {
                case 'd' -> DEFAULT;
                case 'n' -> NOTHING;
                case 'f' -> FULL;
                case 'i' -> INDEX;
                default ->
                    throw new MalformedMessageException(
                            "expected a replica identity d, n, f or i, but got byte " + (code & 0xff));
            };
        }
    }

    /**
     * @param identity true for a column of the replica identity, which key tuples contain
     * @param type type oid, 32 bits, unsigned
     * @param modifier of the type, such as the length of a {@code varchar}; -1 if there is none
     */
    public record Column(String name, boolean identity, int type, int modifier) {

        public Column(String name, boolean identity, int type) {
            this(name, identity, type, -1);
        }
    }

    public Relation {
        columns = List.copyOf(columns);
    }

    /** Returns whether rows are identified by this column, and not by all their values. */
    public boolean isKey(Column column) {
        return column.identity() && identity != Identity.FULL;
    }
}

package dev.penstock.storage.model;

/**
 * Where in Postgres the logical messages of one sender were committed.
 *
 * @param xid id of the transaction, as events have it
 * @param first number of messages of other senders before them in the transaction
 */
public record Emitted(int xid, int first) {

    /** Limit of the messages of a transaction that senders share. */
    public static final int MAX_MESSAGES = 200;
}

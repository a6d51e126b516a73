package dev.penstock.peers.measure;

/** Makes backlogs. For each one, a single thread calls the methods in this order. */
public interface Supply {
    /** Number of messages that are sent in one call. */
    int CHUNK = 2000;

    default void hold() throws Exception {}

    /** Sends the messages with these ids. */
    void fill(long firstId, int count) throws Exception;

    /** Returns when all messages are stored. */
    default void awaitFilled() throws Exception {}

    /** Ends the {@link #hold}. The clock already runs. */
    default void release() throws Exception {}
}

package dev.penstock.peers.measure;

/** One consumer, used by one thread at a time. */
public interface Receiver {
    /** How long a receive waits for messages. It is short, because it delays the acknowledgements that travel with it. */
    int WAIT_MILLIS = 50;

    /** Receives at most one batch and acknowledges it. The confirmation may come later. */
    void step(Listener listener) throws Exception;

    /** Returns when the servers have confirmed all acknowledgements. It also stops prefetching until the next step, if the client can. */
    default void settle(Listener listener) throws Exception {}

    default void close() throws Exception {}

    /** Is told of a consumer's progress. */
    interface Listener {
        void received(long id);

        /** The servers have just confirmed acknowledgements. */
        default void confirmed() {}
    }
}

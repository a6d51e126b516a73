package dev.penstock.replicator.emit;

import java.util.List;

/** Server that emits messages: Postgres, or a substitute in tests. Thread-safe. */
public interface EmitServer {

    /** Connects; blocks for seconds at most. */
    Session connect() throws EmitFault;

    /** @param content not to be changed */
    record Message(String prefix, byte[] content) {}

    /** Connection. One thread at a time. */
    interface Session extends AutoCloseable {

        /**
         * Emits all messages in their order, in one statement and transaction: all or none. Blocks for seconds at most.
         *
         * @return transaction id, as events have it
         */
        int emit(List<Message> messages) throws EmitFault;

        /** False if the connection is unusable. */
        boolean isAlive();

        @Override
        void close();
    }
}

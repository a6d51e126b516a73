package dev.penstock.sinks.types.queues;

import dev.penstock.sinks.Outcome;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A connection to a queue. One thread calls it, its methods block, and all but {@link #close} may throw {@link SinkFailure}. */
public interface Publisher extends AutoCloseable {

    /** How long a publisher relies on what it has read about its queue, which an operator may change at any time. */
    long INSPECTION_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Makes a connection, or throws {@link SinkFailure}. */
    interface Connector {
        Publisher connect() throws InterruptedException;
    }

    /** Throws if the destination would refuse messages with these routes, or might confirm and then drop them. */
    void check(List<String> routes) throws InterruptedException;

    /** Throws if the destination is known to refuse or to drop this message, so that no later one is sent before it. */
    void admit(QueueMessage message) throws InterruptedException;

    /** Sends all messages without waiting between them, and returns an outcome for each. */
    List<Outcome> publish(List<QueueMessage> messages) throws InterruptedException;

    /** Returns what the last check could not find out. */
    default List<String> warnings() {
        return List.of();
    }

    /** Returns false if consumers get the messages in any order, however they are sent. */
    default boolean keepsOrder() {
        return true;
    }

    /** Returns true if only the messages of one {@linkplain MessageOrder#groupId group} keep their order. */
    default boolean ordersByGroup() {
        return false;
    }

    /** Returns false if the connection is known to be lost. */
    boolean isOpen();

    @Override
    void close();
}

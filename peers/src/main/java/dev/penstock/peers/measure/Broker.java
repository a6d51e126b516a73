package dev.penstock.peers.measure;

import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.report.Work;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** A running system under test. Confined to one thread. */
public interface Broker {

    /** Names the versions and the durability. */
    String description() throws Exception;

    /** The processes whose memory and processor time count. A Postgres that is only a source is not among them. */
    List<ProcessHandle> servers() throws Exception;

    /** The server that leads all work, if the system has one. */
    default Optional<ProcessHandle> leader() throws Exception {
        return Optional.empty();
    }

    /** Those of the servers that only read from Postgres. */
    default List<ProcessHandle> connectors() {
        return List.of();
    }

    default boolean offers(Work work) {
        return work == Work.BY_10 || work == Work.BY_500;
    }

    /** Creates a queue whose consumers take {@code batch} messages at a time. */
    Supply createQueue(String name, int batch) throws Exception;

    /** Connects a consumer to a queue or a captured table. */
    Receiver receiver(String name, int batch) throws Exception;

    /** Returns a receiver that need not keep the caller's pace: it may run on between steps, on threads of its own. */
    default Receiver consumer(String name, int batch) throws Exception {
        return receiver(name, batch);
    }

    /** Returns how many messages the servers count as not acknowledged. */
    long unacknowledged(String name) throws Exception;

    /** The size on one node of the log that holds these messages. Empty if the system deletes what is acknowledged. */
    default OptionalLong storedBytes(String name) throws Exception {
        return OptionalLong.empty();
    }

    /** A system that can lose a node. */
    interface Replicated extends Broker {
        ProcessHandle leaderOf(String queue) throws Exception;
    }

    /** A system whose rate after a start is measured. */
    interface Restartable extends Broker {
        void stop() throws Exception;

        /** Returns when all nodes report that they are ready. */
        void start() throws Exception;
    }

    /** A system that delivers the changes of a Postgres table, and so has the production setup. */
    interface Deployable extends Broker {
        Postgres source() throws Exception;

        /** Starts to capture an existing table, for groups with this many consumers. */
        void publish(String table, int consumers) throws Exception;

        /** Creates a group unless it exists, and returns the endless loop of one more consumer, which has connections of its own. */
        Runnable subscribe(String table, String group, boolean ordered, Receiver.Listener listener) throws Exception;

        /** Kills the {@link #connectors}, and starts others without waiting for them. */
        default void replaceConnectors() throws Exception {}

        /** Suspends the processes that would keep busy while other systems have their turns. */
        default void suspend() throws Exception {}

        default void resume() throws Exception {}
    }

    /** A system that sends the changes of a table to a webhook. */
    interface Pushing extends Deployable {
        /** Starts to send the table of this work, and returns the name under which its changes are received. */
        String push(Work work) throws Exception;
    }
}

package dev.penstock.replicator.feed;

import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputDecoder;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.storage.model.Lsn;

/** Changes of one connection's stream. One thread; the accessors describe the last {@link #poll()}. */
public interface ChangeFeed {

    enum Arrival {
        /** Nothing has arrived: poll again, or wait with {@link #onArrival}. */
        NOTHING,
        /** One pgoutput message. */
        DATA,
        KEEPALIVE,
        /** The server has left changes out, because the publication did not exist when they were made. */
        UNPUBLISHED,
        /** A pgoutput message that is too large for memory. */
        OVERSIZED
    }

    /** Takes the next message off the connection; waits at most about a millisecond for one. */
    Arrival poll() throws SourceFault;

    /**
     * Runs {@code arrived} on another thread as soon as there is something to poll, or the connection has ended. Called
     * after {@link Arrival#NOTHING}; a second call before an arrival changes nothing.
     */
    void onArrival(Runnable arrived);

    /** DATA: the message is {@code [start(), end())} of these bytes, which do not change. */
    byte[] bytes();

    int start();

    int end();

    /** OVERSIZED: the message without its largest values. */
    default PgOutputMessage oversized() {
        throw new IllegalStateException("expected a feed that has oversized messages");
    }

    /** DATA, OVERSIZED: the decoded message. */
    default PgOutputMessage message(boolean isOversized) throws MalformedMessageException {
        return isOversized ? oversized() : PgOutputDecoder.decode(bytes(), start(), end());
    }

    /** DATA, OVERSIZED: time at which the server sent it, microseconds since 1970 UTC. */
    long sendMicros();

    /** KEEPALIVE: the server has sent all changes up to here. */
    Lsn walEnd();

    /** LSN of the change that the last {@link Arrival#UNPUBLISHED} was about; 0/0 if the server did not name it. */
    default Lsn unpublishedAt() {
        return Lsn.ZERO;
    }

    /** KEEPALIVE: the server waits for a status, for example because it is shutting down. */
    boolean replyRequested();

    /**
     * Reports the progress to the server. A reader that waits has to do so at intervals: a walsender (seen in 18.6) can
     * miss a commit that is flushed just as it goes to sleep, and then sleeps until the next flush or a status.
     *
     * @param written end of the received WAL
     * @param flushed LSN that a quorum has on disk; the server may forget everything below. Never decreases
     * @param ping true to request a keepalive
     */
    void sendStatus(Lsn written, Lsn flushed, boolean ping) throws SourceFault;
}

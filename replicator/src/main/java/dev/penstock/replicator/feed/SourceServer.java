package dev.penstock.replicator.feed;

import dev.penstock.replicator.render.NumberForms;
import java.util.function.Predicate;

/** Server of a source's database. */
public interface SourceServer {

    /** Opens a session; blocks while it connects. */
    SourceSession connect() throws SourceFault;

    /**
     * Opens a session for the next reader of the slot. It first ends a predecessor that still reads the slot, because that one may
     * hold the server's last walsender.
     *
     * @param isPredecessor judges the application_name of the slot's reader
     */
    SourceSession connectAsReader(Predicate<String> isPredecessor) throws SourceFault;

    /** Reader of rows, which connects at its first use. */
    RowReader rows();

    /** Returns a reader of documents, which connects at its first use. */
    default DocumentSource documents(NumberForms forms, int maxEventBytes) {
        throw new UnsupportedOperationException("this server cannot join tables");
    }

    /** Probe, which connects at its first use. */
    SourceProbe probe();

    /**
     * Cuts all connections, also those being opened, without draining them. Nothing can be opened afterwards. From any
     * thread.
     */
    void abort();
}

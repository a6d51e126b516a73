package dev.penstock.replicator.tasks;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;

/**
 * Work that runs beside the stream of one connection, and adds to the log at markers that it has written to the WAL. The source's thread
 * makes all calls, and none of them waits for long.
 */
public interface SourceTask extends AutoCloseable {
    /** @param passed the stream has delivered all transactions up to here */
    void step(Lsn passed, long nowNanos);

    /** Returns the time until the next step is due, if nothing wakes the thread. */
    default long restNanos(long nowNanos) {
        return Long.MAX_VALUE;
    }

    /** Returns whether this task has written the marker, and waits for it. */
    boolean awaits(String marker);

    /** Takes a marker that was alone in its transaction. It may be that of another task, or of an earlier leader. */
    void markerArrived(String marker, TableVersions.Marker place, long nowNanos) throws SourceFault;

    /** Takes note of a change that the log does not have yet. */
    default void changed(ChangeEvent event, TableRenderer table, PgOutputMessage.RowChange change)
            throws EventTooLargeException {}

    default void truncated(TableRenderer table, int xid) {}

    /** Takes note that the log has stored another batch. */
    default void logGrew() {}

    @Override
    void close();
}

package dev.penstock.storage.kv;

import java.nio.file.Path;

/**
 * Ordered store of two column families with atomic writes. It holds derived state: a crash may lose the newest writes,
 * but only whole ones and only from the end, and the Raft log repeats them. Any thread reads, one thread writes. Every
 * failure is a {@link StoreFailedException} and final.
 */
public interface KeyValueStore extends KeyReader, AutoCloseable {

    ReadView openView();

    /** Writes atomically, over both column families. */
    void write(Changes changes);

    /** Returns once all earlier writes are on disk. */
    void flush();

    /**
     * Copies the state of one moment while writing continues; complete and on disk on return. The directory must not
     * exist, its parent must; the caller renames it to its final name.
     */
    void checkpoint(Path directory);

    /**
     * Frees the space of rows that only open views still read, at any later time, as a whole, in part or never. Only
     * for rows whose removal is on disk already.
     */
    void reclaim(ColumnFamily family, KeyRange range);

    /** Estimates the bytes that the range takes in files, deleted rows included. */
    long bytesOnDisk(ColumnFamily family, KeyRange range);

    /**
     * Deletes the rows that {@link #reclaim} has left, beside the writing thread. The caller {@linkplain #compact compacts}
     * the range next, because the marker of the deletion would have the store rewrite files at a time of its own choice.
     */
    void discard(ColumnFamily family, KeyRange range);

    /** Rewrites the files of the range without deleted rows. Needs disk space for a copy of the rows that are left. */
    void compact(ColumnFamily family, KeyRange range);

    /** Waits a limited time for open views: with views left open it fails and leaks rather than crashes. */
    @Override
    void close();
}

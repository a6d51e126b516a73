package dev.penstock.replicator.documents;

import java.util.concurrent.TimeUnit;

/** The number of documents for one query, so that they fill a few batches and a change does not wait long for its turn. One thread. */
final class ChunkSize {

    private static final long TARGET_BYTES = 3L * Write.BATCH_BYTES;
    private static final long TARGET_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Fewer make a slow query no faster, because it mostly scans a table without an index. */
    private static final int FEWEST_FOR_TIME = 500;

    private static final int MOST = 5_000;
    private static final int GROWTH = 4;

    private int documents = 100;

    int documents() {
        return documents;
    }

    void took(int read, long bytes, long nanos) {
        long byBytes = TARGET_BYTES * 9 / 10 * read / Math.max(1, bytes);
        long byTime = Math.max(FEWEST_FOR_TIME, TARGET_NANOS * read / Math.max(1, nanos));
        if (read == documents || bytes > TARGET_BYTES) {
            documents = (int) Math.max(1, Math.min(Math.min(byBytes, byTime), Math.min(MOST, documents * GROWTH)));
        }
    }

    /** A query has failed, perhaps by its timeout. */
    void shrink() {
        documents = Math.max(1, documents / GROWTH);
    }
}

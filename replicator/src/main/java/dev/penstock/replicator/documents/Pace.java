package dev.penstock.replicator.documents;

import java.util.concurrent.TimeUnit;

/** Keeps work below a number of documents a second. One thread. */
final class Pace {

    private static final int CHUNKS_PER_SECOND = 5;

    private int rate;
    private long lastNanos;
    private int lastDocuments;

    /** @param perSecond 0 for no limit */
    void limitTo(int perSecond) {
        rate = perSecond;
    }

    int mostAtOnce() {
        return rate == 0 ? Integer.MAX_VALUE : Math.max(1, rate / CHUNKS_PER_SECOND);
    }

    long restNanos(long nowNanos) {
        // A lower limit does not make up for a chunk that was read before it.
        int documents = Math.min(lastDocuments, mostAtOnce());
        return rate == 0 || documents == 0 ? 0 : lastNanos + TimeUnit.SECONDS.toNanos(documents) / rate - nowNanos;
    }

    void took(int documents, long begunNanos) {
        lastDocuments = documents;
        lastNanos = begunNanos;
    }
}

package dev.penstock.broker.engine.sinks;

/** The largest size of a batch. It halves when a batch is too large, and grows again in case the limit has been raised. */
record BatchLimit(long bytes, long maxBytes, long changedMillis) {

    /** It grows slowly, because each time that it passes the destination's limit, a window of batches is refused. */
    private static final long GROWS_AFTER_MILLIS = 60_000;

    static BatchLimit full(long maxBytes) {
        return new BatchLimit(maxBytes, maxBytes, 0);
    }

    BatchLimit refused(long batchBytes, long nowMillis) {
        return new BatchLimit(Math.max(1, Math.min(bytes, batchBytes / 2)), maxBytes, nowMillis);
    }

    BatchLimit accepted(long nowMillis) {
        boolean grows = nowMillis - changedMillis >= GROWS_AFTER_MILLIS;
        return grows ? new BatchLimit(Math.min(maxBytes, 2 * bytes), maxBytes, nowMillis) : this;
    }
}

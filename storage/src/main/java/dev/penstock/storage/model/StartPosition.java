package dev.penstock.storage.model;

/**
 * Start or seek position of a group. Apply resolves {@code Earliest} and {@code Latest}; the proposing leader resolves
 * a time or an LSN, which needs a read of the log.
 */
public sealed interface StartPosition {
    /** Offset of the position in a stream with the offsets [earliest, end). */
    long resolve(long earliest, long end);

    record Earliest() implements StartPosition {
        @Override
        public long resolve(long earliest, long end) {
            return earliest;
        }
    }

    record Latest() implements StartPosition {
        @Override
        public long resolve(long earliest, long end) {
            return end;
        }
    }

    /** Offset that is not resolved yet. */
    long UNRESOLVED = -1;

    /** True for a time or an LSN, whose offset only the log can tell. */
    default boolean needsSearch() {
        return this instanceof AtTime || this instanceof AtLsn;
    }

    /** True if both request the same position, whatever offset it resolved to. */
    default boolean isSameRequest(StartPosition other) {
        return equals(other);
    }

    /**
     * First event committed at that time or later.
     *
     * @param micros microseconds since 1970 UTC
     * @param offset offset of the event, or {@link #UNRESOLVED}
     */
    record AtTime(long micros, long offset) implements StartPosition {
        @Override
        public long resolve(long earliest, long end) {
            return offset;
        }

        @Override
        public boolean isSameRequest(StartPosition other) {
            return other instanceof AtTime time && time.micros == micros;
        }
    }

    /**
     * First event that was committed at that LSN or later, in the newest epoch that had begun there.
     *
     * @param offset offset of the event, or {@link #UNRESOLVED}
     */
    record AtLsn(Lsn lsn, long offset) implements StartPosition {
        @Override
        public long resolve(long earliest, long end) {
            return offset;
        }

        @Override
        public boolean isSameRequest(StartPosition other) {
            return other instanceof AtLsn at && at.lsn.equals(lsn);
        }
    }

    /** Offset between the stream's earliest offset and its end. */
    record AtOffset(long offset) implements StartPosition {
        @Override
        public long resolve(long earliest, long end) {
            return offset;
        }
    }
}

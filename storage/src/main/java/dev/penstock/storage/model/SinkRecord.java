package dev.penstock.storage.model;

/**
 * What the leader records about a sink. The state machine does not interpret it, and a change does not interrupt the sink.
 *
 * @param revision counts its changes, and is 0 while there is no record
 */
public record SinkRecord(long revision, byte[] value) {
    public static final int MAX_BYTES = 4 << 20;

    public enum Kind implements Coded {
        WRITTEN(1),
        TABLES(2),
        VERIFICATIONS(3),
        ARCHIVE(4),
        /** Only from {@link Feature#ARCHIVE_ANSWERS} on. */
        ANSWERS(5);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public boolean exists() {
        return revision > 0;
    }
}

package dev.penstock.storage.model;

import java.util.List;

/**
 * Stored batch: the bytes that the replicator encoded, and the metadata that apply added.
 *
 * @param encoded batch bytes (docs/internals/stored-format.md); callers must not change them
 * @param logIndex Raft index of the append
 * @param stampMillis log time of the append
 * @param wallMillis wall-clock time of the append, for people
 * @param maxCommitMicros largest commit time in the stream up to this batch, microseconds since 1970 UTC
 * @param chain the stream's chained digest including this batch
 * @param duplicates places in the batch, rising, of duplicate messages to queues
 * @param numbering of its stream; for a dead letter that of the stream which its event came from
 * @param tables of that stream
 */
public record StoredBatch(
        int streamId,
        long baseOffset,
        int eventCount,
        byte[] encoded,
        long logIndex,
        long stampMillis,
        long wallMillis,
        long maxCommitMicros,
        long chain,
        List<Integer> duplicates,
        Numbering numbering,
        StreamTables tables) {

    public StoredBatch {
        duplicates = List.copyOf(duplicates);
    }

    /** Makes a batch whose events have no table versions. */
    public StoredBatch(
            int streamId,
            long baseOffset,
            int eventCount,
            byte[] encoded,
            long logIndex,
            long stampMillis,
            long wallMillis,
            long maxCommitMicros,
            long chain,
            List<Integer> duplicates,
            Numbering numbering) {
        this(
                streamId,
                baseOffset,
                eventCount,
                encoded,
                logIndex,
                stampMillis,
                wallMillis,
                maxCommitMicros,
                chain,
                duplicates,
                numbering,
                StreamTables.EMPTY);
    }

    public long endOffset() {
        return baseOffset + eventCount;
    }
}

package dev.penstock.storage.archive;

import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourcePosition;

/**
 * One batch in an index.
 *
 * @param offset the stored offset of its first event
 * @param skeleton its events without their values
 * @param duplicates places in the batch, rising, of duplicate messages to queues
 * @param shapes the lengths and breaks of its lines
 */
public record IndexEntry(long offset, EventBatch skeleton, long[] duplicates, byte[] shapes) {

    /** The kinds of the records of an index. */
    static final int VERSION = 1;

    static final int BATCH = 2;

    public long endOffset() {
        return offset + skeleton.size();
    }

    /** Returns the position of the event before this one. */
    SourcePosition before(int i) {
        return i == 0 ? skeleton.header().previous() : skeleton.columns().position(i - 1);
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.BatchMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * Selects batches above the retention, in apply and beforehand on the leader. The age of a batch counts from the log
 * time of its append. Log time stands still while the cluster does, so events stay longer, never shorter.
 */
final class TrimRule {

    private TrimRule() {}

    /**
     * Offsets from which groups keep the stream.
     *
     * @param held lowest offset that a retention pin keeps, within the stream's limit
     * @param exhausted lowest exhausted message that is not stored as a dead letter yet: kept whatever the limits
     */
    record Kept(long held, long exhausted) {}

    /**
     * Oldest batches above the stream's retention; at most {@code max}.
     *
     * @param kept offsets that stay
     */
    static List<BatchMetadata> due(KeyReader reader, StreamState stream, Kept kept, long clockMillis, int max) {
        List<BatchMetadata> due = new ArrayList<>();
        Retention retention = stream.retention();
        if (retention.isUnlimited() || max <= 0) {
            return due;
        }
        long bytes = stream.bytes();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, BatchMetadata.range(stream.id(), stream.earliest()))) {
            for (; cursor.isValid() && due.size() < max; cursor.next()) {
                BatchMetadata batch = BatchMetadata.at(cursor);
                boolean isHeld = batch.endOffset() > kept.held && bytes <= retention.holdLimitBytes();
                boolean isNeeded = batch.endOffset() > kept.exhausted;
                if (isHeld || isNeeded || !retention.isOver(batch.stampMillis(), clockMillis, bytes)) {
                    break;
                }
                due.add(batch);
                bytes -= batch.batchBytes();
            }
        }
        return due;
    }

    /** Oldest batches that lie wholly below the offset; at most {@code max}. */
    static List<BatchMetadata> below(KeyReader reader, StreamState stream, long offset, int max) {
        List<BatchMetadata> batches = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, BatchMetadata.range(stream.id(), stream.earliest()))) {
            for (; cursor.isValid() && batches.size() < max; cursor.next()) {
                BatchMetadata batch = BatchMetadata.at(cursor);
                if (batch.endOffset() > offset) {
                    break;
                }
                batches.add(batch);
            }
        }
        return batches;
    }
}

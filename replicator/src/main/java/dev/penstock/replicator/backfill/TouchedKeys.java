package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.model.ChangeEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a table that the stream has changed since shortly before a chunk of it was read. A row of the chunk is older than a change whose
 * transaction the snapshot does not see. It is then sent with the stream's values, because a reader's filter may pass over that change. One thread.
 */
final class TouchedKeys {

    /**
     * The first rows of the chunk, up to one that must be read again.
     *
     * @param latest the newest state of those of them that still exist
     */
    record Evaluated(int count, List<ChangeEvent> latest) {}

    /**
     * @param xid the last transaction, which could not change the row before the previous one was visible
     * @param values null if the row is gone, or if its values are not known
     */
    private record Touch(int xid, boolean isGone, @Nullable Values values) {
        int bytes() {
            return values == null ? 0 : values.row.bytes().length;
        }
    }

    /** A row as the stream has it. It can lack large values that are unchanged. */
    private record Values(TableRenderer table, Tuple row) {
        boolean hasColumnsOf(Relation other) {
            return other.columns().equals(table.relation().columns());
        }

        /** Returns the row of the chunk with these values, or null if they do not fit together. */
        @Nullable
        ChangeEvent completed(Relation relation, Tuple read) {
            try {
                return hasColumnsOf(relation) ? table.read(row.over(read)) : null;
            } catch (EventTooLargeException | MalformedMessageException e) {
                return null; // reading it again gives a refusal with the reason
            }
        }
    }

    /** The limit of the keys, and that of the values, because one transaction can change every row of a table. */
    private static final int MAX_BYTES = 16 << 20;

    /** Size of an entry without its key. */
    private static final int ENTRY_BYTES = 200;

    /** The newest states may be larger than the rows that were read. */
    private static final int MAX_CHUNK_BYTES = ReadRows.MAX_BYTES + (32 << 10);

    /** Changes by key, as their events have it. */
    private final Map<ByteBuffer, Touch> touches = new HashMap<>();

    private long keyBytes;
    private long valueBytes;
    private @Nullable Integer truncatedBy;

    /**
     * @param keyBefore previous key of a key change, else absent
     * @param row as an insert or an update has sent it, or null for a delete
     */
    void changed(ChangeEvent event, byte[] keyBefore, TableRenderer table, @Nullable Tuple row) {
        byte[] key = event.key();
        if (key.length == 0 || isTooMuch()) {
            return;
        }
        boolean isMoved = keyBefore.length > 0;
        Touch before = touches.get(ByteBuffer.wrap(isMoved ? keyBefore : key));
        if (isMoved) {
            put(keyBefore, new Touch(event.xid(), true, null));
        }
        put(key, new Touch(event.xid(), row == null, row == null ? null : values(before, isMoved, table, row)));
        if (isTooMuch()) {
            touches.clear();
        }
    }

    /** The row of the chunk can supply large values only if it has had its key all the time. */
    private static @Nullable Values values(@Nullable Touch before, boolean isMoved, TableRenderer table, Tuple row) {
        Values earlier = before == null ? null : before.values;
        Tuple merged = row;
        boolean continuesChunk = before == null;
        if (earlier != null && earlier.hasColumnsOf(table.relation())) {
            merged = row.over(earlier.row);
            continuesChunk = true;
        }
        boolean isWhole = IntStream.range(0, merged.size()).noneMatch(merged::isUnchanged);
        return isWhole || (continuesChunk && !isMoved) ? new Values(table, merged) : null;
    }

    private void put(byte[] key, Touch touch) {
        Touch former = touches.get(ByteBuffer.wrap(key));
        keyBytes += former == null ? key.length + ENTRY_BYTES : 0;
        valueBytes -= former == null ? 0 : former.bytes();
        Touch kept =
                isExact(key) && valueBytes + touch.bytes() <= MAX_BYTES ? touch : new Touch(touch.xid, false, null);
        valueBytes += kept.bytes();
        touches.put(ByteBuffer.wrap(key), kept);
    }

    private boolean isTooMuch() {
        return keyBytes > MAX_BYTES;
    }

    /** False for keys with replaced bytes that are no UTF-8: other rows may have the same key. */
    private static boolean isExact(byte[] key) {
        for (int i = 0; i + 2 < key.length; i++) {
            if (key[i] == (byte) 0xef && key[i + 1] == (byte) 0xbf && key[i + 2] == (byte) 0xbd) {
                return false;
            }
        }
        return true;
    }

    void truncated(int xid) {
        truncatedBy = xid;
    }

    /** Returns nothing if all rows have to be read again. */
    Optional<Evaluated> evaluate(ReadRows rows) {
        Snapshot snapshot = rows.of().snapshot();
        if (rows.events().isEmpty() || (truncatedBy != null && !snapshot.sees(truncatedBy))) {
            return Optional.of(new Evaluated(rows.events().size(), List.of()));
        }
        List<ChangeEvent> latest = new ArrayList<>();
        long bytes = 0;
        int count = 0;
        for (; count < rows.events().size() && !isTooMuch(); count++) {
            ChangeEvent row = rows.events().get(count);
            Touch touch = touches.get(ByteBuffer.wrap(row.key()));
            if (touch != null && !snapshot.sees(touch.xid)) {
                if (touch.isGone) {
                    continue;
                }
                row = touch.values == null
                        ? null
                        : touch.values.completed(
                                rows.of().relation(), rows.of().tuples().get(count));
            }
            if (row == null || (bytes > 0 && bytes + row.renderedBytes() > MAX_CHUNK_BYTES)) {
                break;
            }
            bytes += row.renderedBytes();
            latest.add(row);
        }
        return count == 0 ? Optional.empty() : Optional.of(new Evaluated(count, latest));
    }
}

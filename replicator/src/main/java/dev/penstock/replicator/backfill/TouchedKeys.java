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
import org.jspecify.annotations.Nullable;

/**
 * Rows of a table that the stream changed since shortly before a chunk of it was read, and the transactions that did. A
 * row of the chunk is older than a change whose transaction the snapshot does not see. One thread.
 */
final class TouchedKeys {

    /**
     * First rows of the chunk, up to one whose latest state is unknown and which must be read again. Empty if more
     * changed than is recorded here.
     *
     * @param latest latest state of these rows, without those that the stream has as a whole
     */
    record Evaluated(int count, List<ChangeEvent> latest) {}

    /**
     * @param xid last transaction: it could not begin before the previous one was visible
     * @param whole true if the stream alone has all values of the row
     * @param part values from the stream, if the row of the chunk has the rest; else null
     */
    private record Touch(int xid, boolean whole, @Nullable Part part) {}

    private record Part(TableRenderer table, Tuple row) {

        /** Row of the chunk with the stream's values; null if they do not fit together. */
        @Nullable
        ChangeEvent completed(Relation relation, Tuple read) {
            if (!relation.columns().equals(table.relation().columns())) {
                return null;
            }
            try {
                return table.read(row.over(read));
            } catch (EventTooLargeException | MalformedMessageException e) {
                return null; // reading it again gives a refusal with the reason
            }
        }
    }

    /** Limit of the recorded keys: one transaction can change every row of a table. */
    private static final int MAX_BYTES = 16 << 20;

    /** Size of an entry without its key. */
    private static final int ENTRY_BYTES = 200;

    private final String schema;
    private final String table;
    /** Changes by key, as their events have it. */
    private final Map<ByteBuffer, Touch> touches = new HashMap<>();

    private int bytes;
    private @Nullable Integer truncatedBy;

    TouchedKeys(String schema, String table) {
        this.schema = schema;
        this.table = table;
    }

    boolean isOf(String ofSchema, String ofTable) {
        return table.equals(ofTable) && schema.equals(ofSchema);
    }

    /**
     * @param keyBefore previous key of a key change, else absent
     * @param updated row as an update sent it, else null
     */
    void changed(ChangeEvent event, byte[] keyBefore, TableRenderer table, @Nullable Tuple updated) {
        byte[] key = event.key();
        if (key.length == 0 || isTooMuch()) {
            return;
        }
        // The stream has a large unchanged value only if an earlier event had it.
        boolean moved = keyBefore.length > 0;
        Touch before = touches.get(ByteBuffer.wrap(moved ? keyBefore : key));
        boolean whole = event.unchanged().length == 0 || (before != null && before.whole());
        Part part = null;
        if (!whole && !moved && updated != null && isExact(key)) {
            part = part(before, table, updated);
        }
        if (moved) {
            put(keyBefore, new Touch(event.xid(), isExact(keyBefore), null));
        }
        put(key, new Touch(event.xid(), whole && isExact(key), part));
        if (isTooMuch()) {
            touches.clear();
        }
    }

    private @Nullable Part part(@Nullable Touch before, TableRenderer table, Tuple updated) {
        bytes += updated.bytes().length;
        if (before == null) {
            return new Part(table, updated);
        }
        Part earlier = before.part();
        // Without an earlier change, the row of the chunk with this key may be another one.
        return earlier == null ? null : new Part(table, updated.over(earlier.row()));
    }

    private void put(byte[] key, Touch touch) {
        if (touches.put(ByteBuffer.wrap(key), touch) == null) {
            bytes += key.length + ENTRY_BYTES;
        }
    }

    private boolean isTooMuch() {
        return bytes > MAX_BYTES;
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

    Evaluated evaluate(ReadRows rows) {
        Snapshot snapshot = rows.of().snapshot();
        if (truncatedBy != null && !snapshot.sees(truncatedBy)) {
            return new Evaluated(rows.events().size(), List.of());
        }
        if (isTooMuch()) {
            return new Evaluated(0, List.of());
        }
        List<ChangeEvent> latest = new ArrayList<>();
        int count = 0;
        for (ChangeEvent row : rows.events()) {
            Touch touch = touches.get(ByteBuffer.wrap(row.key()));
            if (touch == null || snapshot.sees(touch.xid())) {
                latest.add(row);
            } else if (!touch.whole()) {
                Part part = touch.part();
                Tuple read = rows.of().tuples().get(count);
                ChangeEvent now = part == null ? null : part.completed(rows.of().relation(), read);
                if (now == null) {
                    break;
                }
                latest.add(now);
            }
            count++;
        }
        return new Evaluated(count, latest);
    }
}

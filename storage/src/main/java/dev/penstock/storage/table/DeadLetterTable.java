package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.DeadLetter.Place;
import dev.penstock.storage.model.KeyOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Dead letters without their payloads. Key {@code 14 | group id 4B | place 1B | dead letter 8B}: kept ones are
 * together, apart from those of redriven messages. No generation: a seek keeps dead letters.
 */
public final class DeadLetterTable {

    /** Dead letter with its stored value, which the next change passes on as known. */
    public record Stored(DeadLetter deadLetter, byte[] value) {}

    private static final int DEAD_LETTER_AT = 6;

    private DeadLetterTable() {}

    public static byte[] key(int groupId, Place place, long deadLetter) {
        byte[] key = new byte[14];
        key[0] = RowKey.DEAD_LETTER;
        RowKey.putInt(key, 1, groupId);
        key[5] = (byte) place.code();
        RowKey.putLong(key, DEAD_LETTER_AT, deadLetter);
        return key;
    }

    public static KeyRange range(int groupId, Place place, long fromDeadLetter) {
        byte[] from = key(groupId, place, Math.max(0, fromDeadLetter));
        return KeyRange.within(Arrays.copyOf(from, DEAD_LETTER_AT), from);
    }

    /** Row under a cursor over {@link #range}. */
    public static Stored at(Cursor cursor) {
        byte[] value = cursor.value();
        return new Stored(decode(RowKey.longAt(cursor.key(), DEAD_LETTER_AT), value), value);
    }

    public static @Nullable Stored get(KeyReader reader, int groupId, Place place, long deadLetter) {
        byte[] value = deadLetter < 0 ? null : reader.get(ColumnFamily.STATE, key(groupId, place, deadLetter));
        return value == null ? null : new Stored(decode(deadLetter, value), value);
    }

    public static void insert(Transaction tx, int groupId, Place place, DeadLetter deadLetter) {
        tx.insertKnownAbsent(ColumnFamily.STATE, key(groupId, place, deadLetter.number()), encode(deadLetter));
    }

    public static void delete(Transaction tx, int groupId, Place place, Stored prior) {
        tx.deleteKnown(
                ColumnFamily.STATE, key(groupId, place, prior.deadLetter().number()), prior.value());
    }

    public static byte[] encode(DeadLetter deadLetter) {
        ByteWriter out = RowValue.write(96)
                .varint(deadLetter.streamId())
                .varint(deadLetter.origin())
                .varint(deadLetter.offset())
                .varint(deadLetter.deliveries())
                .zigzag(deadLetter.firstDeliveredWallMillis())
                .zigzag(deadLetter.lastDeliveredWallMillis())
                .zigzag(deadLetter.deadLetteredWallMillis())
                .text(deadLetter.reason());
        KeyOrder order = deadLetter.order();
        out.i64(order.key()).i64(order.oldKey()).i64(order.subject());
        if (order.thirdKey() != 0) {
            out.i64(order.thirdKey());
        }
        return (deadLetter.replayed() ? out.flag(true) : out).toBytes();
    }

    private static DeadLetter decode(long deadLetter, byte[] value) {
        ByteReader in = RowValue.read("dead letter row", value);
        int streamId = in.bounded("a stream id", Integer.MAX_VALUE);
        int origin = in.bounded("a group id", Integer.MAX_VALUE);
        long offset = in.varint();
        int deliveries = in.bounded("a delivery count", Integer.MAX_VALUE);
        long firstDelivered = in.zigzag();
        long lastDelivered = in.zigzag();
        long deadLettered = in.zigzag();
        String reason = in.text();
        KeyOrder order = new KeyOrder(in.i64(), in.i64(), in.i64(), in.remaining() > 1 ? in.i64() : 0);
        boolean replayed = in.remaining() > 0 && in.flag("mark of a replay");
        in.finish();
        return new DeadLetter(
                deadLetter,
                streamId,
                origin,
                offset,
                deliveries,
                firstDelivered,
                lastDelivered,
                deadLettered,
                reason,
                order,
                replayed);
    }
}

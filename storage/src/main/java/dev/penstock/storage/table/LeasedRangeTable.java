package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeasedRange;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leased ranges. Key {@code 26 | group id 4B | generation 8B | first offset of the block 8B}: blocks are aligned, so one
 * read finds the range of an offset. A message is either here or in {@link UnsettledTable}.
 */
public final class LeasedRangeTable {

    /**
     * @param ranges by rising offset; each ends before the next begins
     * @param value as it is stored; null if there is no range, and so no row
     */
    public record Block(int groupId, long generation, long base, List<LeasedRange> ranges, byte @Nullable [] value) {

        public static Block empty(int groupId, long generation, long base) {
            return new Block(groupId, generation, base, List.of(), null);
        }

        public @Nullable LeasedRange rangeOf(long offset) {
            for (LeasedRange range : ranges) {
                if (range.contains(offset)) {
                    return range;
                }
            }
            return null;
        }

        public @Nullable UnsettledMessage message(long offset) {
            LeasedRange range = rangeOf(offset);
            return range == null ? null : range.message(offset);
        }
    }

    /** The version of the rows of ordered groups, in which each range ends with the keys of its messages. */
    private static final int WITH_ORDERS = 2;

    private static final int HAS_OLD_KEY = 1;
    private static final int HAS_SUBJECT = 2;
    private static final int HAS_THIRD_KEY = 4;

    private LeasedRangeTable() {}

    private static byte[] key(int groupId, long generation, long base) {
        return RowKey.of(RowKey.LEASED_RANGES, groupId, generation, base);
    }

    /** The block in which the offset lies. */
    public static Block get(KeyReader reader, int groupId, long generation, long offset) {
        long base = LeasedRange.baseOf(offset);
        byte[] value = reader.get(ColumnFamily.STATE, key(groupId, generation, base));
        return value == null ? Block.empty(groupId, generation, base) : decode(groupId, generation, base, value);
    }

    /** Key range of the generation from the block of the offset on. */
    public static KeyRange range(int groupId, long generation, long fromOffset) {
        return KeyRange.within(
                RowKey.of(RowKey.LEASED_RANGES, groupId, generation),
                key(groupId, generation, LeasedRange.baseOf(Math.max(0, fromOffset))));
    }

    /** Row under a cursor over {@link #range}. */
    public static Block at(Cursor cursor) {
        byte[] key = cursor.key();
        return decode(RowKey.intAt(key, 1), RowKey.longAt(key, 5), RowKey.longAt(key, 13), cursor.value());
    }

    /** Returns the messages in the generation's ranges from the block of the offset on, by rising offset. */
    public static List<UnsettledMessage> messages(KeyReader reader, int groupId, long generation, long fromOffset) {
        List<UnsettledMessage> messages = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, range(groupId, generation, fromOffset))) {
            for (; cursor.isValid(); cursor.next()) {
                at(cursor).ranges().forEach(range -> messages.addAll(range.messages()));
            }
        }
        return messages;
    }

    /** Replaces the ranges of a block that was just read. */
    public static void put(Transaction tx, Block prior, List<LeasedRange> ranges) {
        byte[] key = key(prior.groupId, prior.generation, prior.base);
        byte[] stored = prior.value;
        if (stored == null) {
            tx.insertKnownAbsent(ColumnFamily.STATE, key, encode(ranges));
        } else if (ranges.isEmpty()) {
            tx.deleteKnown(ColumnFamily.STATE, key, stored);
        } else {
            tx.updateKnown(ColumnFamily.STATE, key, stored, encode(ranges));
        }
    }

    private static byte[] encode(List<LeasedRange> ranges) {
        boolean ordered = !ranges.get(0).orders().isEmpty();
        ByteWriter out = new ByteWriter(48 * ranges.size() + (ordered ? 9 * LeasedRange.BLOCK_SIZE : 0))
                .u8(ordered ? WITH_ORDERS : RowValue.VERSION)
                .varint(ranges.size());
        for (LeasedRange range : ranges) {
            out.i64(range.granted())
                    .i64(range.leased())
                    .varint(range.leaseIndex())
                    .varint(range.firstOrdinal())
                    .varint(range.dueMillis())
                    .zigzag(range.deliveredWallMillis());
            write(out, range.orders());
        }
        return out.toBytes();
    }

    /** Most messages have one key, and the subject of the message before them. */
    private static void write(ByteWriter out, List<KeyOrder> orders) {
        long subject = 0;
        for (KeyOrder order : orders) {
            out.u8((order.oldKey() != 0 ? HAS_OLD_KEY : 0)
                            | (order.subject() != subject ? HAS_SUBJECT : 0)
                            | (order.thirdKey() != 0 ? HAS_THIRD_KEY : 0))
                    .i64(order.key());
            if (order.oldKey() != 0) {
                out.i64(order.oldKey());
            }
            if (order.subject() != subject) {
                subject = order.subject();
                out.i64(subject);
            }
            if (order.thirdKey() != 0) {
                out.i64(order.thirdKey());
            }
        }
    }

    private static List<KeyOrder> readOrders(ByteReader in, int count) {
        List<KeyOrder> orders = new ArrayList<>(count);
        long subject = 0;
        for (int i = 0; i < count; i++) {
            int flags = in.bounded("the flags of a key", HAS_OLD_KEY | HAS_SUBJECT | HAS_THIRD_KEY);
            long key = in.i64();
            long oldKey = (flags & HAS_OLD_KEY) != 0 ? in.i64() : 0;
            subject = (flags & HAS_SUBJECT) != 0 ? in.i64() : subject;
            orders.add(new KeyOrder(key, oldKey, subject, (flags & HAS_THIRD_KEY) != 0 ? in.i64() : 0));
        }
        return orders;
    }

    private static Block decode(int groupId, long generation, long base, byte[] value) {
        String what = "row of leased ranges";
        boolean ordered = value.length > 0 && value[0] == WITH_ORDERS;
        ByteReader in = ordered ? new ByteReader(what, value, 1, value.length) : RowValue.read(what, value);
        int count = in.bounded("a number of ranges", LeasedRange.BLOCK_SIZE);
        List<LeasedRange> ranges = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            long granted = in.i64();
            long leased = in.i64();
            ranges.add(new LeasedRange(
                    base,
                    granted,
                    leased,
                    in.varint(),
                    in.bounded("a lease ordinal", Integer.MAX_VALUE),
                    in.varint(),
                    in.zigzag(),
                    ordered ? readOrders(in, Long.bitCount(leased)) : List.of()));
        }
        in.finish();
        return new Block(groupId, generation, base, ranges, value);
    }
}

package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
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
        ByteWriter out = RowValue.write(48 * ranges.size()).varint(ranges.size());
        for (LeasedRange range : ranges) {
            out.i64(range.granted())
                    .i64(range.leased())
                    .varint(range.leaseIndex())
                    .varint(range.firstOrdinal())
                    .varint(range.dueMillis())
                    .zigzag(range.deliveredWallMillis());
        }
        return out.toBytes();
    }

    private static Block decode(int groupId, long generation, long base, byte[] value) {
        ByteReader in = RowValue.read("row of leased ranges", value);
        int count = in.bounded("a number of ranges", LeasedRange.BLOCK_SIZE);
        List<LeasedRange> ranges = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ranges.add(new LeasedRange(
                    base,
                    in.i64(),
                    in.i64(),
                    in.varint(),
                    in.bounded("a lease ordinal", Integer.MAX_VALUE),
                    in.varint(),
                    in.zigzag()));
        }
        in.finish();
        return new Block(groupId, generation, base, ranges, value);
    }
}

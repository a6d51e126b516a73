package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Recent messages and receives, by a digest of 16 bytes, to detect duplicates. Key {@code 18 | digest 16B}; the value
 * is the time of its expiry, and some numbers. An index by expiry has the key {@code 19 | time 8B | digest 16B}, no
 * value.
 */
public final class RecentTable {

    /**
     * @param untilMillis log time of the expiry: the same digest is no duplicate from then on
     * @param kept stored numbers, which are not negative
     */
    public record Recent(long high, long low, long untilMillis, long... kept) {}

    private RecentTable() {}

    static byte[] key(long high, long low) {
        byte[] key = new byte[17];
        key[0] = RowKey.RECENT;
        RowKey.putLong(key, 1, high);
        RowKey.putLong(key, 9, low);
        return key;
    }

    static byte[] timeKey(Recent recent) {
        byte[] key = new byte[25];
        key[0] = RowKey.RECENT_TIME;
        RowKey.putLong(key, 1, recent.untilMillis);
        RowKey.putLong(key, 9, recent.high);
        RowKey.putLong(key, 17, recent.low);
        return key;
    }

    private static byte[] encode(Recent recent) {
        ByteWriter out = RowValue.write(20).i64(recent.untilMillis);
        for (long number : recent.kept) {
            out.varint(number);
        }
        return out.toBytes();
    }

    public static @Nullable Recent get(KeyReader reader, long high, long low) {
        byte[] value = reader.get(ColumnFamily.STATE, key(high, low));
        if (value == null) {
            return null;
        }
        ByteReader in = RowValue.read("row of a recent fact", value);
        long untilMillis = in.i64();
        long[] kept = new long[in.remaining()];
        int count = 0;
        while (in.remaining() > 0) {
            kept[count++] = in.nonNegative("a number that is kept");
        }
        return new Recent(high, low, untilMillis, Arrays.copyOf(kept, count));
    }

    /** @param before stored row of the same digest, just read */
    public static void put(Transaction tx, @Nullable Recent before, Recent recent) {
        if (before == null) {
            tx.insertKnownAbsent(ColumnFamily.STATE, key(recent.high, recent.low), encode(recent));
        } else {
            tx.update(ColumnFamily.STATE, key(recent.high, recent.low), encode(recent));
            tx.deleteKnown(ColumnFamily.STATE, timeKey(before), RowKey.NOTHING);
        }
        tx.insertKnownAbsent(ColumnFamily.STATE, timeKey(recent), RowKey.NOTHING);
    }

    public static void delete(Transaction tx, Recent recent) {
        tx.deleteExisting(ColumnFamily.STATE, key(recent.high, recent.low));
        tx.deleteKnown(ColumnFamily.STATE, timeKey(recent), RowKey.NOTHING);
    }

    /**
     * Rows with the earliest expiry, without their numbers.
     *
     * @param fromMillis lower bound of the expiry
     * @param max limit
     */
    public static List<Recent> oldest(KeyReader reader, long fromMillis, int max) {
        byte[] from = new byte[9];
        from[0] = RowKey.RECENT_TIME;
        RowKey.putLong(from, 1, fromMillis);
        List<Recent> oldest = new ArrayList<>();
        KeyRange range = KeyRange.within(RowKey.of(RowKey.RECENT_TIME), from);
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, range)) {
            for (; cursor.isValid() && oldest.size() < max; cursor.next()) {
                byte[] key = cursor.key();
                oldest.add(new Recent(RowKey.longAt(key, 9), RowKey.longAt(key, 17), RowKey.longAt(key, 1)));
            }
        }
        return oldest;
    }
}

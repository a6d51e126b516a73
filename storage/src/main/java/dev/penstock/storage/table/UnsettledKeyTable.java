package dev.penstock.storage.table;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.UnsettledMessage;

/**
 * Unsettled messages of ordered groups, by key. Key {@code 0b | group id 4B | generation 8B | key hash 8B | offset 8B};
 * a message has a row for each of its keys, a barrier one under the hash of its subject.
 */
public final class UnsettledKeyTable {

    private static final int HASH_AT = 13;
    private static final int OFFSET_AT = 21;

    private UnsettledKeyTable() {}

    static byte[] key(int groupId, long generation, long keyHash, long offset) {
        byte[] key = new byte[29];
        System.arraycopy(RowKey.of(RowKey.UNSETTLED_KEY, groupId, generation), 0, key, 0, HASH_AT);
        RowKey.putLong(key, HASH_AT, keyHash);
        RowKey.putLong(key, OFFSET_AT, Math.max(0, offset));
        return key;
    }

    /** Key range of the generation. */
    public static KeyRange range(int groupId, long generation) {
        return KeyRange.prefix(RowKey.of(RowKey.UNSETTLED_KEY, groupId, generation));
    }

    /** Key range of the key's messages in [from, to). */
    public static KeyRange range(int groupId, long generation, long keyHash, long from, long to) {
        return new KeyRange(key(groupId, generation, keyHash, from), key(groupId, generation, keyHash, to));
    }

    /** Returns the highest offset of the key's messages in [from, to), or -1. */
    public static long last(KeyReader reader, int groupId, long generation, long keyHash, long from, long to) {
        KeyReader.Row row = to <= from
                ? null
                : reader.floor(
                        ColumnFamily.STATE,
                        key(groupId, generation, keyHash, to - 1),
                        key(groupId, generation, keyHash, from));
        return row == null ? -1 : RowKey.longAt(row.key(), OFFSET_AT);
    }

    public static long keyHashAt(Cursor cursor) {
        return RowKey.longAt(cursor.key(), HASH_AT);
    }

    public static long offsetAt(Cursor cursor) {
        return RowKey.longAt(cursor.key(), OFFSET_AT);
    }

    public static void insert(Transaction tx, int groupId, long generation, UnsettledMessage message) {
        for (long hash : message.order().keys()) {
            tx.insertKnownAbsent(ColumnFamily.STATE, key(groupId, generation, hash, message.offset()), RowKey.NOTHING);
        }
    }

    public static void delete(Transaction tx, int groupId, long generation, UnsettledMessage message) {
        for (long hash : message.order().keys()) {
            tx.deleteKnown(ColumnFamily.STATE, key(groupId, generation, hash, message.offset()), RowKey.NOTHING);
        }
    }
}

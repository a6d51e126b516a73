package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import org.jspecify.annotations.Nullable;

/**
 * Ended generations whose rows are still stored. Key {@code 0a | group id 4B | generation 8B}; the value is the lowest
 * offset not yet swept. {@link #DEAD_LETTERS} in place of a generation stands for the dead letters of a deleted group.
 */
public final class SweepTable {

    public record EndedGeneration(int groupId, long generation, long fromOffset, byte[] value) {}

    /** No generation: no entry of the machine has Raft index 0. */
    public static final long DEAD_LETTERS = 0;

    /** No group has this id. With it, the generation is a set of links of documents, and the offset is a page of that set. */
    public static final int LINKS = 0;

    private SweepTable() {}

    private static byte[] key(int groupId, long generation) {
        return RowKey.of(RowKey.SWEEP, groupId, generation);
    }

    private static byte[] encode(long fromOffset) {
        return RowValue.write(9).varint(fromOffset).toBytes();
    }

    public static @Nullable EndedGeneration first(KeyReader reader) {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.SWEEP)))) {
            if (!cursor.isValid()) {
                return null;
            }
            ByteReader in = RowValue.read("sweep row", cursor.value());
            long fromOffset = in.varint();
            in.finish();
            return new EndedGeneration(
                    RowKey.intAt(cursor.key(), 1), RowKey.longAt(cursor.key(), 5), fromOffset, cursor.value());
        }
    }

    public static void insert(Transaction tx, int groupId, long generation, long fromOffset) {
        tx.insert(ColumnFamily.STATE, key(groupId, generation), encode(fromOffset));
    }

    public static void advance(Transaction tx, EndedGeneration ended, long fromOffset) {
        tx.updateKnown(ColumnFamily.STATE, key(ended.groupId, ended.generation), ended.value, encode(fromOffset));
    }

    public static void delete(Transaction tx, EndedGeneration ended) {
        tx.deleteKnown(ColumnFamily.STATE, key(ended.groupId, ended.generation), ended.value);
    }

    /** @param linkSet 0 for none */
    public static void endLinks(Transaction tx, long linkSet) {
        if (linkSet != 0) {
            tx.upsert(ColumnFamily.STATE, key(LINKS, linkSet), encode(0));
        }
    }
}

package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The receives whose response may not have reached their client. Key {@code 36 | attempt 16B}. */
public final class AttemptTable {

    /**
     * @param deadlineMillis log time at which its leases end
     * @param untilMillis log time from which it cannot be repeated
     */
    public record OpenAttempt(
            ReceiveAttempt id,
            int groupId,
            long generation,
            long leaseIndex,
            int firstOrdinal,
            long deadlineMillis,
            long untilMillis,
            long[] offsets) {

        public LeaseRef lease(int place) {
            return new LeaseRef(offsets[place], leaseIndex, firstOrdinal + place);
        }
    }

    private AttemptTable() {}

    public static @Nullable OpenAttempt get(KeyReader reader, ReceiveAttempt id) {
        byte[] value = reader.get(ColumnFamily.STATE, key(id));
        return value == null ? null : decode(id, value);
    }

    public static void forEach(KeyReader reader, Consumer<OpenAttempt> action) {
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.ATTEMPT)))) {
            for (; cursor.isValid(); cursor.next()) {
                byte[] key = cursor.key();
                action.accept(decode(new ReceiveAttempt(RowKey.longAt(key, 1), RowKey.longAt(key, 9)), cursor.value()));
            }
        }
    }

    /** No row of this id may exist. */
    public static void insert(Transaction tx, OpenAttempt attempt) {
        tx.insertKnownAbsent(ColumnFamily.STATE, key(attempt.id), encode(attempt));
    }

    /** @param stored as it is in the table */
    public static void delete(Transaction tx, OpenAttempt stored) {
        tx.deleteKnown(ColumnFamily.STATE, key(stored.id), encode(stored));
    }

    private static byte[] encode(OpenAttempt attempt) {
        return RowValue.write(48 + attempt.offsets.length)
                .varint(attempt.groupId)
                .varint(attempt.generation)
                .varint(attempt.leaseIndex)
                .varint(attempt.firstOrdinal)
                .varint(attempt.deadlineMillis)
                .varint(attempt.untilMillis)
                .rising(attempt.offsets, 0)
                .toBytes();
    }

    private static OpenAttempt decode(ReceiveAttempt id, byte[] value) {
        ByteReader in = RowValue.read("row of a receive attempt", value);
        OpenAttempt attempt = new OpenAttempt(
                id,
                in.bounded("the id of a group", Integer.MAX_VALUE),
                in.varint(),
                in.varint(),
                in.bounded("an ordinal", Integer.MAX_VALUE),
                in.varint(),
                in.varint(),
                in.rising(0));
        in.finish();
        return attempt;
    }

    private static byte[] key(ReceiveAttempt id) {
        byte[] key = new byte[17];
        key[0] = RowKey.ATTEMPT;
        RowKey.putLong(key, 1, id.high());
        RowKey.putLong(key, 9, id.low());
        return key;
    }
}

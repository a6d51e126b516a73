package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.DeadLetter;
import java.util.Optional;

/**
 * The last error of each message that has one. Key {@code 21 | group id 4B | generation 8B | offset 8B} for a message of the log,
 * and {@code 22 | stream id 4B | dead letter 8B} for a dead letter, which keeps its error when it is redriven or moved to another
 * group. The text is not in the row of the message, because every grant writes that row.
 */
public final class ErrorTable {

    /** @param reason of the dead letter that a rejected message is about to become */
    public record Row(String error, Optional<String> reason) {}

    private ErrorTable() {}

    public static byte[] key(int groupId, long generation, long offset) {
        return RowKey.of(RowKey.MESSAGE_ERROR, groupId, generation, offset);
    }

    public static byte[] key(DeadLetter deadLetter) {
        return RowKey.of(RowKey.DEAD_LETTER_ERROR, deadLetter.streamId(), deadLetter.number());
    }

    public static Optional<String> get(KeyReader reader, byte[] key) {
        return row(reader, key).map(Row::error);
    }

    public static Optional<Row> row(KeyReader reader, byte[] key) {
        byte[] value = reader.get(ColumnFamily.STATE, key);
        if (value == null) {
            return Optional.empty();
        }
        ByteReader in = RowValue.read("error row", value);
        Row row = new Row(in.text(), in.remaining() > 0 ? Optional.of(in.text()) : Optional.empty());
        in.finish();
        return Optional.of(row);
    }

    public static void put(Transaction tx, byte[] key, String error) {
        tx.upsert(
                ColumnFamily.STATE,
                key,
                RowValue.write(error.length() + 4).text(error).toBytes());
    }

    public static void put(Transaction tx, byte[] key, String error, String reason) {
        tx.upsert(
                ColumnFamily.STATE,
                key,
                RowValue.write(error.length() + 24).text(error).text(reason).toBytes());
    }

    /** Does nothing if there is no such row. */
    public static void delete(Transaction tx, byte[] key) {
        byte[] value = tx.get(ColumnFamily.STATE, key);
        if (value != null) {
            tx.deleteKnown(ColumnFamily.STATE, key, value);
        }
    }
}

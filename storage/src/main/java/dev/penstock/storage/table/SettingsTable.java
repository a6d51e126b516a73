package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;

/**
 * Further settings as {@link TaggedFields}. Key {@code 23 | group id 4B} for a group, {@code 24 | name in UTF-8} for an
 * added source. There is a row only if there is a field. They are separate from the group's row, because every grant
 * and acknowledgement writes that row, and settings may be long.
 */
public final class SettingsTable {

    private SettingsTable() {}

    public static byte[] ofGroup(int groupId) {
        return RowKey.of(RowKey.GROUP_SETTINGS, groupId);
    }

    static byte[] ofSource(String name) {
        return RowKey.ofName(RowKey.SOURCE_SETTINGS, name);
    }

    static TaggedFields get(KeyReader reader, byte[] key) {
        byte[] value = reader.get(ColumnFamily.STATE, key);
        return value == null ? TaggedFields.NONE : decode(value);
    }

    /** Returns the ids of the groups that have a field with this tag. */
    public static List<Integer> groupsWith(KeyReader reader, int tag) {
        List<Integer> ids = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.GROUP_SETTINGS)))) {
            for (; cursor.isValid(); cursor.next()) {
                if (decode(cursor.value()).has(tag)) {
                    ids.add(RowKey.intAt(cursor.key(), 1));
                }
            }
        }
        return ids;
    }

    private static TaggedFields decode(byte[] value) {
        ByteReader in = RowValue.read("row of settings", value);
        TaggedFields fields = ModelCodec.readFields(in);
        in.finish();
        return fields;
    }

    /** @param before the stored fields */
    public static void change(Transaction tx, byte[] key, TaggedFields before, TaggedFields after) {
        if (before.equals(after)) {
            return;
        }
        if (after.isEmpty()) {
            tx.deleteExisting(ColumnFamily.STATE, key);
        } else if (before.isEmpty()) {
            tx.insert(ColumnFamily.STATE, key, encode(after));
        } else {
            tx.update(ColumnFamily.STATE, key, encode(after));
        }
    }

    private static byte[] encode(TaggedFields fields) {
        ByteWriter out = RowValue.write(128);
        ModelCodec.writeFields(out, fields);
        return out.toBytes();
    }
}

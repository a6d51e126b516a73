package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Sources added while the cluster ran. Key {@code 10 | name in UTF-8}. Rows hold an operator's settings;
 * {@link SourceTable} has the state of the source, and keeps it when the source is removed.
 */
public final class AddedSourceTable {

    private AddedSourceTable() {}

    static byte[] key(String name) {
        return RowKey.ofName(RowKey.ADDED_SOURCE, name);
    }

    public static Optional<AddedSource> get(KeyReader reader, String name) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(name))).map(value -> decode(reader, name, value));
    }

    /** All rows, by name. */
    public static List<AddedSource> all(KeyReader reader) {
        List<AddedSource> sources = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.ADDED_SOURCE)))) {
            for (; cursor.isValid(); cursor.next()) {
                sources.add(decode(reader, RowKey.nameAt(cursor.key(), 1), cursor.value()));
            }
        }
        return sources;
    }

    public static void put(Transaction tx, Optional<AddedSource> before, AddedSource source) {
        TaggedFields stored = before.map(AddedSource::settings).orElse(TaggedFields.NONE);
        SettingsTable.change(tx, SettingsTable.ofSource(source.name()), stored, source.settings());
        if (before.isPresent()) {
            tx.update(ColumnFamily.STATE, key(source.name()), encode(source));
        } else {
            tx.insert(ColumnFamily.STATE, key(source.name()), encode(source));
        }
    }

    public static void delete(Transaction tx, String name) {
        tx.deleteExisting(ColumnFamily.STATE, key(name));
        byte[] settings = SettingsTable.ofSource(name);
        SettingsTable.change(tx, settings, SettingsTable.get(tx, settings), TaggedFields.NONE);
    }

    static byte[] encode(AddedSource source) {
        ByteWriter out = RowValue.write(192).varint(source.revision());
        ModelCodec.writeSetup(out, source.setup());
        return out.toBytes();
    }

    private static AddedSource decode(KeyReader reader, String name, byte[] value) {
        ByteReader in = RowValue.read("row of an added source", value);
        AddedSource source = new AddedSource(
                name, in.varint(), ModelCodec.readSetup(in), SettingsTable.get(reader, SettingsTable.ofSource(name)));
        in.finish();
        return source;
    }
}

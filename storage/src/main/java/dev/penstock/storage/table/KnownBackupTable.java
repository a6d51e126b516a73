package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.KnownBackup;
import java.util.Optional;

/** The single row of the {@link KnownBackup}. Key {@code 2f}. */
public final class KnownBackupTable {

    private KnownBackupTable() {}

    public static Optional<KnownBackup> get(KeyReader reader) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.KNOWN_BACKUP));
        if (value == null) {
            return Optional.empty();
        }
        ByteReader in = RowValue.read("known backup row", value);
        KnownBackup backup = ModelCodec.readKnownBackup(in);
        in.finish();
        return Optional.of(backup);
    }

    public static void set(Transaction tx, KnownBackup backup) {
        byte[] value = ModelCodec.writeKnownBackup(RowValue.write(64), backup).toBytes();
        tx.upsert(ColumnFamily.STATE, RowKey.of(RowKey.KNOWN_BACKUP), value);
    }
}

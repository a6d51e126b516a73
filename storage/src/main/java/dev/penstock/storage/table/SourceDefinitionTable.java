package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.SourceDefinitionCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceDefinition;

/** The {@link SourceDefinition} of each source, the configured one included. Key {@code 39 | name in UTF-8}. */
public final class SourceDefinitionTable {

    private SourceDefinitionTable() {}

    static byte[] key(String source) {
        return RowKey.ofName(RowKey.SOURCE_DEFINITION, source);
    }

    /** @param isReached whether the source has a stream, which without a row is from before {@link Feature#SOURCE_DEFINITIONS} */
    public static SourceDefinition get(KeyReader reader, String source, boolean isReached) {
        byte[] value = reader.get(ColumnFamily.STATE, key(source));
        if (value == null) {
            return isReached ? SourceDefinition.OF_OLD_SOURCE : SourceDefinition.EMPTY;
        }
        ByteReader in = RowValue.read("row of a source's definition", value);
        SourceDefinition definition = SourceDefinitionCodec.read(in);
        in.finish();
        return definition;
    }

    public static void put(Transaction tx, String source, SourceDefinition definition) {
        tx.upsert(
                ColumnFamily.STATE,
                key(source),
                SourceDefinitionCodec.write(RowValue.write(128), definition).toBytes());
    }

    public static void delete(Transaction tx, String source) {
        if (tx.get(ColumnFamily.STATE, key(source)) != null) {
            tx.deleteExisting(ColumnFamily.STATE, key(source));
        }
    }
}

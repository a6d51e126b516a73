package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.LinkPage;
import java.util.ArrayList;
import java.util.List;

/** The {@linkplain LinkPage pages of links} of documents. Key {@code 2d | link set 8B | page 8B}. */
public final class LinkTable {

    private LinkTable() {}

    /** Returns no bytes if the page does not exist. */
    public static byte[] get(KeyReader reader, long set, long page) {
        byte[] value = reader.get(ColumnFamily.STATE, key(set, page));
        return value == null
                ? RowKey.NOTHING
                : RowValue.read("links row", value).rest();
    }

    public static void put(Transaction tx, long set, LinkPage page) {
        byte[] key = key(set, page.number());
        if (page.links().length > 0) {
            tx.upsert(
                    ColumnFamily.STATE,
                    key,
                    RowValue.write(page.links().length).raw(page.links()).toBytes());
        } else if (tx.get(ColumnFamily.STATE, key) != null) {
            tx.deleteExisting(ColumnFamily.STATE, key);
        }
    }

    /** Deletes at most {@code limit} pages from a number on, and returns their numbers. */
    public static List<Long> deleteSome(Transaction tx, long set, long fromPage, int limit) {
        List<Long> pages = numbers(tx, set, fromPage, limit);
        pages.forEach(number -> tx.deleteExisting(ColumnFamily.STATE, key(set, number)));
        return pages;
    }

    public static List<Long> numbers(KeyReader reader, long set, long fromPage, int limit) {
        List<Long> pages = new ArrayList<>();
        try (Cursor cursor =
                reader.cursor(ColumnFamily.STATE, KeyRange.within(prefix(set).toBytes(), key(set, fromPage)))) {
            for (; cursor.isValid() && pages.size() < limit; cursor.next()) {
                pages.add(RowKey.longAt(cursor.key(), 1 + Long.BYTES));
            }
        }

        return pages;
    }

    private static ByteWriter prefix(long set) {
        return new ByteWriter(17).u8(RowKey.DOCUMENT_LINKS).i64(set);
    }

    private static byte[] key(long set, long page) {
        return prefix(set).i64(page).toBytes();
    }
}

package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Checksums;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.KeyReader.Row;
import java.util.ArrayList;
import java.util.List;

/**
 * Page of rows that one node sends to another, by key. docs/internals/stored-format.md has the bytes.
 *
 * @param last true if no row of the range follows
 */
public record RowPage(List<Row> rows, boolean last) {

    private static final int MAGIC = 0x5052;
    private static final int VERSION = 1;
    private static final int CHECKSUM_AT = 4;

    public RowPage {
        rows = List.copyOf(rows);
    }

    /** Reads the first rows of the range: at least one if there is any, and no more once they reach that many bytes. */
    public static RowPage read(KeyReader reader, ColumnFamily family, KeyRange range, int bytes) {
        List<Row> rows = new ArrayList<>();
        long length = 0;
        try (Cursor cursor = reader.cursor(family, range)) {
            for (; cursor.isValid() && length < bytes; cursor.next()) {
                Row row = new Row(cursor.key(), cursor.value());
                rows.add(row);
                length += row.key().length + row.value().length;
            }
            return new RowPage(rows, !cursor.isValid());
        }
    }

    public byte[] encode() {
        int length = rows.stream()
                .mapToInt(row -> row.key().length + row.value().length + 10)
                .sum();
        ByteWriter out =
                new ByteWriter(length + 16).u16(MAGIC).u8(VERSION).u8(0).i32(0);
        out.flag(last).varint(rows.size());
        for (Row row : rows) {
            out.sized(row.key()).sized(row.value());
        }
        return out.withChecksum(CHECKSUM_AT);
    }

    public static RowPage decode(byte[] bytes) {
        ByteReader in = new ByteReader("page of rows", bytes);
        int magic = in.u16();
        if (magic != MAGIC) {
            throw in.failure("expected a page of rows to begin with 'PR', but got " + Integer.toHexString(magic));
        }
        int version = in.u8();
        int flags = in.u8();
        if (version != VERSION || flags != 0) {
            throw new UnknownFormatException("format of a page of rows", version, "format " + VERSION);
        }
        in.i32();
        Checksums.check("page of rows", bytes, CHECKSUM_AT);
        boolean last = in.flag("the end");
        List<Row> rows = in.list("rows", 2, () -> new Row(in.sized(), in.sized()));
        in.finish();
        return new RowPage(rows, last);
    }
}

package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Streams. Key {@code 03 | stream id 4B}. */
public final class StreamTable {

    /** The version of a row that ends with a {@link Numbering}. Only a cluster with a history writes it. */
    private static final int WITH_NUMBERING = 2;

    private StreamTable() {}

    public static byte[] key(int streamId) {
        return RowKey.of(RowKey.STREAM, streamId);
    }

    public static Optional<StreamState> get(KeyReader reader, int streamId) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId)))
                .map(value -> decode(streamId, value));
    }

    /** All rows, by id. */
    public static List<StreamState> all(KeyReader reader) {
        List<StreamState> streams = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, range())) {
            for (; cursor.isValid(); cursor.next()) {
                streams.add(decode(RowKey.intAt(cursor.key(), 1), cursor.value()));
            }
        }
        return streams;
    }

    /** Dead letters keep the offsets, ids and table versions that they had in the stream of their source. */
    public static StreamState sourceOfEvents(KeyReader reader, StreamState stream) {
        if (!stream.isInternal()) {
            return stream;
        }
        return all(reader).stream()
                .filter(source -> StreamState.deadLetterName(source.name()).equals(stream.name()))
                .findFirst()
                .orElse(stream);
    }

    public static KeyRange range() {
        return KeyRange.prefix(RowKey.of(RowKey.STREAM));
    }

    /** Decodes a row of {@link #range}. */
    public static StreamState of(KeyReader.Row row) {
        return decode(RowKey.intAt(row.key(), 1), row.value());
    }

    public static byte[] encode(StreamState stream) {
        boolean isPlain = stream.numbering().equals(Numbering.PLAIN);
        ByteWriter out = new ByteWriter(96)
                .u8(isPlain ? RowValue.VERSION : WITH_NUMBERING)
                .text(stream.name())
                .varint(stream.earliest())
                .varint(stream.end())
                .varint(stream.bytes())
                .i64(stream.chain());
        ModelCodec.writeRetention(out, stream.retention());
        if (!isPlain) {
            ModelCodec.writeNumbering(out, stream.numbering());
        }
        return out.toBytes();
    }

    private static StreamState decode(int streamId, byte[] value) {
        boolean isNumbered = value.length > 0 && value[0] == WITH_NUMBERING;
        ByteReader in =
                isNumbered ? new ByteReader("stream row", value, 1, value.length) : RowValue.read("stream row", value);
        String name = in.text();
        long earliest = in.varint();
        long end = in.varint();
        long bytes = in.varint();
        long chain = in.i64();
        StreamState stream = new StreamState(
                streamId,
                name,
                earliest,
                end,
                bytes,
                chain,
                ModelCodec.readRetention(in),
                isNumbered ? ModelCodec.readNumbering(in) : Numbering.PLAIN);
        in.finish();
        return stream;
    }
}

package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Sources. Key {@code 02 | stream id 4B}: a source has the id of its stream. */
public final class SourceTable {

    private SourceTable() {}

    public static byte[] key(int streamId) {
        return RowKey.of(RowKey.SOURCE, streamId);
    }

    public static Optional<SourceState> get(KeyReader reader, int streamId) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId)))
                .map(value -> decode(streamId, value));
    }

    /** All rows, by id. */
    public static List<SourceState> all(KeyReader reader) {
        List<SourceState> sources = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, range())) {
            for (; cursor.isValid(); cursor.next()) {
                sources.add(decode(RowKey.intAt(cursor.key(), 1), cursor.value()));
            }
        }
        return sources;
    }

    public static KeyRange range() {
        return KeyRange.prefix(RowKey.of(RowKey.SOURCE));
    }

    /** Decodes a row of {@link #range}. */
    public static SourceState of(KeyReader.Row row) {
        return decode(RowKey.intAt(row.key(), 1), row.value());
    }

    public static byte[] encode(SourceState source) {
        ByteWriter out = RowValue.write(160)
                .text(source.name())
                .text(source.database())
                .text(source.slot())
                .text(source.publication())
                .u8(source.phase().code())
                .varint(source.epoch());
        ModelCodec.writePosition(out, source.last());
        return out.flag(source.endsTransaction())
                .i64(source.bound().value())
                .text(source.systemId())
                .zigzag(source.timeline())
                .i64(source.consistentPoint().value())
                .text(source.stopReason())
                .toBytes();
    }

    private static SourceState decode(int streamId, byte[] value) {
        ByteReader in = RowValue.read("source row", value);
        String name = in.text();
        String database = in.text();
        String slot = in.text();
        String publication = in.text();
        SourceState.Phase phase = in.coded("source phase", SourceState.Phase.values());
        int epoch = in.bounded("an epoch", Integer.MAX_VALUE);
        SourcePosition last = ModelCodec.readPosition(in);
        boolean endsTransaction = in.flag("end of a transaction in a source row");
        Lsn bound = new Lsn(in.i64());
        String systemId = in.text();
        int timeline = in.integer("a timeline");
        Lsn consistentPoint = new Lsn(in.i64());
        String stopReason = in.text();
        in.finish();
        return new SourceState(
                name,
                streamId,
                database,
                slot,
                publication,
                phase,
                epoch,
                last,
                endsTransaction,
                bound,
                systemId,
                timeline,
                consistentPoint,
                stopReason);
    }
}

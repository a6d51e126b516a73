package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.BackfillState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Backfills, finished ones included. Key {@code 0f | stream id 4B | backfill id 8B}. */
public final class BackfillTable {

    private BackfillTable() {}

    static byte[] key(int streamId, long id) {
        return RowKey.of(RowKey.BACKFILL, streamId, id);
    }

    /** Backfills of a stream, by id. */
    public static List<BackfillState> all(KeyReader reader, int streamId) {
        List<BackfillState> found = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.BACKFILL, streamId)))) {
            for (; cursor.isValid(); cursor.next()) {
                found.add(decode(streamId, RowKey.longAt(cursor.key(), 5), cursor.value()));
            }
        }
        return found;
    }

    public static Optional<BackfillState> get(KeyReader reader, int streamId, long id) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(streamId, id)))
                .map(value -> decode(streamId, id, value));
    }

    public static void insert(Transaction tx, BackfillState backfill) {
        tx.insert(ColumnFamily.STATE, key(backfill.streamId(), backfill.id()), encode(backfill));
    }

    public static void update(Transaction tx, BackfillState backfill) {
        tx.update(ColumnFamily.STATE, key(backfill.streamId(), backfill.id()), encode(backfill));
    }

    public static void delete(Transaction tx, BackfillState backfill) {
        tx.deleteExisting(ColumnFamily.STATE, key(backfill.streamId(), backfill.id()));
        BackfillSpanTable.delete(tx, backfill);
    }

    static byte[] encode(BackfillState backfill) {
        ByteWriter out = RowValue.write(128)
                .text(backfill.schema())
                .text(backfill.table())
                .text(backfill.where())
                .zigzag(backfill.rowsPerSecond())
                .u8(backfill.phase().code())
                .zigzag(backfill.chunks())
                .sized(backfill.cursor())
                .zigzag(backfill.rows())
                .zigzag(backfill.estimate())
                .i64(backfill.startedWallMillis())
                .i64(backfill.changedWallMillis())
                .text(backfill.reason());
        ModelCodec.writeOnlyGroup(out, backfill.groupId());
        if (backfill.paced()) {
            out.flag(true);
        }
        return out.toBytes();
    }

    private static BackfillState decode(int streamId, long id, byte[] value) {
        ByteReader in = RowValue.read("backfill row", value);
        String schema = in.text();
        String table = in.text();
        String where = in.text();
        int rowsPerSecond = in.integer("rows a second");
        BackfillState.Phase phase = in.coded("backfill phase", BackfillState.Phase.values());
        long chunks = in.zigzag();
        byte[] cursor = in.sized();
        long rows = in.zigzag();
        long estimate = in.zigzag();
        long started = in.i64();
        long changed = in.i64();
        String reason = in.text();
        int groupId = ModelCodec.readOnlyGroup(in);
        boolean paced = in.remaining() > 0 && in.flag("pace of a backfill");
        in.finish();
        return new BackfillState(
                streamId,
                id,
                schema,
                table,
                where,
                rowsPerSecond,
                phase,
                chunks,
                cursor,
                rows,
                estimate,
                started,
                changed,
                reason,
                groupId,
                paced);
    }
}

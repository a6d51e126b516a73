package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ReplayCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Replay;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Replays. The row {@code 37 | group id 4B} has the newest one, which changes with each acknowledgement, and {@code 38 | group id 4B} the
 * earlier ones. Both are lists with the newest first.
 */
public final class ReplayTable {

    private static final int MIN_REPLAY_BYTES = 20;

    private ReplayTable() {}

    public static Optional<Replay> newest(KeyReader reader, int groupId) {
        return get(reader, RowKey.REPLAY, groupId).stream().findFirst();
    }

    public static List<Replay> earlier(KeyReader reader, int groupId) {
        return get(reader, RowKey.EARLIER_REPLAYS, groupId);
    }

    /** Returns the replays that are being prepared or run, by group. */
    public static List<Replay> active(KeyReader reader) {
        List<Replay> newest = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.REPLAY)))) {
            for (; cursor.isValid(); cursor.next()) {
                newest.addAll(decode(RowKey.intAt(cursor.key(), 1), cursor.value()));
            }
        }
        return newest.stream().filter(Replay::isActive).toList();
    }

    public static void putNewest(Transaction tx, Replay replay) {
        tx.upsert(ColumnFamily.STATE, RowKey.of(RowKey.REPLAY, replay.groupId()), encode(List.of(replay)));
    }

    public static void putEarlier(Transaction tx, int groupId, List<Replay> replays) {
        tx.upsert(ColumnFamily.STATE, RowKey.of(RowKey.EARLIER_REPLAYS, groupId), encode(replays));
    }

    /** Deletes the replays of a deleted group, if there are any. */
    public static void delete(Transaction tx, int groupId) {
        for (byte[] key : List.of(
                RowKey.of(RowKey.REPLAY, groupId),
                RowKey.of(RowKey.EARLIER_REPLAYS, groupId),
                RowKey.of(RowKey.REPLAY_OUTCOMES, groupId))) {
            if (tx.get(ColumnFamily.STATE, key) != null) {
                tx.deleteExisting(ColumnFamily.STATE, key);
            }
        }
    }

    private static List<Replay> get(KeyReader reader, int table, int groupId) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(table, groupId));
        return value == null ? List.of() : decode(groupId, value);
    }

    static byte[] encode(List<Replay> replays) {
        ByteWriter out = RowValue.write(128).varint(replays.size());
        replays.forEach(replay -> ReplayCodec.write(out, replay));
        return out.toBytes();
    }

    private static List<Replay> decode(int groupId, byte[] value) {
        ByteReader in = RowValue.read("replay row", value);
        List<Replay> replays = in.list("replays", MIN_REPLAY_BYTES, () -> ReplayCodec.read(in, groupId));
        in.finish();
        return replays;
    }
}

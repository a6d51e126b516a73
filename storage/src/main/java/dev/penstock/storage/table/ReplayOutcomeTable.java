package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayOutcomes;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The row {@code 3c | group id 4B} has the {@link ReplayOutcomes} of the replays that the group remembers, the newest first. */
public final class ReplayOutcomeTable {

    private ReplayOutcomeTable() {}

    /** Returns nothing for a replay that began at a feature level without these counts. */
    public static Optional<ReplayOutcomes> get(KeyReader reader, Replay replay) {
        return all(reader, replay.groupId()).stream()
                .filter(one -> one.replayId() == replay.id())
                .findFirst();
    }

    /** Begins the counts of a new replay, and drops those of the replays that the group has forgotten. */
    public static void begin(Transaction tx, int groupId, long replayId) {
        List<Long> remembered =
                ReplayTable.earlier(tx, groupId).stream().map(Replay::id).toList();
        put(
                tx,
                groupId,
                Stream.concat(
                                Stream.of(new ReplayOutcomes(replayId, 0, 0)),
                                all(tx, groupId).stream().filter(one -> remembered.contains(one.replayId())))
                        .toList());
    }

    /** Changes nothing if the replay has no counts. */
    public static void change(Transaction tx, Replay replay, UnaryOperator<ReplayOutcomes> change) {
        List<ReplayOutcomes> all = all(tx, replay.groupId());
        if (!all.isEmpty()) {
            put(
                    tx,
                    replay.groupId(),
                    all.stream()
                            .map(one -> one.replayId() == replay.id() ? change.apply(one) : one)
                            .toList());
        }
    }

    private static void put(Transaction tx, int groupId, List<ReplayOutcomes> all) {
        ByteWriter out = RowValue.write(32).varint(all.size());
        all.forEach(one -> out.zigzag(one.replayId()).zigzag(one.deadLetters()).zigzag(one.discarded()));
        tx.upsert(ColumnFamily.STATE, RowKey.of(RowKey.REPLAY_OUTCOMES, groupId), out.toBytes());
    }

    private static List<ReplayOutcomes> all(KeyReader reader, int groupId) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.REPLAY_OUTCOMES, groupId));
        if (value == null) {
            return List.of();
        }
        ByteReader in = RowValue.read("row of the outcomes of replays", value);
        List<ReplayOutcomes> all =
                in.list("replays", 3, () -> new ReplayOutcomes(in.zigzag(), in.zigzag(), in.zigzag()));
        in.finish();
        return all;
    }
}

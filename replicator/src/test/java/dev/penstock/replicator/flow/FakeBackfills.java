package dev.penstock.replicator.flow;

import dev.penstock.replicator.log.BackfillLog.Chunk;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** The backfills of a {@link FakeReplicatedLog}, whose lock guards them. */
final class FakeBackfills {
    private final TreeMap<Long, BackfillState> backfills = new TreeMap<>();

    long start(String schema, String table, String where, int rowsPerSecond) {
        long id = backfills.size() + 1L;
        backfills.put(
                id,
                new BackfillState(
                        1, id, schema, table, where, rowsPerSecond, Phase.RUNNING, 0, new byte[0], 0, 0, 0, 0, ""));
        return id;
    }

    void update(long id, UnaryOperator<BackfillState> change) {
        backfills.computeIfPresent(id, (key, was) -> change.apply(was));
    }

    List<BackfillState> all() {
        return List.copyOf(backfills.values());
    }

    Optional<BackfillState> get(long id) {
        return Optional.ofNullable(backfills.get(id));
    }

    boolean isNext(Chunk chunk) {
        BackfillState now = backfills.get(chunk.backfill());
        return now != null && now.phase() != Phase.DONE && now.chunks() == chunk.number();
    }

    void move(Chunk chunk) {
        backfills.computeIfPresent(
                chunk.backfill(),
                (id, was) -> new BackfillState(
                        1,
                        id,
                        was.schema(),
                        was.table(),
                        was.where(),
                        was.rowsPerSecond(),
                        chunk.last() && !was.phase().isOver() ? Phase.DONE : was.phase(),
                        was.chunks() + 1,
                        chunk.cursor(),
                        was.rows() + chunk.rows(),
                        chunk.estimate(),
                        0,
                        0,
                        "",
                        was.groupId(),
                        was.paced()));
    }
}

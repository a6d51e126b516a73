package dev.penstock.storage.machine;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Part of the {@link Model}: backfills of one source. */
final class ModelBackfills {

    final TreeMap<Long, BackfillState> all = new TreeMap<>();

    Reply start(BackfillCommand.StartBackfill c, long wall) {
        if (c.schema().isEmpty() || c.table().isEmpty() || c.rowsPerSecond() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        for (BackfillState one : all.values()) {
            boolean ofTable = one.schema().equals(c.schema()) && one.table().equals(c.table());
            if (ofTable && one.groupId() == 0 && !one.phase().isOver()) {
                if (!one.where().equals(c.where())) {
                    return Model.no(Rejection.BACKFILL_EXISTS);
                }
                all.put(one.id(), one.atRate(c.rowsPerSecond()));
                return new Reply.BackfillStarted(one.id(), true);
            }
        }
        long active = all.values().stream().filter(one -> !one.phase().isOver()).count();
        if (active >= BackfillHandler.MAX_ACTIVE) {
            return Model.no(Rejection.BACKFILL_EXISTS);
        }
        if (all.size() >= BackfillHandler.MAX_KEPT) {
            all.values().stream()
                    .filter(one -> one.phase().isOver())
                    .findFirst()
                    .ifPresent(one -> all.remove(one.id()));
        }
        return new Reply.BackfillStarted(
                begin(c.streamId(), c.schema(), c.table(), c.where(), c.rowsPerSecond(), wall), false);
    }

    private long begin(int streamId, String schema, String table, String where, int rowsPerSecond, long wall) {
        long id = all.isEmpty() ? 1 : all.lastKey() + 1;
        all.put(id, BackfillState.begun(streamId, id, schema, table, where, rowsPerSecond, wall));
        return id;
    }

    /** Table by table; the simulation stays below both limits. */
    Reply startAll(BackfillCommand.BackfillTables c, long wall) {
        List<Long> ids = new ArrayList<>();
        for (String name : c.tables()) {
            List<BackfillState> ofTable = all.values().stream()
                    .filter(one -> one.groupId() == 0 && name.equals(one.schema() + "." + one.table()))
                    .toList();
            Optional<BackfillState> good = ofTable.stream()
                    .filter(one -> one.where().isEmpty())
                    .filter(one -> one.phase() == Phase.RUNNING || one.phase() == Phase.DONE)
                    .filter(one -> one.startedWallMillis() >= c.sinceWallMillis()
                            || (one.phase() == Phase.RUNNING && one.chunks() == 0))
                    .findFirst();
            if (good.isEmpty()) {
                ofTable.stream()
                        .filter(one -> !one.phase().isOver())
                        .forEach(one -> all.put(one.id(), one.with(Phase.CANCELED, "", wall)));
            }
            ids.add(good.map(BackfillState::id)
                    .orElseGet(() -> begin(c.streamId(), "public", name.substring(7), "", 0, wall)));
        }
        return new Reply.BackfillsStarted(ids);
    }

    /** The simulation names one table at a time, and stays below both limits. */
    Reply startForGroup(int streamId, BackfillCommand.BackfillForGroup c, boolean paced, long wall) {
        String table = c.tables().get(0).substring("public.".length());
        for (BackfillState one : all.values()) {
            if (one.groupId() != c.groupId() || !one.table().equals(table)) {
                continue;
            }
            if (c.once() && (one.phase() == Phase.DONE || !one.phase().isOver())) {
                return new Reply.BackfillsStarted(List.of(one.id()));
            }
            if (!one.phase().isOver()) {
                if (!one.where().equals(c.where())) {
                    return Model.no(Rejection.BACKFILL_EXISTS);
                }
                all.put(one.id(), one.atRate(c.rowsPerSecond()).forGroup(c.groupId(), paced));
                return new Reply.BackfillsStarted(List.of(one.id()));
            }
        }
        long id = begin(streamId, "public", table, c.where(), c.rowsPerSecond(), wall);
        all.computeIfPresent(id, (key, begun) -> begun.forGroup(c.groupId(), paced));
        return new Reply.BackfillsStarted(List.of(id));
    }

    void cancelIfOrphaned(long id, Set<Integer> groups, long wall) {
        all.computeIfPresent(
                id,
                (key, one) -> one.groupId() == 0
                                || groups.contains(one.groupId())
                                || one.phase().isOver()
                        ? one
                        : one.with(Phase.CANCELED, "", wall));
    }

    Reply change(BackfillCommand.ChangeBackfill c, long wall) {
        BackfillState one = all.get(c.id());
        if (one == null) {
            return Model.no(Rejection.UNKNOWN_BACKFILL);
        }
        if (c.to() == Phase.DONE) {
            return Model.no(Rejection.MALFORMED);
        }
        if (one.phase() == c.to()) {
            return new Reply.Done();
        }
        if (one.phase().isOver()) {
            return Model.no(Rejection.BACKFILL_CHANGED);
        }
        all.put(c.id(), one.with(c.to(), c.to() == Phase.FAILED ? c.reason() : "", wall));
        return new Reply.Done();
    }

    /** Would show rows without the cursor, or the cursor without the rows, as a difference. */
    Reply chunk(ModelSources sources, Source source, BackfillCommand.BackfillChunk c, long clock, long wall) {
        if (source.phase != SourceState.Phase.READY) {
            return Model.no(
                    source.phase == SourceState.Phase.STOPPED ? Rejection.SOURCE_STOPPED : Rejection.SOURCE_CONFLICT);
        }
        BackfillState one = all.get(c.id());
        if (one == null) {
            return Model.no(Rejection.UNKNOWN_BACKFILL);
        }
        if (one.phase() == Phase.DONE || one.chunks() != c.chunk()) {
            return Model.no(Rejection.BACKFILL_CHANGED);
        }
        if (c.rows() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        Reply reply = c.batch().length == 0 ? new Reply.Done() : sources.store(source, c.batch(), clock);
        if (reply instanceof Reply.Done || reply instanceof Reply.Appended) {
            all.put(
                    c.id(),
                    new BackfillState(
                            one.streamId(),
                            one.id(),
                            one.schema(),
                            one.table(),
                            one.where(),
                            one.rowsPerSecond(),
                            c.last() && !one.phase().isOver() ? Phase.DONE : one.phase(),
                            one.chunks() + 1,
                            c.cursor(),
                            one.rows() + c.rows(),
                            c.estimate(),
                            one.startedWallMillis(),
                            wall,
                            one.reason(),
                            one.groupId(),
                            one.paced()));
        }
        return reply;
    }
}

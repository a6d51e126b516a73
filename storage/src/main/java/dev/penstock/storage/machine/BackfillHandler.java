package dev.penstock.storage.machine;

import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.table.BackfillSpanTable;
import dev.penstock.storage.table.BackfillTable;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Starts, advances, pauses and ends backfills. Touches at most two rows of its own and those of an append; two rows per
 * table where many tables are started together.
 */
final class BackfillHandler {

    /** Unfinished backfills per stream, when started one by one. */
    static final int MAX_ACTIVE = 64;

    /** Stored backfills per stream: a new one replaces the oldest finished one. */
    static final int MAX_KEPT = 128;

    /** Unfinished backfills per stream, when started together: the leader reads all of them for every chunk. */
    static final int MAX_QUEUED = 1_000;

    private final MachineState state;
    private final HistoryHandler histories;
    private final AppendHandler appends;

    BackfillHandler(MachineState state, AppendHandler appends, HistoryHandler histories) {
        this.state = state;
        this.histories = histories;
        this.appends = appends;
    }

    Reply start(ApplyContext entry, BackfillCommand.StartBackfill c) {
        if (state.source(c.streamId()) == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (c.schema().isEmpty() || c.table().isEmpty() || c.rowsPerSecond() < 0) {
            return Refusal.malformed("expected a table, and a rate that is not negative");
        }
        List<BackfillState> all = BackfillTable.all(entry.tx, c.streamId());
        Optional<BackfillState> other = all.stream()
                .filter(one -> !one.phase().isOver()
                        && !one.isExclusive()
                        && one.schema().equals(c.schema())
                        && one.table().equals(c.table()))
                .findFirst();
        if (other.isPresent()) {
            BackfillState same = other.get();
            if (!same.where().equals(c.where())) {
                return new Rejected(
                        Rejection.BACKFILL_EXISTS,
                        "expected no backfill of table " + c.schema() + "." + c.table() + ", but number " + same.id()
                                + " of it, with another condition, is not over");
            }
            if (same.rowsPerSecond() != c.rowsPerSecond()) {
                BackfillTable.update(entry.tx, same.atRate(c.rowsPerSecond()));
            }
            return new Reply.BackfillStarted(same.id(), true);
        }
        if (all.stream().filter(one -> !one.phase().isOver()).count() >= MAX_ACTIVE) {
            return new Rejected(
                    Rejection.BACKFILL_EXISTS, "expected fewer than " + MAX_ACTIVE + " backfills that are not over");
        }
        if (all.size() >= MAX_KEPT) {
            all.stream()
                    .filter(one -> one.phase().isOver())
                    .findFirst()
                    .ifPresent(oldest -> BackfillTable.delete(entry.tx, oldest));
        }
        long id = all.isEmpty() ? 1 : all.get(all.size() - 1).id() + 1;
        insert(
                entry,
                state,
                BackfillState.begun(
                        c.streamId(), id, c.schema(), c.table(), c.where(), c.rowsPerSecond(), entry.wallMillis));
        return new Reply.BackfillStarted(id, false);
    }

    Reply startAll(ApplyContext entry, BackfillCommand.BackfillTables c) {
        if (state.source(c.streamId()) == null) {
            return Refusal.unknownSource(c.streamId());
        }
        try {
            c.tables().forEach(TableName::parse);
        } catch (IllegalArgumentException e) {
            return Refusal.malformed(String.valueOf(e.getMessage()));
        }
        List<BackfillState> all = BackfillTable.all(entry.tx, c.streamId());
        Map<String, Long> ids = new TreeMap<>();
        all.stream()
                .filter(one -> willDo(one, c.sinceWallMillis()))
                .forEach(one -> ids.putIfAbsent(name(one), one.id()));
        Set<String> fresh = new LinkedHashSet<>(c.tables());
        fresh.removeAll(ids.keySet());
        List<BackfillState> active =
                all.stream().filter(one -> !one.phase().isOver()).toList();
        if (active.stream()
                                .filter(one -> one.isExclusive() || !fresh.contains(name(one)))
                                .count()
                        + fresh.size()
                > MAX_QUEUED) {
            return tooManyQueued();
        }
        active.stream()
                .filter(one -> !one.isExclusive() && fresh.contains(name(one)))
                .forEach(one -> BackfillTable.update(entry.tx, one.with(Phase.CANCELED, "", entry.wallMillis)));
        forgetOldest(entry, all, fresh.size());
        long id = all.isEmpty() ? 0 : all.get(all.size() - 1).id();
        for (String table : fresh) {
            id++;
            ids.put(table, id);
            insert(entry, state, ofAllRows(c.streamId(), id, table, entry.wallMillis));
        }
        return new Reply.BackfillsStarted(c.tables().stream().map(ids::get).toList());
    }

    static void insert(ApplyContext entry, MachineState state, BackfillState begun) {
        BackfillTable.insert(entry.tx, begun);
        if (state.counters().supports(Feature.ARCHIVES)) {
            BackfillSpanTable.put(entry.tx, begun, new BackfillSpan(endOfStream(state, begun), BackfillSpan.OPEN));
        }
    }

    private static long endOfStream(MachineState state, BackfillState backfill) {
        return Objects.requireNonNull(state.stream(backfill.streamId())).end();
    }

    static Rejected tooManyQueued() {
        return new Rejected(
                Rejection.BACKFILL_EXISTS, "expected at most " + MAX_QUEUED + " backfills that are not over");
    }

    /** Deletes finished backfills to make room for those that are started together. */
    static void forgetOldest(ApplyContext entry, List<BackfillState> all, int added) {
        all.stream()
                .filter(one -> one.phase().isOver())
                .limit(Math.max(0, all.size() + added - MAX_QUEUED - MAX_KEPT))
                .forEach(oldest -> BackfillTable.delete(entry.tx, oldest));
    }

    private static BackfillState ofAllRows(int streamId, long id, String table, long wallMillis) {
        TableName name = TableName.parse(table);
        return BackfillState.begun(streamId, id, name.schema(), name.table(), "", 0, wallMillis);
    }

    /** True if the backfill copies all rows, each after now or after the given time. */
    private static boolean willDo(BackfillState one, long sinceWallMillis) {
        boolean untouched = one.phase() == Phase.RUNNING && one.chunks() == 0;
        boolean good = one.phase() == Phase.RUNNING || one.phase() == Phase.DONE;
        return !one.isExclusive()
                && one.where().isEmpty()
                && (untouched || (good && one.startedWallMillis() >= sinceWallMillis));
    }

    private static String name(BackfillState one) {
        return TableName.text(one.schema(), one.table());
    }

    Reply change(ApplyContext entry, BackfillCommand.ChangeBackfill c) {
        Optional<BackfillState> found = BackfillTable.get(entry.tx, c.streamId(), Math.max(0, c.id()));
        if (found.isEmpty()) {
            return unknown(c.streamId(), c.id());
        }
        BackfillState backfill = found.get();
        if (c.to() == Phase.DONE) {
            return Refusal.malformed("expected a backfill to be done by its last chunk only");
        }
        if (backfill.phase() == c.to()) {
            return new Reply.Done();
        }
        if (backfill.phase().isOver()) {
            return changed(backfill);
        }
        BackfillTable.update(
                entry.tx, backfill.with(c.to(), c.to() == Phase.FAILED ? c.reason() : "", entry.wallMillis));
        return new Reply.Done();
    }

    /**
     * Stores a chunk also if the backfill was paused or canceled while the chunk was on its way: the source's next
     * batches follow it, and would be refused with it. Cancels a backfill whose only group was deleted.
     */
    Reply chunk(ApplyContext entry, BackfillCommand.BackfillChunk c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == SourceState.Phase.STOPPED) {
            return SourceHandler.stopped(source);
        }
        if (source.phase() != SourceState.Phase.READY) {
            return SourceHandler.conflict(source, "not ready");
        }
        Optional<BackfillState> found = BackfillTable.get(entry.tx, c.streamId(), Math.max(0, c.id()));
        if (found.isEmpty()) {
            return unknown(c.streamId(), c.id());
        }
        BackfillState backfill = found.get();
        if (backfill.phase() == Phase.DONE || backfill.chunks() != c.chunk()) {
            return changed(backfill);
        }
        if (c.rows() < 0) {
            return Refusal.malformed("expected a number of rows, but got " + c.rows());
        }
        Reply reply = c.batch().length == 0 ? new Reply.Done() : appends.compareAndStore(entry, source, c.batch());
        if (reply instanceof Reply.Appended) {
            histories.retraced(c.streamId());
        }
        if (reply instanceof Reply.Done || reply instanceof Reply.Appended) {
            BackfillState moved = moved(backfill, c, entry.wallMillis);
            boolean orphaned = moved.isExclusive() && !moved.phase().isOver() && state.group(moved.groupId()) == null;
            BackfillTable.update(entry.tx, orphaned ? moved.with(Phase.CANCELED, "", entry.wallMillis) : moved);
            if (moved.phase() == Phase.DONE) {
                BackfillSpanTable.get(entry.tx, moved)
                        .ifPresent(span -> BackfillSpanTable.put(
                                entry.tx, moved, new BackfillSpan(span.first(), endOfStream(state, moved))));
            }
        }
        return reply;
    }

    private static BackfillState moved(BackfillState backfill, BackfillCommand.BackfillChunk c, long wallMillis) {
        return new BackfillState(
                backfill.streamId(),
                backfill.id(),
                backfill.schema(),
                backfill.table(),
                backfill.where(),
                backfill.rowsPerSecond(),
                c.last() && !backfill.phase().isOver() ? Phase.DONE : backfill.phase(),
                backfill.chunks() + 1,
                c.cursor(),
                backfill.rows() + c.rows(),
                c.estimate(),
                backfill.startedWallMillis(),
                wallMillis,
                backfill.reason(),
                backfill.groupId(),
                backfill.paced());
    }

    private static Rejected unknown(int streamId, long id) {
        return new Rejected(
                Rejection.UNKNOWN_BACKFILL, "expected a backfill, but stream " + streamId + " has no number " + id);
    }

    private static Rejected changed(BackfillState backfill) {
        return new Rejected(
                Rejection.BACKFILL_CHANGED,
                "backfill " + backfill.id() + " of table " + backfill.schema() + "." + backfill.table() + " is "
                        + backfill.phase() + " at chunk " + backfill.chunks());
    }
}

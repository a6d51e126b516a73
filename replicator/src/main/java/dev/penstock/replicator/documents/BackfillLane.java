package dev.penstock.replicator.documents;

import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.feed.RowCursor;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/** Serves the backfills of the derived table, whose cursors are stored as those of any other backfill. */
final class BackfillLane implements Lane {

    /** A backfill as it will be when the log has confirmed its chunks. */
    private static final class Run {
        private final RateLimiter limiter = new RateLimiter();
        private long chunks;
        private byte[] cursor;
        private boolean isOver;
        private int rowsAllowed;

        Run(BackfillState stored) {
            chunks = stored.chunks();
            cursor = stored.cursor();
        }
    }

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final TableName table;
    private final Ports ports;
    private final DocumentWriter writer;
    private final Map<Long, Run> runs = new HashMap<>();
    private List<BackfillState> running = List.of();
    private OptionalLong checkedNanos = OptionalLong.empty();
    private long lastId;

    BackfillLane(TableName table, Ports ports, DocumentWriter writer) {
        this.table = table;
        this.ports = ports;
        this.writer = writer;
    }

    @Override
    public long restNanos(DocumentPlan plan, long nowNanos) {
        if (!running.isEmpty() || checkedNanos.isEmpty() || nowNanos - checkedNanos.getAsLong() > CHECK_NANOS) {
            checkedNanos = OptionalLong.of(nowNanos);
            List<BackfillState> unfinished = ports.log().backfills().stream()
                    .filter(one -> !one.phase().isOver() && table.equals(new TableName(one.schema(), one.table())))
                    .toList();
            runs.keySet().retainAll(unfinished.stream().map(BackfillState::id).toList());
            running = unfinished.stream()
                    .filter(one -> one.phase() == BackfillState.Phase.RUNNING && !runOf(one).isOver)
                    .toList();
        }
        return running.stream().mapToLong(one -> restNanos(one, nowNanos)).min().orElse(IDLE);
    }

    private long restNanos(BackfillState stored, long nowNanos) {
        Run run = runOf(stored);
        boolean awaitsLog = stored.paced() && run.chunks > stored.chunks();
        run.rowsAllowed = awaitsLog ? 0 : ports.log().rowsAllowed(stored);
        return run.rowsAllowed == 0 ? BackfillLog.PACE_CHECK_NANOS : run.limiter.waitNanos(nowNanos);
    }

    private Run runOf(BackfillState stored) {
        Run run = runs.computeIfAbsent(stored.id(), id -> new Run(stored));
        run.limiter.setRate(stored.rowsPerSecond());
        return run;
    }

    @Override
    public void work(DocumentSource.Look look, long nowNanos) throws SourceFault, BackfillRefused {
        List<BackfillState> due = running.stream()
                .filter(one -> runOf(one).rowsAllowed > 0 && runOf(one).limiter.waitNanos(nowNanos) <= 0)
                .toList();
        BackfillState backfill =
                due.stream().filter(one -> one.id() > lastId).findFirst().orElse(due.get(0));
        lastId = backfill.id();
        Run run = runOf(backfill);
        JoinedTable root = look.plan().root();
        int limit = Math.min(run.rowsAllowed, writer.mostAtOnce(run.limiter));
        List<List<String>> keys;
        try {
            keys = ports.source()
                    .keysAfter(
                            new DocumentSource.Roots(0, List.of(), backfill.where()), keyOf(run.cursor, root), limit);
        } catch (BackfillRefused e) {
            run.isOver = true;
            ports.outbox()
                    .send(
                            new Write.Advance(
                                    () -> ports.log().failBackfill(backfill.id(), String.valueOf(e.getMessage()))),
                            ports.source());
            return;
        }
        long estimate =
                backfill.chunks() == 0 ? ports.source().estimate(DocumentSource.Roots.ALL) : backfill.estimate();
        DocumentWriter.Chunk chunk = writer.copy(keys, run.limiter, nowNanos);
        List<List<ChangeEvent>> batches = Write.batches(chunk.events());
        for (List<ChangeEvent> batch : batches.subList(0, batches.size() - 1)) {
            send(backfill, batch, estimate);
        }
        run.isOver = chunk.keys() == keys.size() && keys.size() < limit;
        if (!keys.isEmpty()) {
            run.cursor = new RowCursor(root.oid(), root.key(), keys.get(chunk.keys() - 1))
                    .text()
                    .getBytes(StandardCharsets.UTF_8);
        }
        send(backfill, batches.get(batches.size() - 1), estimate);
    }

    /** The backfill begins again if the documents have got another root or key. */
    private static List<String> keyOf(byte[] stored, JoinedTable root) {
        RowCursor cursor = RowCursor.parse(new String(stored, StandardCharsets.UTF_8));
        return cursor.table() == root.oid() && cursor.columns().equals(root.key()) ? cursor.values() : List.of();
    }

    private void send(BackfillState backfill, List<ChangeEvent> events, long estimate) {
        Run run = runOf(backfill);
        ReplicatedLog log = ports.log();
        BackfillLog.Chunk chunk =
                new BackfillLog.Chunk(backfill.id(), run.chunks++, run.cursor, events.size(), estimate, run.isOver);
        ports.outbox()
                .add(
                        events.isEmpty()
                                ? new Write.Advance(() -> log.advance(chunk))
                                : new Write.Events(
                                        table, events, backfill.groupId(), batch -> log.append(chunk, batch)));
    }
}

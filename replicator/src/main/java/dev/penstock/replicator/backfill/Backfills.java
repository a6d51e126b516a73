package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.log.BackfillLog;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Backfills of one connection's stream: existing rows, appended so that the last event of every row is its latest state.
 * Takes the tables in turn, and for each chunk:
 *
 * <ol>
 *   <li>records from now on which rows of the table the stream changes, and in which transaction
 *   <li>takes a snapshot that the {@link SnapshotGate} trusts, and reads rows in it
 *   <li>commits a message to the stream; once it arrives, all earlier commits are recorded
 *   <li>appends the rows in the place of the message, with the changes that the snapshot did not see
 * </ol>
 *
 * <p>The snapshot decides whether a change precedes a row, never LSNs: with synchronous replication a commit is sent before
 * other sessions see it. Rows and cursor are appended atomically, so that the next leader continues from there.
 *
 * <p>Several chunks run at the same time, each with a message of its own. The next chunk of a table is read while this one waits
 * for its message and for the log, and is dropped unless this one is stored whole. From a distant server one read brings several chunks.
 *
 * <p>The replicator's thread calls; another one reads the rows.
 */
public final class Backfills implements SourceTask {

    private static final Logger LOG = LoggerFactory.getLogger(Backfills.class);

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * Interval of checks while there is no backfill: a source is quiet most of the time, and each check reads the log's
     * state.
     */
    private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Delay before rows are read again because too many have changed, or the table was altered. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long AFTER_FAULT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Time after which a missing message is sent again, with rows read again. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** Limit of reads under way. */
    private static final int MOST_READS = 6;

    /** At this {@linkplain TableRead#weight weight} only first reads begin: the rows and changes of large tables must not fill the memory. */
    private static final int FULL_WEIGHT = 3;

    private static final BackfillWait BEHIND =
            BackfillWait.usual("waits for the source to read the changes before it: the source is behind");

    private final BackfillLog log;
    private final AsyncRowReader reader;
    private final ChunkWriter writer;
    private final NumberForms forms;
    private final EventLimit limit;
    private final Runnable wake;
    private final Consumer<Map<Long, BackfillWait>> shownWaits;
    private final KeylessRuns keyless;
    private final BackfillRuns runs;
    private final List<ChunkWork> works = new ArrayList<>();

    private long notBeforeNanos;
    /** Time until which no chunk starts, after a fault of the server. */
    private long faultUntilNanos;

    private final BackfillScheduler turns;
    private final BackfillWaits waits = new BackfillWaits();
    private final ReadSizes sizes = new ReadSizes();

    private Failure lastProblem = Failure.NONE;

    /** @param shownWaits gets the causes of unusually long waits after each step, by the number of the backfill */
    public Backfills(
            BackfillLog log,
            SourceServer server,
            Executor reading,
            ChunkWriter writer,
            NumberForms forms,
            EventLimit limit,
            Consumer<Map<Long, BackfillWait>> shownWaits,
            Runnable wake,
            long nowNanos) {
        this.log = log;
        this.reader = new AsyncRowReader(server, reading, wake);
        this.writer = writer;
        this.runs = new BackfillRuns(log);
        this.forms = forms;
        this.limit = limit;
        this.shownWaits = shownWaits;
        this.wake = wake;
        this.turns = new BackfillScheduler(log::rowsAllowed);
        this.keyless = new KeylessRuns(log);
        this.notBeforeNanos = nowNanos;
        this.faultUntilNanos = nowNanos;
    }

    // ---- events of the stream ----

    @Override
    public void changed(ChangeEvent event, TableRenderer table, PgOutputMessage.RowChange change)
            throws EventTooLargeException {
        List<BackfillRun> concerned = runs.of(table.relation());
        if (concerned.isEmpty()) {
            return;
        }
        keyless.changed(event.xid(), table, change);
        byte[] keyBefore =
                change instanceof PgOutputMessage.Update update ? table.keyBefore(update) : ChangeEvent.ABSENT;
        for (BackfillRun run : concerned) {
            run.gate.delivered(event.xid());
            if (keyBefore.length > 0) {
                run.keyChanged(keyBefore, event.key());
            }
            readsOf(run).forEach(read -> read.touched.changed(event, keyBefore, table, rowAfter(change)));
        }
    }

    private static @Nullable Tuple rowAfter(PgOutputMessage.RowChange change) {
        if (change instanceof PgOutputMessage.Update update) {
            return update.row();
        }
        return change instanceof PgOutputMessage.Insert insert ? insert.row() : null;
    }

    @Override
    public void truncated(TableRenderer table, int xid) {
        keyless.truncated(table);
        for (BackfillRun run : runs.of(table.relation())) {
            run.gate.delivered(xid);
            readsOf(run).forEach(read -> read.touched.truncated(xid));
        }
    }

    private Stream<TableRead> reads() {
        return works.stream().map(work -> work.read).distinct();
    }

    private boolean hasRoom() {
        return works.isEmpty() || reads().count() <= MOST_READS / 2;
    }

    private Stream<TableRead> readsOf(BackfillRun run) {
        return reads().filter(read -> read.run == run);
    }

    @Override
    public boolean awaits(String marker) {
        return works.stream().anyMatch(work -> marker.equals(work.marker()));
    }

    /** Places the rows of a chunk at its message, which is alone in its transaction. */
    @Override
    public void markerArrived(String marker, TableVersions.Marker place, long nowNanos) throws SourceFault {
        // The message of an earlier leader or of an abandoned chunk matches none.
        for (ChunkWork work : List.copyOf(works)) {
            if (work.stored == null && work.read.marked != null && marker.equals(work.marker())) {
                take(work, place, nowNanos);
            }
        }
    }

    private void take(ChunkWork now, TableVersions.Marker place, long nowNanos) throws SourceFault {
        ReadRows rows = now.rows();
        TouchedKeys.Evaluated evaluated = now.evaluate(rows).orElse(null);
        if (evaluated == null) {
            again(now, nowNanos, RETRY_NANOS);
            return;
        }
        boolean followsBatch = works.stream()
                .anyMatch(work ->
                        work.isAppended && work.next.filter(now::beginsAt).isPresent());
        ChunkWriter.Proposal proposal = writer.write(
                        now, rows.first(evaluated.count()), evaluated.latest(), followsBatch, place, nowNanos)
                .orElse(null);
        if (proposal == null) {
            again(now, nowNanos, 0);
            return;
        }
        now.stored = proposal.stored();
        now.isAppended = proposal.hasBatch();
        Outcomes.wake(now.stored, wake);
        if (evaluated.count() < rows.events().size() || (!now.isAppended && now.next.isPresent())) {
            dropChunksAfter(now);
        }
    }

    private void dropChunksAfter(ChunkWork now) {
        sizes.shrink(now.of);
        works.removeIf(
                work -> work.of.id() == now.of.id() && work.of.chunks() > now.of.chunks() && work.stored == null);
        works.stream()
                .filter(work -> work.of.id() == now.of.id() && work.of.chunks() >= now.of.chunks())
                .forEach(work -> work.next = Optional.empty());
    }

    // ---- chunks ----

    @Override
    public void step(Lsn passed, long nowNanos) {
        for (ChunkWork work : List.copyOf(works)) {
            if (works.contains(work)) {
                advance(work, nowNanos);
            }
        }
        // Starts several at once: a look at the backfills costs as much as a small chunk.
        if (hasRoom() && nowNanos - notBeforeNanos >= 0) {
            begin(nowNanos);
        }
        shownWaits.accept(waits.shown(nowNanos));
    }

    private void advance(ChunkWork now, long nowNanos) {
        if (now.stored != null) {
            if (now.stored.isDone()) {
                afterStored(now, now.stored, nowNanos);
            }
        } else if (now.read.marked == null) {
            if (now.read.result.isDone()) {
                afterRead(now, nowNanos);
            }
        } else if (now.read.marked.isDone()) {
            afterMark(now, now.read.marked, nowNanos);
        }
    }

    @Override
    public long restNanos(long nowNanos) {
        return hasRoom() ? notBeforeNanos - nowNanos : Long.MAX_VALUE;
    }

    private void begin(long nowNanos) {
        List<BackfillState> running = runs.refresh();
        List<Long> ids = running.stream().map(BackfillState::id).toList();
        sizes.keepOnly(ids);
        waits.keepOnly(ids);
        keyless.keepOnly(ids);
        if (running.isEmpty() && works.isEmpty()) {
            reader.disconnect();
        }
        while (reads().count() < MOST_READS) {
            List<BackfillState> free =
                    running.stream().flatMap(one -> nextChunk(one).stream()).toList();
            Optional<BackfillState> next = turns.next(free, nowNanos);
            if (next.isEmpty()) {
                // Limits the wait: another backfill may be started at any time.
                long wait = free.isEmpty() ? CHECK_NANOS : turns.waitNanos(free, nowNanos);
                notBeforeNanos = nowNanos + (running.isEmpty() ? IDLE_CHECK_NANOS : Math.min(CHECK_NANOS, wait));
                return;
            }
            begin(next.get(), nowNanos);
        }
    }

    /** Returns where a further chunk of the backfill may begin now. */
    private Optional<BackfillState> nextChunk(BackfillState stored) {
        Optional<BackfillState> next = Optional.of(stored);
        for (ChunkWork work : works) {
            next = work.of.id() == stored.id() ? work.next.filter(one -> work.read.allowsReadAhead()) : next;
        }
        return next.filter(
                one -> one.chunks() == 0 || reads().mapToInt(TableRead::weight).sum() < FULL_WEIGHT);
    }

    private void begin(BackfillState of, long nowNanos) {
        TableRead read = new TableRead(
                of,
                runs.of(of),
                sizes.request(of, turns.mostRows(of)),
                writer.lastVersion(),
                keyless.next(of),
                nowNanos);
        works.add(new ChunkWork(of, read));
        read.result = reader.submit(rows -> read.fetch(rows, forms, limit));
    }

    private void afterRead(ChunkWork now, long nowNanos) {
        ReadRows rows;
        try {
            rows = now.rows();
        } catch (CompletionException e) {
            failed(now, e, nowNanos);
            return;
        }
        now.read.readNanos = nowNanos;
        waits.end(now.of.id());
        sizes.adapt(now.of, now.read.result.join());
        now.read.run.read(now.read.result.join());
        List<ChunkWork> chunks = now.split();
        works.addAll(chunks.subList(1, chunks.size()));
        List<String> markers = chunks.stream().map(ChunkWork::marker).toList();
        now.read.marked =
                reader.submit(open -> open.mark(now.read.request, rows.of().shape(), markers));
        beginSoon(nowNanos);
    }

    private void afterMark(ChunkWork now, CompletableFuture<Boolean> marked, long nowNanos) {
        try {
            if (!marked.join()) {
                now.read.keyless.ifPresent(KeylessRun::spoil);
                again(now, nowNanos, RETRY_NANOS); // the table was altered since
            } else if (nowNanos - now.read.readNanos > LOST_NANOS) {
                again(now, nowNanos, 0);
            } else {
                waits.begin(now.of.id(), BEHIND, nowNanos);
            }
        } catch (CompletionException e) {
            failed(now, e, nowNanos);
        }
    }

    private void afterStored(ChunkWork now, CompletableFuture<?> stored, long nowNanos) {
        try {
            stored.join();
        } catch (CompletionException e) {
            failed(now, e, nowNanos);
            return;
        }
        lastProblem = Failure.NONE;
        waits.stored(now.of.id());
        now.read.storedRows += now.rows().events().size();
        end(now, nowNanos);
        turns.took(now.of, now.read.storedRows, now.read.begunNanos);
    }

    private void failed(ChunkWork now, CompletionException e, long nowNanos) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        if (SnapshotGate.hasRefused(cause)) {
            waits.awaitsTransaction(now.of.id(), String.valueOf(cause.getMessage()), nowNanos);
            Optional<SnapshotGate.Wait> wait = now.read.run.gate.waiting();
            again(now, nowNanos, wait.map(SnapshotGate.Wait::restNanos).orElse(0L));
            return;
        }
        if (cause instanceof BackfillRefused refused) {
            LOG.error(
                    "backfill {} of {}.{} failed: {}", now.of.id(), now.of.schema(), now.of.table(), refused.failure());
            // The reply does not matter: the next check reads the log's state.
            Outcomes.wake(log.failBackfill(now.of.id(), String.valueOf(cause.getMessage())), wake);
            again(now, nowNanos, AFTER_FAULT_NANOS);
            return;
        }
        Failure problem = Failure.thrown(cause);
        waits.failed(now.of.id(), problem, nowNanos);
        if (!problem.equals(lastProblem)) {
            LOG.warn("backfill {} of {}.{} is tried again: {}", now.of.id(), now.of.schema(), now.of.table(), problem);
            lastProblem = problem;
        }
        again(now, nowNanos, AFTER_FAULT_NANOS);
        if (!(cause instanceof SourceFault fault && fault.code().equals(RowReader.TABLE_LOCKED))) {
            // The fault does not concern this table only: the others have to wait too.
            reader.disconnect();
            keyless.keepOnly(List.of());
            faultUntilNanos = nowNanos + AFTER_FAULT_NANOS;
            notBeforeNanos = faultUntilNanos;
        }
    }

    private void again(ChunkWork now, long nowNanos, long afterNanos) {
        dropChunksAfter(now);
        turns.later(now.of, nowNanos + afterNanos);
        end(now, nowNanos);
    }

    private void end(ChunkWork now, long nowNanos) {
        works.remove(now);
        beginSoon(nowNanos);
    }

    private void beginSoon(long nowNanos) {
        notBeforeNanos = faultUntilNanos - nowNanos > 0 ? faultUntilNanos : nowNanos;
    }

    @Override
    public void close() {
        shownWaits.accept(Map.of());
        works.clear();
        reader.disconnect();
    }
}

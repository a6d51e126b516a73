package dev.penstock.replicator.backfill;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.PendingAppends;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.SourcePosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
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
 *   <li>takes a snapshot, and reads rows in it
 *   <li>commits a message to the stream; once it arrives, all earlier commits are recorded
 *   <li>appends the rows in the place of the message, without those whose change the snapshot did not see. Where the stream
 *       has only a part of such a row, because a large value was unchanged, the row from the snapshot has the rest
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
public final class Backfills implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(Backfills.class);

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /**
     * Interval of checks while there is no backfill: a source is quiet most of the time, and each check reads the log's
     * state.
     */
    private static final long IDLE_CHECK_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Delay before rows are read again because their snapshot was too old, or the table was altered. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long AFTER_FAULT_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** Time after which a missing message is sent again, with rows read again. */
    private static final long LOST_NANOS = TimeUnit.SECONDS.toNanos(120);

    /** Limit of reads under way. */
    private static final int MOST_READS = 6;

    /** At this {@linkplain TableRead#weight weight} only first reads begin: the rows and changes of large tables must not fill the memory. */
    private static final int FULL_WEIGHT = 3;

    private static final String BEHIND = "waits for the source to read the changes before it: the source is behind";

    private final ReplicatedLog log;
    private final AsyncRowReader reader;
    private final BatchAssembler batches;
    private final PendingAppends pendingAppends;
    private final TableVersions versions;
    private final NumberForms forms;
    private final EventLimit limit;
    private final Runnable wake;
    private final KeylessRuns keyless;
    private final DeliveredXids delivered = new DeliveredXids();
    private final List<ChunkWork> works = new ArrayList<>();

    private long notBeforeNanos;
    /** Time until which no chunk starts, after a fault of the server. */
    private long faultUntilNanos;

    private final BackfillScheduler turns;
    private final BackfillWaits waits = new BackfillWaits();
    private final ReadSizes sizes = new ReadSizes();

    /** Above all transactions that an earlier connection can have delivered, where commits wait for standbys. */
    private long firstXid = -1;

    private String lastProblem = "";

    public Backfills(
            ReplicatedLog log,
            SourceServer server,
            Executor reading,
            BatchAssembler batches,
            PendingAppends pendingAppends,
            TableVersions versions,
            NumberForms forms,
            EventLimit limit,
            Runnable wake,
            long nowNanos) {
        this.log = log;
        this.reader = new AsyncRowReader(server, reading, wake);
        this.batches = batches;
        this.pendingAppends = pendingAppends;
        this.versions = versions;
        this.forms = forms;
        this.limit = limit;
        this.wake = wake;
        this.turns = new BackfillScheduler(log::rowsAllowed);
        this.keyless = new KeylessRuns(log);
        this.notBeforeNanos = nowNanos;
        this.faultUntilNanos = nowNanos;
    }

    // ---- events of the stream ----

    public KeylessRuns keyless() {
        return keyless;
    }

    public void delivered(int xid) {
        delivered.add(xid);
    }

    /** True if a running chunk needs the changes of the table. */
    public boolean watches(String schema, String table) {
        for (ChunkWork work : works) {
            if (work.read.touched.isOf(schema, table)) {
                return true;
            }
        }
        return false;
    }

    /** Records a change, see {@link TouchedKeys#changed}. */
    public void changed(ChangeEvent event, byte[] keyBefore, TableRenderer table, @Nullable Tuple updated) {
        readsOf(table).forEach(read -> read.touched.changed(event, keyBefore, table, updated));
    }

    public void truncated(TableRenderer table, int xid) {
        readsOf(table).forEach(read -> read.touched.truncated(xid));
    }

    private Stream<TableRead> reads() {
        return works.stream().map(work -> work.read).distinct();
    }

    private boolean hasRoom() {
        return works.isEmpty() || reads().count() <= MOST_READS / 2;
    }

    private Stream<TableRead> readsOf(TableRenderer table) {
        return reads().filter(read ->
                read.touched.isOf(table.relation().schema(), table.relation().name()));
    }

    public boolean awaits(String marker) {
        return works.stream().anyMatch(work -> marker.equals(work.marker()));
    }

    /** Places the rows of a chunk at its message, which is alone in its transaction. */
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
        TouchedKeys.Evaluated evaluated = now.evaluate(rows);
        if (evaluated.count() == 0) {
            again(now, nowNanos, RETRY_NANOS);
            return;
        }
        List<ChangeEvent> fresh = evaluated.latest();
        if (!isNext(now, !fresh.isEmpty())) {
            again(now, nowNanos, 0);
            return;
        }
        if (evaluated.count() < rows.events().size()) {
            dropChunksAfter(now);
        }
        ReplicatedLog.Chunk chunk = now.chunk(rows.first(evaluated.count()));
        if (fresh.isEmpty()) {
            now.stored = log.advance(chunk);
        } else {
            EventSubject table = rows.events().get(0).subject();
            OptionalInt version = versions.ofBackfill(rows.of().relation(), table.keyColumns(), place, nowNanos);
            if (version.isEmpty()) {
                again(now, nowNanos, 0);
                return;
            }
            EventSubject subject = table.withVersion(version.getAsInt());
            EventBatch.Builder batch = batches.beginSeparate(nowNanos);
            for (int i = 0; i < fresh.size(); i++) {
                SourcePosition at =
                        new SourcePosition(place.at().epoch(), place.at().commitLsn(), i);
                batch.add(fresh.get(i).at(at, subject, place.commitMicros(), rows.isTruncate() ? 0 : place.xid()));
            }
            batch.endTransaction(place.end());
            batch.forGroup(now.groupId(rows));
            EventBatch built = batch.build();
            CompletableFuture<ReplicatedLog.AppendOutcome> outcome = log.append(chunk, built);
            batches.continueAfter(built.header().last());
            pendingAppends.add(built, outcome);
            now.stored = outcome;
            now.isAppended = true;
        }
        Outcomes.wake(now.stored, wake);
    }

    /** Returns whether the chunk continues a running backfill: where the log has it, or as a batch after the batch of the chunk before. */
    private boolean isNext(ChunkWork now, boolean hasBatch) {
        boolean followsBatch = hasBatch
                && works.stream()
                        .anyMatch(work -> work.isAppended
                                && work.next.filter(now::beginsAt).isPresent());
        return log.backfill(now.of.id())
                .filter(one -> one.phase() == Phase.RUNNING && (followsBatch || now.beginsAt(one)))
                .isPresent();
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

    /** Continues as far as possible without waiting. */
    public void step(long nowNanos) {
        for (ChunkWork work : List.copyOf(works)) {
            if (works.contains(work)) {
                advance(work, nowNanos);
            }
        }
        // Starts several at once: a look at the backfills costs as much as a small chunk.
        if (hasRoom() && nowNanos - notBeforeNanos >= 0) {
            begin(nowNanos);
        }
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

    /** Causes of unusually long waits, by number of the backfill. */
    public Map<Long, String> waits(long nowNanos) {
        return waits.shown(nowNanos);
    }

    /** Time until the next step if nothing wakes the caller. */
    public long restNanos(long nowNanos) {
        return hasRoom() ? notBeforeNanos - nowNanos : Long.MAX_VALUE;
    }

    private void begin(long nowNanos) {
        List<BackfillState> running = log.backfills().stream()
                .filter(one -> one.phase() == Phase.RUNNING && !isOfDocuments(one))
                .toList();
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

    private boolean isOfDocuments(BackfillState one) {
        return log.documents()
                .flatMap(documents -> documents.definition(one.table()))
                .filter(state -> state.definition().table().schema().equals(one.schema()))
                .isPresent();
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
                of, sizes.request(of, turns.mostRows(of)), delivered.untilNow(), keyless.next(of), nowNanos);
        works.add(new ChunkWork(of, read));
        read.result = reader.submit(rows -> read.run(rows, forms, limit));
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
        if (now.read.keyless.filter(KeylessRun::isPlaced).isEmpty() && !isTrusted(now, rows)) {
            waits.begin(now.of.id(), unseen(rows.of().snapshot()), nowNanos);
            again(now, nowNanos, RETRY_NANOS);
            return;
        }
        waits.end(now.of.id());
        sizes.adapt(now.of, now.read.result.join());
        if (rows.events().isEmpty() && !isNext(now, false)) {
            // Without a batch it must wait until the chunk before it is stored.
            if (works.stream().noneMatch(work -> work.next.filter(now::beginsAt).isPresent())) {
                again(now, nowNanos, 0);
            }
            return;
        }
        if (rows.events().isEmpty()) {
            now.stored = log.advance(now.chunk(rows));
            Outcomes.wake(now.stored, wake);
            return;
        }
        List<ChunkWork> chunks = now.split();
        works.addAll(chunks.subList(1, chunks.size()));
        List<String> markers = chunks.stream().map(ChunkWork::marker).toList();
        now.read.marked =
                reader.submit(open -> open.mark(now.read.request, rows.of().shape(), markers));
        beginSoon(nowNanos);
    }

    /**
     * True if the snapshot sees everything that the stream delivered before it began to record changes. Deliveries of
     * an earlier connection are not known one by one: where commits wait for standbys, all transactions that were open
     * at the start of this connection have to be over.
     */
    private boolean isTrusted(ChunkWork now, ReadRows rows) {
        if (firstXid < 0) {
            firstXid = rows.of().nextXid();
        }
        Snapshot snapshot = rows.of().snapshot();
        return snapshot.xmin() >= firstXid && now.read.before.areSeenBy(snapshot);
    }

    private static String unseen(Snapshot snapshot) {
        int xid = (int) snapshot.xmin();
        return "waits for transaction " + Integer.toUnsignedString(xid) + " of the database to end: SELECT * FROM"
                + " pg_stat_activity WHERE backend_xid = '" + Integer.toUnsignedString(xid)
                + "' shows who has it open, or pg_prepared_xacts";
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
        lastProblem = "";
        waits.stored(now.of.id());
        now.read.storedRows += now.rows().events().size();
        end(now, nowNanos);
        turns.took(now.of, now.read.storedRows, now.read.begunNanos);
    }

    private void failed(ChunkWork now, CompletionException e, long nowNanos) {
        Throwable cause = e.getCause() == null ? e : e.getCause();
        if (cause instanceof BackfillRefused) {
            LOG.error(
                    "backfill {} of {}.{} failed: {}",
                    now.of.id(),
                    now.of.schema(),
                    now.of.table(),
                    ForeignText.beforeQuote(cause.getMessage()));
            // The reply does not matter: the next check reads the log's state.
            Outcomes.wake(log.failBackfill(now.of.id(), String.valueOf(cause.getMessage())), wake);
            again(now, nowNanos, AFTER_FAULT_NANOS);
            return;
        }
        String problem = cause instanceof SourceFault ? String.valueOf(cause.getMessage()) : cause.toString();
        waits.failed(now.of.id(), problem, nowNanos);
        if (!problem.equals(lastProblem)) {
            LOG.warn(
                    "backfill {} of {}.{} is tried again: {}",
                    now.of.id(),
                    now.of.schema(),
                    now.of.table(),
                    ForeignText.beforeQuote(problem));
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
        works.clear();
        reader.disconnect();
    }
}

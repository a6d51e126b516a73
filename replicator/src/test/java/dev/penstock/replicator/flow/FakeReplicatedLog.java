package dev.penstock.replicator.flow;

import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * In-memory log of one source with the rules of the real one: compare-and-append, bound, intent, ready, stop. Every
 * command passes a {@link Transport}, which decides when, and whether, it is applied and answered.
 */
class FakeReplicatedLog implements ReplicatedLog {

    /** Set while the disk is full. */
    volatile Optional<RetryLater> refusal = Optional.empty();

    volatile Optional<BackupHold> hold = Optional.empty();

    volatile Optional<ClusterHistory> history = Optional.empty();
    volatile SlotClaim claim = SlotClaim.NONE;

    /** Carries commands to the log, and replies back. */
    interface Transport {
        <T> CompletableFuture<T> carry(Supplier<T> command);
    }

    /** Applies and replies at once. */
    static final Transport DIRECT = new Transport() {
        @Override
        public <T> CompletableFuture<T> carry(Supplier<T> command) {
            return CompletableFuture.completedFuture(command.get());
        }
    };

    private final FakeSource source;
    private final Transport transport;
    private final boolean compares;
    private final boolean keeps;
    private final List<EventBatch> batches = new ArrayList<>();
    private final FakeBackfills backfills = new FakeBackfills();
    private List<String> tables = List.of();
    private long endOffset;
    private volatile StreamTables versions = StreamTables.EMPTY;
    private long schemaEvents;

    FakeReplicatedLog(String source, Transport transport) {
        this(source, transport, true, true);
    }

    /** Log that only counts, for loads that do not fit into memory. */
    static FakeReplicatedLog counting(String source) {
        return new FakeReplicatedLog(source, DIRECT, true, false);
    }

    /** @param compares false for the sabotaged log, which appends everything */
    FakeReplicatedLog(String source, Transport transport, boolean compares) {
        this(source, transport, compares, true);
    }

    private FakeReplicatedLog(String source, Transport transport, boolean compares, boolean keeps) {
        this.keeps = keeps;
        this.source = new FakeSource(source);
        this.transport = transport;
        this.compares = compares;
    }

    private CompletableFuture<Outcome> applying(Supplier<Outcome> command) {
        return transport.carry(() -> {
            synchronized (this) {
                return command.get();
            }
        });
    }

    synchronized List<EventBatch> batches() {
        return List.copyOf(batches);
    }

    /** Returns the events as a reader gets them that does not ask for schema events. */
    synchronized List<ChangeEvent> events() {
        List<ChangeEvent> events = allEvents();
        events.removeIf(event -> event.action() == Action.SCHEMA);
        return events;
    }

    synchronized List<ChangeEvent> allEvents() {
        List<ChangeEvent> events = new ArrayList<>();
        for (EventBatch batch : batches) {
            for (int i = 0; i < batch.size(); i++) {
                events.add(batch.event(i));
            }
        }
        return events;
    }

    @Override
    public synchronized long endOffset() {
        return endOffset;
    }

    @Override
    public synchronized Optional<Batch> batchAt(long offset) {
        long base = 0;
        for (EventBatch batch : batches) {
            if (offset < base + batch.size() && !isTrimmed) {
                return Optional.of(new Batch(base, batch.header(), versions, size -> batch));
            }
            base += batch.size();
        }
        return Optional.empty();
    }

    synchronized long eventCount() {
        return endOffset - schemaEvents;
    }

    volatile int featureLevel = Feature.LATEST_LEVEL;

    @Override
    public boolean mayStore(Feature feature) {
        return feature.isIn(featureLevel);
    }

    volatile int restoredAtLevel = Feature.LATEST_LEVEL;

    /** No backfill gets a chunk with this number. */
    volatile long pausesAtChunk = -1;

    volatile int rowsPerRead = Integer.MAX_VALUE;

    @Override
    public int rowsAllowed(BackfillState backfill) {
        return backfill.chunks() == pausesAtChunk ? 0 : rowsPerRead;
    }

    /** The group that takes backfills of tables without a key. */
    volatile OptionalInt copy = OptionalInt.empty();

    @Override
    public int restoredAtLevel() {
        return restoredAtLevel;
    }

    volatile LargeValues largeValues = LargeValues.OF_OLD_SOURCE;

    @Override
    public LargeValues largeValues() {
        return largeValues;
    }

    @Override
    public synchronized void recordOmissions(String table, Map<String, Long> sizes) {
        sizes.forEach(
                (column, bytes) -> largeValues = largeValues.with(new LargeValues.Omitted(table, column, bytes, 0)));
    }

    @Override
    public Optional<OffsetRange> lastTransaction() {
        return Optional.empty();
    }

    /** Set as if retention had deleted all events. */
    volatile boolean isTrimmed;

    @Override
    public synchronized Optional<StoredCommit> commitAt(SourcePosition position) {
        return batches.stream()
                .filter(batch -> !isTrimmed && batch.header().last().equals(position))
                .findFirst()
                .map(batch -> new StoredCommit(
                        batch.columns().commitMicros(batch.size() - 1),
                        batch.columns().isLoneMessage(batch.size() - 1)));
    }

    volatile boolean leasesAreLate;

    @Override
    public Optional<BackupHold> backupHold(SourceState of) {
        return hold;
    }

    @Override
    public Optional<RetryLater> refusal() {
        return refusal;
    }

    @Override
    public boolean delaysConsumers() {
        return leasesAreLate;
    }

    @Override
    public boolean expectsGroups() {
        return false;
    }

    @Override
    public Optional<RetryLater> slotRefusal(boolean exists) {
        return Optional.empty();
    }

    @Override
    public Map<String, String> messageMarks(String prefix, QueueMessage message) {
        return Map.of();
    }

    @Override
    public Optional<DocumentLog> documents() {
        return Optional.empty();
    }

    @Override
    public boolean isOfDocuments(BackfillState backfill) {
        return false;
    }

    volatile boolean retraces;

    /** The end of the log when it diverged. */
    volatile long divergedAt = -1;

    @Override
    public boolean retraces() {
        return retraces;
    }

    @Override
    public CompletableFuture<Outcome> diverge() {
        return transport.carry(() -> {
            if (retraces) {
                divergedAt = eventCount();
                retraces = false;
            }
            return new Outcome.Accepted();
        });
    }

    synchronized int bounds() {
        return source.bounds;
    }

    @Override
    public synchronized Optional<SourceState> state() {
        return Optional.ofNullable(source.state);
    }

    synchronized void put(SourceState forced) {
        source.state = forced;
    }

    @Override
    public CompletableFuture<Outcome> confirmLeadership() {
        return transport.carry(Outcome.Accepted::new);
    }

    @Override
    public CompletableFuture<Outcome> recordIntent(String database, String slot, String publication) {
        return applying(() -> source.applyIntent(database, slot, publication));
    }

    @Override
    public CompletableFuture<Outcome> recordReady(String systemId, int timeline, Lsn consistentPoint) {
        return applying(() -> source.applyReady(systemId, timeline, consistentPoint));
    }

    @Override
    public CompletableFuture<AppendOutcome> append(EventBatch batch) {
        return transport.carry(() -> applyAppend(batch));
    }

    @Override
    public CompletableFuture<AppendOutcome> append(List<TableVersion> next, EventBatch batch) {
        return transport.carry(() -> applyAppend(next, batch));
    }

    @Override
    public CompletableFuture<Outcome> recordVersions(SourcePosition previous, List<TableVersion> next) {
        return transport.carry(() -> applyVersions(previous, next));
    }

    @Override
    public StreamTables tables() {
        return versions;
    }

    private synchronized Outcome applyVersions(SourcePosition previous, List<TableVersion> next) {
        SourceState was = state().orElseThrow();
        if (was.phase() != SourceState.Phase.READY
                || !was.last().equals(previous)
                || next.get(0).number() != versions.lastNumber() + 1) {
            return new Outcome.Refused("the source is at " + was.last());
        }
        List<StreamTables.Stored> all = new ArrayList<>(versions.all());
        next.forEach(version -> all.add(new StreamTables.Stored(version, endOffset, 0, 0)));
        versions = new StreamTables(versions.revision() + 1, all);
        return new Outcome.Accepted();
    }

    @Override
    public CompletableFuture<AppendOutcome> stop(String reason, EventBatch gap) {
        return transport.carry(() -> applyStop(reason, gap));
    }

    private synchronized AppendOutcome applyStop(String reason, EventBatch gap) {
        AppendOutcome outcome = applyAppend(gap);
        if (outcome instanceof AppendOutcome.Stored) {
            source.state = state().orElseThrow().stopped(reason);
        }
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> resume(
            SourcePosition previous, int epoch, String systemId, int timeline, Lsn consistentPoint) {
        return applying(() -> source.applyResume(previous, epoch, systemId, timeline, consistentPoint));
    }

    synchronized void backfillForGroup(String schema, String table, int groupId) {
        backfills.update(backfill(schema, table, "", 0), begun -> begun.forGroup(groupId));
    }

    /** Starts a backfill, as an operator does. */
    synchronized long backfill(String schema, String table, String where, int rowsPerSecond) {
        return backfills.start(schema, table, where, rowsPerSecond);
    }

    synchronized void change(long id, Phase to) {
        backfills.update(id, was -> was.with(to, "", 0));
    }

    @Override
    public synchronized List<String> publishedTables() {
        return tables;
    }

    @Override
    public CompletableFuture<Outcome> recordTables(List<String> publishedTables) {
        return transport.carry(() -> applyTables(publishedTables));
    }

    private synchronized Outcome applyTables(List<String> publishedTables) {
        tables = publishedTables;
        return new Outcome.Accepted();
    }

    @Override
    public synchronized List<BackfillState> backfills() {
        return backfills.all();
    }

    @Override
    public synchronized Optional<BackfillState> backfill(long id) {
        return backfills.get(id);
    }

    @Override
    public CompletableFuture<AppendOutcome> append(Chunk chunk, EventBatch rows) {
        return transport.carry(() -> applyChunk(chunk, rows));
    }

    private synchronized AppendOutcome applyChunk(Chunk chunk, EventBatch rows) {
        if (!backfills.isNext(chunk)) {
            return new AppendOutcome.Refused("the backfill is not at this chunk");
        }
        AppendOutcome outcome = applyAppend(rows);
        if (outcome instanceof AppendOutcome.Stored) {
            backfills.move(chunk);
        }
        return outcome;
    }

    @Override
    public CompletableFuture<Outcome> advance(Chunk chunk) {
        return transport.carry(() -> applyPass(chunk));
    }

    @Override
    public OptionalInt copyFor(BackfillState backfill) {
        return copy;
    }

    private synchronized Outcome applyPass(Chunk chunk) {
        if (!backfills.isNext(chunk)) {
            return new Outcome.Refused("the backfill is not at this chunk");
        }
        backfills.move(chunk);
        return new Outcome.Accepted();
    }

    @Override
    public CompletableFuture<Outcome> failBackfill(long backfill, String reason) {
        return applying(() -> {
            backfills.update(backfill, was -> was.with(Phase.FAILED, reason, 0));
            return new Outcome.Accepted();
        });
    }

    private synchronized AppendOutcome applyAppend(List<TableVersion> next, EventBatch batch) {
        if (applyVersions(batch.header().previous(), next) instanceof Outcome.Refused && compares) {
            return new AppendOutcome.Mismatch(state().orElseThrow().last());
        }
        schemaEvents += IntStream.range(0, batch.size())
                .filter(i -> batch.columns().action(i) == Action.SCHEMA)
                .count();
        return applyAppend(batch);
    }

    private synchronized AppendOutcome applyAppend(EventBatch batch) {
        SourceState was = source.state;
        if (was == null || was.phase() != SourceState.Phase.READY) {
            return new AppendOutcome.Refused("the source is not ready");
        }
        if (compares && !batch.header().previous().equals(was.last())) {
            return batch.header().last().isAfter(was.last())
                    ? new AppendOutcome.Mismatch(was.last())
                    : new AppendOutcome.Duplicate(was.last());
        }
        if (keeps) {
            batches.add(batch);
        }
        long base = endOffset;
        endOffset += batch.size();
        source.state = was.movedTo(
                batch.header().last(),
                batch.header().endsTransaction(),
                was.bound().max(batch.header().endLsn()));
        return new AppendOutcome.Stored(base, endOffset);
    }

    @Override
    public CompletableFuture<Outcome> recordTimeline(SourcePosition previous, int timeline) {
        return applying(() -> source.applyTimeline(previous, timeline));
    }

    @Override
    public CompletableFuture<Outcome> raiseBound(SourcePosition previous, Lsn bound) {
        return applying(() -> source.applyBound(previous, bound));
    }

    @Override
    public Optional<ClusterHistory> history() {
        return history;
    }

    @Override
    public SlotClaim slotClaim() {
        return claim;
    }

    @Override
    public CompletableFuture<Outcome> recordClaim(SlotClaim next) {
        return transport.carry(() -> {
            claim = next;
            return new Outcome.Accepted();
        });
    }
}

package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.ReadWhenApplied;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.engine.events.StartLookup;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.replicator.envelope.QueueMessage;
import dev.penstock.replicator.log.DocumentLog;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/**
 * The log of one leader's replicator, in Raft. Every command carries the term in which the replicator was started:
 * one that is late must not be stamped with a later term of the same node. Encodes batches on the caller's thread, which is
 * the replicator's.
 */
public final class RaftReplicatedLog implements ReplicatedLog {

    private static final int UNKNOWN = -1;
    private static final String DISK_FULL = "disk_full";

    private final String source;
    private final CommandSubmitter submitter;
    private final AppliedState state;
    private final long term;
    private final SlotGuard guard;
    private final ToIntFunction<BackfillState> pace;
    private final ReadWhenApplied<List<BackfillState>> backfills;
    private int streamId = UNKNOWN;

    /** The last feature level that was read. A level never falls. */
    private volatile int featureLevel;

    private volatile CompletableFuture<?> lastProposal = CompletableFuture.completedFuture(null);

    public RaftReplicatedLog(String source, CommandSubmitter submitter, AppliedState state, long term) {
        this(source, submitter, state, term, SlotGuard.NONE, any -> Integer.MAX_VALUE);
    }

    RaftReplicatedLog(
            String source,
            CommandSubmitter submitter,
            AppliedState state,
            long term,
            SlotGuard guard,
            ToIntFunction<BackfillState> pace) {
        this.pace = pace;
        this.guard = guard;
        this.source = source;
        this.submitter = submitter;
        this.state = state;
        this.term = term;
        this.backfills = new ReadWhenApplied<>(
                state,
                view -> view.source(source)
                        .map(of -> view.backfills(of.streamId()))
                        .orElse(List.of()));
    }

    /** Completes when all that was proposed for the stream so far is applied or has failed. */
    CompletableFuture<?> settled() {
        return lastProposal.handle((result, failure) -> this);
    }

    private CompletableFuture<CommandSubmitter.SubmitResult> propose(Command command) {
        CompletableFuture<CommandSubmitter.SubmitResult> proposal = submitter.append(command, term);
        lastProposal = proposal;
        return proposal;
    }

    @Override
    public Optional<SourceState> state() {
        try (MachineView view = state.openView()) {
            return view.source(source);
        }
    }

    @Override
    public CompletableFuture<Outcome> confirmLeadership() {
        return submitter.submit(List.of(new Command.Mark()), term).thenApply(applied -> new Outcome.Accepted());
    }

    @Override
    public CompletableFuture<Outcome> recordIntent(String database, String slot, String publication) {
        return submit(new Command.SourceIntent(source, database, slot, publication));
    }

    @Override
    public Optional<ClusterHistory> history() {
        return state.history();
    }

    @Override
    public boolean mayStore(Feature feature) {
        if (!feature.isIn(featureLevel)) {
            featureLevel = state.featureLevel();
        }
        return feature.isIn(featureLevel);
    }

    @Override
    public int restoredAtLevel() {
        return state.restoredAtLevel();
    }

    @Override
    public SlotClaim slotClaim() {
        return state.takeover().claim(source);
    }

    @Override
    public CompletableFuture<Outcome> recordClaim(SlotClaim claim) {
        return submit(new HistoryCommand.ClaimSlot(source, claim));
    }

    @Override
    public CompletableFuture<Outcome> recordReady(String systemId, int timeline, Lsn consistentPoint) {
        return submit(new Command.SourceReady(streamId(), systemId, timeline, consistentPoint));
    }

    @Override
    public CompletableFuture<Outcome> raiseBound(SourcePosition previous, Lsn bound) {
        return propose(new Command.SourceBound(streamId(), previous, bound))
                .handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    /** Behind the appends that were proposed before, which it is compared with. */
    @Override
    public CompletableFuture<Outcome> recordTimeline(SourcePosition previous, int timeline) {
        return propose(new Command.SourceTimeline(streamId(), previous, timeline))
                .handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    @Override
    public CompletableFuture<AppendOutcome> append(EventBatch batch) {
        return propose(new Command.Append(streamId(), BatchCodec.encode(batch)))
                .handle((result, failure) -> appendOutcomeOf(reply(result, failure)));
    }

    @Override
    public CompletableFuture<AppendOutcome> append(List<TableVersion> versions, EventBatch batch) {
        Command command = new VersionCommand.AppendVersions(
                streamId(), batch.header().previous(), versions, BatchCodec.encode(batch));
        return propose(command).handle((result, failure) -> appendOutcomeOf(reply(result, failure)));
    }

    @Override
    public CompletableFuture<Outcome> recordVersions(SourcePosition previous, List<TableVersion> versions) {
        Command command = new VersionCommand.AppendVersions(streamId(), previous, versions, new byte[0]);
        return propose(command).handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    @Override
    public StreamTables tables() {
        try (MachineView view = state.openView()) {
            return view.tables(streamId());
        }
    }

    @Override
    public CompletableFuture<Outcome> resume(
            SourcePosition previous, int epoch, String systemId, int timeline, Lsn consistentPoint) {
        SourceState now = state().orElseThrow();
        Command command = new Command.ResumeSource(
                now.streamId(), previous, epoch, now.slot(), systemId, timeline, consistentPoint);
        return propose(command).handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    @Override
    public List<String> publishedTables() {
        try (MachineView view = state.openView()) {
            return view.source(source)
                    .map(of -> view.publishedTables(of.streamId()))
                    .orElse(List.of());
        }
    }

    @Override
    public CompletableFuture<Outcome> recordTables(List<String> publishedTables) {
        return submit(new Command.SourceTables(streamId(), publishedTables));
    }

    @Override
    public LargeValues largeValues() {
        try (MachineView view = state.openView()) {
            return view.largeValues(streamId());
        }
    }

    @Override
    public void recordOmissions(String table, Map<String, Long> sizes) {
        List<Command> commands = sizes.entrySet().stream()
                .limit(LargeValues.MAX_COLUMNS)
                .<Command>map(one -> new Command.RecordOmission(streamId(), table, one.getKey(), one.getValue()))
                .toList();
        var unused = submitter.submit(commands, term);
    }

    @Override
    public Optional<OffsetRange> lastTransaction() {
        try (MachineView view = state.openView()) {
            StreamState stream = view.stream(streamId()).orElseThrow();
            SourcePosition last = view.source(streamId()).orElseThrow().last();
            long first = new StartLookup(new BatchCache(0))
                    .ofPosition(view, stream, SourcePosition.firstOf(last.epoch(), last.commitLsn()));
            return first == stream.end()
                    ? Optional.empty()
                    : Optional.of(new OffsetRange(
                            Offsets.format(stream.shown(first)), Offsets.format(stream.shown(stream.end() - 1))));
        }
    }

    @Override
    public Optional<StoredCommit> commitAt(SourcePosition position) {
        try (MachineView view = state.openView()) {
            BatchCache batches = new BatchCache(0);
            long offset = new StartLookup(batches)
                    .ofPosition(view, view.stream(streamId()).orElseThrow(), position);
            return batches.at(view, streamId(), offset).flatMap(batch -> {
                int i = Math.toIntExact(offset - batch.baseOffset());
                return Optional.of(batch.columns())
                        .filter(columns -> columns.position(i).equals(position))
                        .map(columns -> new StoredCommit(columns.commitMicros(i), columns.isLoneMessage(i)));
            });
        }
    }

    @Override
    public long endOffset() {
        try (MachineView view = state.openView()) {
            return view.stream(streamId()).orElseThrow().end();
        }
    }

    @Override
    public Optional<Batch> batchAt(long offset) {
        try (MachineView view = state.openView()) {
            return view.batchAt(streamId(), offset).map(RaftReplicatedLog::batch);
        }
    }

    private static Batch batch(StoredBatch stored) {
        BatchHeader header = BatchCodec.header(stored.encoded());
        return new Batch(stored.baseOffset(), header, stored.tables(), beforeRead -> {
            EventBatch.Columns columns = BatchCodec.columns(stored.encoded());
            beforeRead.accept(columns.unpackedBytes());
            return new EventBatch(header, columns, BatchCodec.bodies(stored.encoded(), columns));
        });
    }

    @Override
    public List<BackfillState> backfills() {
        return backfills.get();
    }

    @Override
    public int rowsAllowed(BackfillState backfill) {
        return backfill.paced() ? pace.applyAsInt(backfill) : Integer.MAX_VALUE;
    }

    @Override
    public OptionalInt copyFor(BackfillState backfill) {
        try (MachineView view = state.openView()) {
            return ExclusiveBackfills.onlyRecipient(view, backfill).filter(ExclusiveBackfills::replacesRows).stream()
                    .mapToInt(GroupState::id)
                    .findFirst();
        }
    }

    @Override
    public Optional<BackfillState> backfill(long id) {
        try (MachineView view = state.openView()) {
            return view.source(source).flatMap(of -> view.backfill(of.streamId(), id));
        }
    }

    @Override
    public CompletableFuture<AppendOutcome> append(Chunk chunk, EventBatch rows) {
        return propose(command(chunk, BatchCodec.encode(rows)))
                .handle((result, failure) -> appendOutcomeOf(reply(result, failure)));
    }

    @Override
    public CompletableFuture<Outcome> advance(Chunk chunk) {
        return propose(command(chunk, new byte[0])).handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    @Override
    public Optional<DocumentLog> documents() {
        return Optional.of(new RaftDocumentLog(streamId(), submitter, state, term));
    }

    @Override
    public boolean isOfDocuments(BackfillState backfill) {
        return documents()
                .flatMap(documents -> documents.definition(backfill.table()))
                .filter(stored -> stored.definition().table().schema().equals(backfill.schema()))
                .isPresent();
    }

    @Override
    public boolean retraces() {
        try (MachineView view = state.openView()) {
            return view.numbering(streamId()).retraces();
        }
    }

    @Override
    public CompletableFuture<Outcome> diverge() {
        return propose(new HistoryCommand.Diverge(streamId()))
                .handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    private Command command(Chunk chunk, byte[] batch) {
        return new BackfillCommand.BackfillChunk(
                streamId(),
                chunk.backfill(),
                chunk.number(),
                chunk.cursor(),
                chunk.rows(),
                chunk.estimate(),
                chunk.last(),
                batch);
    }

    @Override
    public CompletableFuture<Outcome> failBackfill(long backfill, String reason) {
        return submit(new BackfillCommand.ChangeBackfill(streamId(), backfill, BackfillState.Phase.FAILED, reason));
    }

    @Override
    public CompletableFuture<AppendOutcome> stop(String reason, EventBatch gap) {
        return propose(new Command.StopSource(streamId(), gap.header().previous(), reason, BatchCodec.encode(gap)))
                .handle((result, failure) -> appendOutcomeOf(reply(result, failure)));
    }

    @Override
    public Map<String, String> messageMarks(String prefix, QueueMessage message) {
        return message.marksIn(() -> isFifo(prefix));
    }

    private boolean isFifo(String prefix) {
        try (MachineView view = state.openView()) {
            return view.group(QueueConfig.queueOf(prefix))
                    .or(() -> view.group(QueueConfig.groupOf(prefix)))
                    .filter(queue -> queue.config().ordering() == GroupConfig.Ordering.KEY)
                    .isPresent();
        }
    }

    @Override
    public boolean delaysConsumers() {
        return submitter.areLeasesLate();
    }

    @Override
    public boolean expectsGroups() {
        return submitter.expectsGroups(streamId);
    }

    @Override
    public Optional<RetryLater> refusal() {
        return submitter.diskShortage().map(shortage -> new RetryLater(DISK_FULL, shortage));
    }

    @Override
    public Optional<BackupHold> backupHold(SourceState of) {
        return guard.hold().apply(of);
    }

    @Override
    public Optional<RetryLater> slotRefusal(boolean exists) {
        return guard.refusal().apply(exists);
    }

    /** A source keeps its stream. */
    private int streamId() {
        if (streamId == UNKNOWN) {
            streamId = state().orElseThrow(() -> new IllegalStateException(
                            "expected source '" + source + "' to have its intent in the log before any other fact"))
                    .streamId();
        }
        return streamId;
    }

    private CompletableFuture<Outcome> submit(Command command) {
        return submitter.submit(List.of(command), term).handle((result, failure) -> outcomeOf(reply(result, failure)));
    }

    static Reply reply(CommandSubmitter.@Nullable SubmitResult result, @Nullable Throwable failure) {
        if (result != null) {
            return result.replies().get(0);
        }
        Throwable cause = failure instanceof CompletionException wrapped ? wrapped.getCause() : failure;
        if (cause instanceof SubmitFailed failed && failed.reason() == SubmitFailed.Reason.DISK_FULL) {
            throw new RetryLater(DISK_FULL, String.valueOf(failed.getMessage()));
        }
        throw new CompletionException(cause);
    }

    static Outcome outcomeOf(Reply reply) {
        if (reply instanceof Reply.Done || reply instanceof Reply.SourceOpened) {
            return new Outcome.Accepted();
        }
        if (reply instanceof Reply.Mismatch mismatch) {
            return new Outcome.Refused("the source is at " + mismatch.last());
        }
        if (reply instanceof Reply.Rejected rejected) {
            return new Outcome.Refused(rejected.reason() + ": " + rejected.detail());
        }
        throw new IllegalStateException("expected a reply to a fact of a source, but got " + reply);
    }

    static AppendOutcome appendOutcomeOf(Reply reply) {
        if (reply instanceof Reply.Appended appended) {
            return new AppendOutcome.Stored(appended.baseOffset(), appended.endOffset());
        }
        if (reply instanceof Reply.Duplicate duplicate) {
            return new AppendOutcome.Duplicate(duplicate.last());
        }
        if (reply instanceof Reply.Mismatch mismatch) {
            return new AppendOutcome.Mismatch(mismatch.last());
        }
        if (reply instanceof Reply.Rejected rejected) {
            return new AppendOutcome.Refused(rejected.reason() + ": " + rejected.detail());
        }
        throw new IllegalStateException("expected a reply to an append, but got " + reply);
    }
}

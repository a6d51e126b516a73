package dev.penstock.storage.machine;

import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandBatch;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.DocumentCommand;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.SkippedEntry;
import dev.penstock.storage.table.KnownBackupTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.SkippedEntryTable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/**
 * Replicated state machine: applies entries, returns replies, and changes the state in one write per entry, which
 * includes the applied index. Deterministic: the same entries give the same rows, replies and digest on every node at
 * any time. Reads no payload, clock, configuration or random number. A refusal is a reply; an exception means that the
 * state cannot be trusted and the node must stop.
 *
 * <p>One thread at a time calls {@link #apply} and {@link #skipEntry}, in the order of the log; any thread calls the
 * rest.
 */
public final class Machine {

    private final KeyValueStore store;
    private final Transaction.Checks checks;
    private final MachineState state;
    private final DueTimes dueTimes;
    private final SourceHandler sources;
    private final AddedSourceHandler addedSources;
    private final StreamHandler streams;
    private final AppendHandler appends;
    private final VersionHandler versions;
    private final BackfillHandler backfills;
    private final DocumentHandler documents;
    private final ExclusiveBackfillHandler exclusiveBackfills;
    private final GroupHandler groups;
    private final UpdateHandler updates;
    private final OrderHandler orders;
    private final PartsHandler parts;
    private final GrantHandler grants;
    private final AttemptHandler attempts;
    private final OpenAttempts openAttempts;
    private final AcknowledgeHandler acknowledges;
    private final ExpiryHandler expiry;
    private final DeadLetterHandler deadLetters;
    private final MoveHandler moves;
    private final SweepHandler sweeps;
    private final TrimHandler trims;
    private final DiskShareHandler diskShares;
    private final HistoryHandler histories;
    private final FillHandler fills;
    private final ReplayHandler replays;
    private final ApiKeyHandler keys = new ApiKeyHandler();
    private final VersionCache versionCache = new VersionCache();
    private volatile MetaTable.Progress progress;
    private volatile long clockMillis;
    private volatile int featureLevel;
    private volatile long streamBytes;
    private boolean broken;

    /** Loads the small tables of the store; refuses rows of a newer format. */
    public Machine(KeyValueStore store) {
        this(store, Transaction.Checks.TRUSTING);
    }

    /** @param checks {@code FULL} reads every prior row: for tests */
    public Machine(KeyValueStore store, Transaction.Checks checks) {
        this.store = store;
        this.checks = checks;
        progress = MetaTable.progress(store);
        state = MachineState.load(store);
        requireKnownLevel(state.counters().featureLevel());
        clockMillis = state.counters().clockMillis();
        featureLevel = state.counters().featureLevel();
        streamBytes = state.streamBytes();
        dueTimes = DueTimes.load(store);
        DeadLetters stored = new DeadLetters(state);
        openAttempts = new OpenAttempts(store);
        LeasedRanges ranges = new LeasedRanges(state, dueTimes, openAttempts);
        UnsettledMessages messages = new UnsettledMessages(state, dueTimes, ranges, stored, openAttempts);
        histories = new HistoryHandler(state, store);
        sources = new SourceHandler(state, histories);
        addedSources = new AddedSourceHandler(state);
        replays = new ReplayHandler(state, messages);
        orders = new OrderHandler(state, messages);
        streams = new StreamHandler(state, replays);
        fills = new FillHandler(state);
        DeduplicationWindow recent = new DeduplicationWindow(store);
        appends = new AppendHandler(state, new Deduplication(state, recent), histories);
        versions = new VersionHandler(state, appends);
        backfills = new BackfillHandler(state, appends, histories);
        documents = new DocumentHandler(state, appends, histories);
        exclusiveBackfills = new ExclusiveBackfillHandler(state);
        groups = new GroupHandler(state);
        updates = new UpdateHandler(state);
        parts = new PartsHandler(groups, updates);
        LateReceipts late = new LateReceipts(state, messages, ranges);
        grants = new GrantHandler(state, messages, ranges, late);
        attempts = new AttemptHandler(state, messages, grants, openAttempts, new RecentAttempts(messages, recent));
        acknowledges = new AcknowledgeHandler(state, messages, ranges, openAttempts, late);
        expiry = new ExpiryHandler(state, messages, ranges, dueTimes);
        deadLetters = new DeadLetterHandler(state, messages, stored);
        moves = new MoveHandler(state, deadLetters);
        sweeps = new SweepHandler(messages, ranges, stored);
        trims = new TrimHandler(state, messages, replays);
        diskShares = new DiskShareHandler(state, trims);
    }

    /** Raft index of the last applied entry, -1 before the first. */
    public long appliedIndex() {
        return progress.index();
    }

    public long appliedTerm() {
        return progress.term();
    }

    /** Log time as of the last applied entry, milliseconds. */
    public long clockMillis() {
        return clockMillis;
    }

    /**
     * Feature level of all members as of the last applied entry: commands and rows of a later level cannot exist yet.
     */
    public int featureLevel() {
        return featureLevel;
    }

    /** Size of the batches of all streams as of the last applied entry, dead letters included. */
    public long streamBytes() {
        return streamBytes;
    }

    /** Digest over all state rows as of the last applied entry. */
    public long stateDigest() {
        return progress.digest();
    }

    /** Consistent view of the applied state. Any thread may open it, and closes it soon. */
    public MachineView openView() {
        return new MachineView(store.openView(), versionCache);
    }

    /**
     * Copies the state of one moment during this call; complete and on disk on return. Any thread, beside the apply
     * thread. Frees the space of batches trimmed before: a crash cannot bring them back, since the store is on disk up
     * to that moment too.
     */
    public void checkpoint(Path directory) {
        List<KeyRange> trimmed = new LogSpace(store).trimmed();
        store.checkpoint(directory);
        trimmed.forEach(range -> store.reclaim(ColumnFamily.LOG, range));
    }

    /**
     * Applies one entry. Its index must be above the applied one: after a restart the caller filters repeated entries.
     */
    public ApplyResult apply(long term, long index, byte[] entry) {
        requireNext(term, index);
        CommandBatch envelope = CommandCodec.decode(entry);
        broken = true;
        ApplyResult applied = apply(term, index, envelope);
        broken = false;
        return applied;
    }

    /** Passes an entry of Raft itself (configuration, metadata): only the applied index and term change. */
    public void advancePast(long term, long index) {
        requireNext(term, index);
        broken = true;
        commit(new Changes(), new MetaTable.Progress(term, index, progress.digest(), progress.nextDueMillis()));
        broken = false;
    }

    /**
     * Skips an entry that apply throws on, after a decision of the operators: none of its commands takes effect, and
     * the state records it. Does not read the entry, so that the result is the same on every node.
     */
    public void skipEntry(long term, long index) {
        requireNext(term, index);
        broken = true;
        Transaction tx = new Transaction(store, checks);
        SkippedEntryTable.insert(tx, new SkippedEntry(term, index, clockMillis));
        long digest = progress.digest() + tx.digestChange();
        commit(tx.changes(), new MetaTable.Progress(term, index, digest, progress.nextDueMillis()));
        broken = false;
    }

    private ApplyResult apply(long term, long index, CommandBatch envelope) {
        long clock = Math.max(state.counters().clockMillis(), envelope.stampMillis());
        MetaTable.Counters counters = state.counters();
        state.counters(new MetaTable.Counters(
                clock, counters.featureLevel(), counters.nextStreamId(), counters.nextGroupId()));
        ApplyContext entry = new ApplyContext(new Transaction(store, checks), term, index, envelope, clock);
        histories.date(entry);
        List<Reply> replies = new ArrayList<>(envelope.commands().size());
        for (Command command : envelope.commands()) {
            replies.add(handle(entry, command));
        }
        openAttempts.removeEmpty(entry);
        state.writeTo(entry.tx);
        long digest = progress.digest() + entry.tx.digestChange();
        commit(entry.tx.changes(), new MetaTable.Progress(term, index, digest, dueTimes.next()));
        clockMillis = clock;
        featureLevel = state.counters().featureLevel();
        streamBytes = state.streamBytes();
        return new ApplyResult(
                index,
                replies,
                entry.grownStreams,
                entry.freedGroups,
                entry.exhausted,
                entry.freedKeys,
                entry.outcomes);
    }

    /** Dispatches by a switch expression: a new command does not compile until it is handled. */
    private Reply handle(ApplyContext entry, Command command) {
        return switch (command.type()) {
            case SOURCE_INTENT -> sources.intent(entry, (Command.SourceIntent) command);
            case SOURCE_READY -> sources.ready(entry, (Command.SourceReady) command);
            case APPEND -> appends.append(entry, (Command.Append) command);
            case SOURCE_BOUND -> sources.bound((Command.SourceBound) command);
            case STOP_SOURCE -> appends.stop(entry, (Command.StopSource) command);
            case RESUME_SOURCE -> sources.resume(entry, (Command.ResumeSource) command);
            case SOURCE_TIMELINE -> sources.timeline(entry, (Command.SourceTimeline) command);
            case START_BACKFILL -> backfills.start(entry, (BackfillCommand.StartBackfill) command);
            case CHANGE_BACKFILL -> backfills.change(entry, (BackfillCommand.ChangeBackfill) command);
            case BACKFILL_CHUNK -> backfills.chunk(entry, (BackfillCommand.BackfillChunk) command);
            case PUT_SOURCE -> addedSources.put(entry, (Command.PutSource) command);
            case PUT_SOURCE_WITH_SETTINGS -> addedSources.put(entry, (Command.PutSourceWithSettings) command);
            case PAUSE_CLUSTER -> addedSources.pause(entry, (HistoryCommand.PauseCluster) command);
            case CLAIM_SLOT -> addedSources.claim(entry, (HistoryCommand.ClaimSlot) command);
            case PAUSE_SOURCE -> addedSources.pause(entry, (Command.PauseSource) command);
            case REMOVE_SOURCE -> addedSources.remove(entry, (Command.RemoveSource) command);
            case DELETE_STREAM -> streams.delete(entry, (Command.DeleteStream) command);
            case BACKFILL_FOR_GROUP ->
                exclusiveBackfills.start(entry, (BackfillCommand.BackfillForGroup) command, false);
            case PACED_BACKFILL ->
                exclusiveBackfills.start(entry, ((BackfillCommand.PacedBackfill) command).start(), true);
            case BACKFILL_TABLES -> backfills.startAll(entry, (BackfillCommand.BackfillTables) command);
            case MARK_NEW_SOURCE -> sources.markNew(entry, (Command.MarkNewSource) command);
            case CHANGE_DEFINITION -> addedSources.define(entry, (Command.ChangeDefinition) command);
            case RECORD_OMISSION -> sources.omission(entry, (Command.RecordOmission) command);
            case SOURCE_TABLES -> sources.tables(entry, (Command.SourceTables) command);
            case CREATE_GROUP -> groups.create(entry, (GroupCommand.CreateGroup) command);
            case CREATE_QUEUE -> {
                GroupCommand.CreateQueue queue = (GroupCommand.CreateQueue) command;
                yield groups.create(entry, queue.create(), new TreeMap<>(), queue.attributes());
            }

            case RECORD_SINK -> groups.record(entry, (GroupCommand.RecordSink) command);
            case ORDER_GROUP -> orders.order(entry, (GroupCommand.OrderGroup) command);
            case DELETE_GROUP -> groups.delete(entry, (GroupCommand.DeleteGroup) command);
            case SEEK_GROUP -> groups.seek(entry, (GroupCommand.SeekGroup) command);
            case SEEK_WITH_SETTINGS -> groups.seek(entry, (GroupCommand.SeekWithSettings) command);
            case UPDATE_GROUP -> updates.update(entry, (GroupCommand.UpdateGroup) command);
            case UPDATE_QUEUE -> {
                GroupCommand.UpdateQueue queue = (GroupCommand.UpdateQueue) command;
                yield updates.update(entry, queue.update(), queue.attributes());
            }
            case CREATE_WEBHOOK -> parts.create(entry, (GroupCommand.CreateWebhook) command);
            case UPDATE_WEBHOOK -> parts.update(entry, (GroupCommand.UpdateWebhook) command);
            case CREATE_GROUP_WITH_PARTS -> parts.create(entry, (GroupCommand.CreateGroupWithParts) command);
            case UPDATE_GROUP_WITH_PARTS -> parts.update(entry, (GroupCommand.UpdateGroupWithParts) command);
            case PUT_KEY ->
                keys.put(entry, (KeyCommand.PutKey) command, state.counters().supports(Feature.KEPT_OVERLAP));
            case REVOKE_KEY -> keys.revoke(entry, (KeyCommand.RevokeKey) command);
            case GRANT -> grants.grant(entry, (Command.Grant) command);
            case GRANT_ATTEMPT -> attempts.grant(entry, (Command.GrantAttempt) command);
            case REPEAT_ATTEMPT -> attempts.repeat(entry, (Command.RepeatAttempt) command);
            case ACK -> acknowledges.ack(entry, (Command.Ack) command);
            case ACK_AFTER_LEASE -> acknowledges.ackAfterLease(entry, (Command.AckAfterLease) command);
            case NACK -> acknowledges.nack(entry, (Command.Nack) command);
            case NACK_WITH_ERROR -> acknowledges.nack(entry, (Command.NackWithError) command);
            case REJECT -> acknowledges.reject(entry, (DeadLetterCommand.Reject) command);
            case DISCARD -> acknowledges.discard(entry, (Command.Discard) command);
            case EXTEND -> acknowledges.extend(entry, (Command.Extend) command);
            case RELEASE -> acknowledges.release(entry, (Command.Release) command);
            case RETRY_LATER -> acknowledges.retryLater(entry, (Command.RetryLater) command);
            case RELEASE_GRANT -> acknowledges.release(entry, (Command.ReleaseGrant) command);
            case DEAD_LETTER -> deadLetters.deadLetter(entry, (DeadLetterCommand.DeadLetter) command);
            case REDRIVE -> deadLetters.redrive(entry, (DeadLetterCommand.Redrive) command);
            case DROP_DEAD_LETTERS -> deadLetters.drop(entry, (DeadLetterCommand.DropDeadLetters) command);
            case START_MOVE -> moves.start(entry, (DeadLetterCommand.StartMove) command);
            case MOVE_DEAD_LETTERS -> moves.step(entry, (DeadLetterCommand.MoveDeadLetters) command);
            case CANCEL_MOVE -> moves.cancel(entry, (DeadLetterCommand.CancelMove) command);
            case TRIM_QUEUE -> trims.trimQueue(entry, (RetentionCommand.TrimQueue) command);
            case EXPIRE -> expiry.expire(entry, (Command.Expire) command);
            case EXPIRE_OR_RELEASE -> expiry.expire(entry, (Command.ExpireOrRelease) command);
            case RECORD_CLOCKS -> expiry.recordClocks(entry, (Command.RecordClocks) command);
            case RETRY_NOW -> expiry.retryNow(entry, (Command.RetryNow) command);
            case SWEEP -> sweeps.sweep(entry, (Command.Sweep) command);
            case TRIM -> trims.trim(entry, (RetentionCommand.Trim) command);
            case SET_RETENTION -> trims.setRetention(entry, (RetentionCommand.SetRetention) command);
            case SET_RETENTION_WITH_SHARE -> diskShares.set(entry, (RetentionCommand.SetRetentionWithShare) command);
            case SET_DEFAULT_DISK_SHARE -> diskShares.setDefault(entry, (RetentionCommand.SetDefaultDiskShare) command);
            case TRIM_ACKNOWLEDGED -> diskShares.trim(entry, (RetentionCommand.TrimAcknowledged) command);
            case BEGIN_HISTORY -> histories.begin(entry, (HistoryCommand.BeginHistory) command);
            case DIVERGE -> histories.diverge(entry, (HistoryCommand.Diverge) command);
            case APPEND_VERSIONS -> versions.append(entry, (VersionCommand.AppendVersions) command);
            case TRIM_VERSIONS -> versions.trim(entry, (VersionCommand.TrimVersions) command);
            case PUT_DOCUMENTS -> documents.put(entry, (DocumentCommand.PutDocuments) command);
            case REMOVE_DOCUMENTS -> documents.remove(entry, (DocumentCommand.RemoveDocuments) command);
            case APPEND_DOCUMENTS -> documents.append(entry, (DocumentCommand.AppendDocuments) command);
            case BEGIN_FILL -> fills.begin(entry, (FillCommand.BeginFill) command);
            case APPEND_FILLED -> fills.append(entry, (FillCommand.AppendFilled) command);
            case BEGIN_REPLAY -> replays.begin(entry, (ReplayCommand.BeginReplay) command);
            case PLAN_REPLAY -> replays.plan(entry, (ReplayCommand.PlanReplay) command);
            case FEED_REPLAY -> replays.feed(entry, (ReplayCommand.FeedReplay) command);
            case END_REPLAY -> replays.end(entry, (ReplayCommand.EndReplay) command);
            case MARK -> mark(entry);
            case RECORD_BACKUP -> recordBackup(entry, (Command.RecordBackup) command);
            case RAISE_FEATURE_LEVEL -> raise((Command.RaiseFeatureLevel) command);
        };
    }

    /** Returns the digest over everything before this command in the log, the entry's own stamp included. */
    private Reply mark(ApplyContext entry) {
        state.writeTo(entry.tx);
        return new Reply.Marked(progress.digest() + entry.tx.digestChange());
    }

    private Reply raise(Command.RaiseFeatureLevel c) {
        if (c.level() < 1) {
            return Refusal.malformed("expected a feature level of at least 1");
        }
        requireKnownLevel(c.level());
        MetaTable.Counters counters = state.counters();
        if (c.level() > counters.featureLevel()) {
            state.counters(new MetaTable.Counters(
                    counters.clockMillis(), c.level(), counters.nextStreamId(), counters.nextGroupId()));
        }
        return new Reply.Done();
    }

    private static void requireKnownLevel(int level) {
        if (level > Feature.LATEST_LEVEL) {
            throw new UnknownFormatException("feature level", level, "levels up to " + Feature.LATEST_LEVEL);
        }
    }

    private void commit(Changes changes, MetaTable.Progress next) {
        store.write(changes.put(ColumnFamily.STATE, MetaTable.progressKey(), MetaTable.encode(next)));
        progress = next;
    }

    private void requireNext(long term, long index) {
        if (broken) {
            throw new IllegalStateException("expected no entry after one that failed half-way; end this process");
        }
        if (index <= progress.index() || term < progress.term()) {
            throw new IllegalStateException("expected an entry after (term " + progress.term() + ", index "
                    + progress.index() + "), but got (term " + term + ", index " + index + ")");
        }
    }

    private static Reply recordBackup(ApplyContext entry, Command.RecordBackup c) {
        KnownBackupTable.set(entry.tx, c.backup());
        return new Reply.Done();
    }
}

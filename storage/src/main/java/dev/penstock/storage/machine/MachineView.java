package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyValueStore;
import dev.penstock.storage.kv.ReadView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.BackfillSpan;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupPast;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KnownBackup;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.Outages;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SkippedEntry;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StoredBatch;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.Takeover;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.table.AddedSourceTable;
import dev.penstock.storage.table.ApiKeyTable;
import dev.penstock.storage.table.AttemptTable;
import dev.penstock.storage.table.AttributeTable;
import dev.penstock.storage.table.BackfillSpanTable;
import dev.penstock.storage.table.BackfillTable;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.BlockedKeyTable;
import dev.penstock.storage.table.DocumentTable;
import dev.penstock.storage.table.ErrorTable;
import dev.penstock.storage.table.FillTable;
import dev.penstock.storage.table.GroupPastTable;
import dev.penstock.storage.table.GroupTable;
import dev.penstock.storage.table.HistoryTable;
import dev.penstock.storage.table.KnownBackupTable;
import dev.penstock.storage.table.LargeValueTable;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.LinkTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.OutageTable;
import dev.penstock.storage.table.PausedSourceTable;
import dev.penstock.storage.table.PublishedTable;
import dev.penstock.storage.table.ReadyTable;
import dev.penstock.storage.table.RecentTable;
import dev.penstock.storage.table.SettingsTable;
import dev.penstock.storage.table.SinkRecordTable;
import dev.penstock.storage.table.SkippedEntryTable;
import dev.penstock.storage.table.SourceDefinitionTable;
import dev.penstock.storage.table.SourceTable;
import dev.penstock.storage.table.StreamTable;
import dev.penstock.storage.table.SweepTable;
import dev.penstock.storage.table.TagTable;
import dev.penstock.storage.table.TakeoverTable;
import dev.penstock.storage.table.UnclaimedTable;
import dev.penstock.storage.table.UnsettledKeyTable;
import dev.penstock.storage.table.WebhookTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Consistent read view of the applied state at {@link #appliedIndex()}. Any thread opens it with
 * {@link Machine#openView()}; one thread uses it and closes it soon: it pins a snapshot of the store.
 */
public final class MachineView implements AutoCloseable, FeatureSupport {

    private final ReadView view;
    private final VersionCache versions;
    private final ReplayView replays;
    private final Map<Integer, StreamTables> tables = new TreeMap<>();
    /** Read when it is first wanted: most views are opened for a group or a message. */
    private MetaTable.@Nullable Progress progress;

    private @Nullable Outages outages;

    MachineView(ReadView view, VersionCache versions) {
        this.view = view;
        this.versions = versions;
        this.replays = new ReplayView(view);
    }

    public static MachineView open(KeyValueStore store) {
        return new MachineView(store.openView(), new VersionCache());
    }

    private MetaTable.Progress progress() {
        if (progress == null) {
            progress = MetaTable.progress(view);
        }
        return progress;
    }

    public long appliedIndex() {
        return progress().index();
    }

    public long appliedTerm() {
        return progress().term();
    }

    /** Log time as of the last applied entry. */
    public long clockMillis() {
        return counters().clockMillis();
    }

    public Outages outages() {
        if (outages == null) {
            outages = OutageTable.get(view);
        }
        return outages;
    }

    @Override
    public int featureLevel() {
        return counters().featureLevel();
    }

    /** Digest over all state rows, equal on all nodes at the same applied index. */
    public long stateDigest() {
        return progress().digest();
    }

    /** Empty until the cluster has got its identity. */
    public Optional<ClusterHistory> history() {
        return HistoryTable.get(view);
    }

    public List<SourceState> sources() {
        return SourceTable.all(view);
    }

    public Optional<SourceState> source(String name) {
        return sources().stream().filter(source -> source.name().equals(name)).findFirst();
    }

    public Optional<SourceState> source(int streamId) {
        return SourceTable.get(view, streamId);
    }

    /** Streams of sources and filled streams, without the machine's internal ones. */
    public List<StreamState> streams() {
        return allStreams().stream().filter(stream -> !stream.isInternal()).toList();
    }

    /** All streams, the machine's internal ones included. */
    public List<StreamState> allStreams() {
        return StreamTable.all(view);
    }

    public Optional<StreamState> stream(int streamId) {
        return StreamTable.get(view, streamId);
    }

    /** Stream of a source, by name. */
    public Optional<StreamState> stream(String name) {
        return streams().stream().filter(stream -> stream.name().equals(name)).findFirst();
    }

    /** Returns the versions of the tables of a source's stream. Cheap, unless they have changed. */
    public StreamTables tables(int streamId) {
        return tables.computeIfAbsent(streamId, id -> versions.tables(view, id));
    }

    public Numbering numbering(int streamId) {
        return stream(streamId).map(StreamState::numbering).orElse(Numbering.PLAIN);
    }

    public List<GroupState> groups() {
        return GroupTable.all(view).stream().map(GroupTable.Row::state).toList();
    }

    /** Number of groups that were ever created, deleted ones included. Cheap. */
    public int groupsCreated() {
        return counters().nextGroupId() - 1;
    }

    public Optional<GroupState> group(String name) {
        OptionalInt id = GroupTable.idOf(view, name);
        return id.isPresent() ? group(id.getAsInt()) : Optional.empty();
    }

    public Optional<GroupState> group(int groupId) {
        return GroupTable.get(view, groupId).map(GroupTable.Row::state);
    }

    /** Sources added while the cluster ran, by name, connected or not. */
    public List<AddedSource> addedSources() {
        return AddedSourceTable.all(view);
    }

    public SourceDefinition definition(String source) {
        return SourceDefinitionTable.get(view, source, source(source).isPresent());
    }

    /** Names of the paused sources. */
    public Set<String> pausedSources() {
        return PausedSourceTable.all(view);
    }

    public Optional<KnownBackup> knownBackup() {
        return KnownBackupTable.get(view);
    }

    public Takeover takeover() {
        return TakeoverTable.get(view);
    }

    /** Entries that operators had skipped, by index. */
    public List<SkippedEntry> skippedEntries() {
        return SkippedEntryTable.all(view);
    }

    /** Tags of the group, by key. */
    public SortedMap<String, String> tags(GroupState group) {
        return TagTable.get(view, group.id());
    }

    public GroupPast past(GroupState group) {
        return GroupPastTable.get(view, group);
    }

    public SortedMap<String, String> attributes(GroupState group) {
        return AttributeTable.get(view, group.id());
    }

    /** Endpoint of the group; empty if its messages are sent to none. */
    public Optional<WebhookState> webhook(GroupState group) {
        return WebhookTable.get(view, group.id());
    }

    /** Endpoints of all groups, by group. */
    public List<WebhookState> webhooks() {
        return WebhookTable.all(view);
    }

    /** Groups of all sinks, by id. It does not read the rows of other groups. */
    public List<GroupState> sinks() {
        return SettingsTable.groupsWith(view, GroupConfig.SINK_TAG).stream()
                .map(id -> group(id).orElseThrow())
                .toList();
    }

    /** Whether the leader sends the group's messages, to a webhook's endpoint or to a sink. */
    public boolean isPushed(GroupState group) {
        return group.config().isSink() || webhook(group).isPresent();
    }

    /** Tables that the publication of the stream's source has or had, {@code schema.table} each, as last recorded. */
    public List<String> publishedTables(int streamId) {
        return PublishedTable.get(view, streamId);
    }

    public List<UnclaimedMessages> unclaimed(int streamId) {
        return UnclaimedTable.all(view, streamId);
    }

    /** Returns the other source of the same database whose stream has the queue of these messages. */
    public Optional<SourceState> receiverOf(int streamId, UnclaimedMessages messages) {
        return UnclaimedTable.receiver(view, streamId, messages);
    }

    public LargeValues largeValues(int streamId) {
        return LargeValueTable.get(view, streamId);
    }

    public SinkRecord record(GroupState sink, SinkRecord.Kind kind) {
        return SinkRecordTable.get(view, sink.id(), kind);
    }

    /** Backfills of the stream by id, finished ones included. */
    public List<BackfillState> backfills(int streamId) {
        return BackfillTable.all(view, streamId);
    }

    public Optional<BackfillState> backfill(int streamId, long id) {
        return BackfillTable.get(view, streamId, id);
    }

    /** Empty for a backfill that began below {@link Feature#ARCHIVES}. */
    public Optional<BackfillSpan> span(BackfillState backfill) {
        return BackfillSpanTable.get(view, backfill);
    }

    /** Empty unless the stream is a filled one, and is not being deleted. */
    public Optional<Fill> fill(StreamState stream) {
        return stream.isFilled() ? FillTable.get(view, stream.id()) : Optional.empty();
    }

    /** Returns whether further events are to come from an archive. */
    public boolean isFilling(StreamState stream) {
        return fill(stream).filter(fill -> !fill.isDone(stream)).isPresent();
    }

    /** Returns the stream's definitions of documents, by name. */
    public List<DocumentState> documents(int streamId) {
        return DocumentTable.all(view, streamId);
    }

    public Optional<DocumentState> documents(int streamId, String name) {
        return DocumentTable.get(view, streamId, name);
    }

    public byte[] links(long linkSet, long page) {
        return LinkTable.get(view, linkSet, page);
    }

    public List<Long> pages(long set, long from, int limit) {
        return LinkTable.numbers(view, set, from, limit);
    }

    /** Keys of the HTTP API by id, revoked ones included. */
    public List<ApiKeyState> apiKeys() {
        return ApiKeyTable.all(view);
    }

    /** Lowest unsettled offset of the group, or its read position. */
    public long lowWatermark(GroupState group) {
        return GroupTable.get(view, group.id())
                .filter(row -> row.state().generation() == group.generation())
                .map(GroupTable.Row::lowWatermark)
                .orElse(group.readPosition());
    }

    /** Ready messages of the group that are not replayed, from {@code fromOffset} on, by rising offset; at most {@code limit}. */
    public List<UnsettledMessage> ready(GroupState group, long fromOffset, int limit) {
        if (group.ready() == 0) {
            return List.of();
        }
        // No row lies below the low watermark, only tombstones of acknowledged messages.
        long from = Math.max(fromOffset, lowWatermark(group));
        return view.first(
                limit,
                ReadyTable.range(group.id(), group.generation(), from),
                cursor -> unsettled(group, ReadyTable.offsetAt(cursor)).orElseThrow());
    }

    public Optional<UnsettledMessage> unsettled(GroupState group, long offset) {
        return offset < 0
                ? Optional.empty()
                : Optional.ofNullable(unsettledOf(group).get(offset));
    }

    /** Returns whether a lease of the message has run out, or the feature level does not record that. */
    public boolean mayHaveExpired(GroupState group, long offset) {
        return unsettledOf(group).mayHaveExpired(offset, featureLevel());
    }

    private UnsettledReader unsettledOf(GroupState group) {
        return new UnsettledReader(view, group.id(), group.generation(), /* mayHaveRanges= */ true);
    }

    /** Returns the last error that was reported for the unsettled message. */
    public Optional<String> lastError(GroupState group, UnsettledMessage message) {
        return RedrivenOffset.isRedriven(message.offset())
                ? deadLetters()
                        .find(group, RedrivenOffset.deadLetter(message.offset()))
                        .flatMap(deadLetters()::lastError)
                : ErrorTable.get(view, ErrorTable.key(group.id(), group.generation(), message.offset()));
    }

    /** True if a receive with this attempt id may have messages to repeat. */
    public boolean isRemembered(ReceiveAttempt attempt) {
        return Feature.OPEN_ATTEMPTS.isIn(featureLevel())
                ? AttemptTable.get(view, attempt) != null
                : RecentTable.get(view, attempt.high(), attempt.low()) != null;
    }

    /**
     * Offset of the recent first message that this one duplicates; empty once it is forgotten.
     *
     * @param keyHash key hash of this message
     */
    public OptionalLong original(GroupState queue, SendOptions options, long keyHash) {
        RecentTable.Recent recent = RecentTable.get(
                view,
                Deduplication.highOf(options, queue.name()),
                Deduplication.lowOf(options, keyHash, attributes(queue)));
        return recent == null ? OptionalLong.empty() : OptionalLong.of(Deduplication.offsetOf(recent));
    }

    /** Messages of the group that are in leased ranges, by rising offset. */
    public List<UnsettledMessage> inRanges(GroupState group) {
        return group.leased() == 0
                ? List.of()
                : LeasedRangeTable.messages(view, group.id(), group.generation(), lowWatermark(group));
    }

    /** Offsets of the key's unsettled messages in [from, below), rising, without those {@link #inRanges}; at most {@code limit}. */
    public List<Long> rowsOfKey(GroupState group, long key, long fromOffset, long below, int limit) {
        long from = Math.max(fromOffset, lowWatermark(group));
        if (group.unsettledRows() == 0 || from >= below) {
            return List.of();
        }
        KeyRange range = UnsettledKeyTable.range(group.id(), group.generation(), key, from, below);
        return view.first(limit, range, UnsettledKeyTable::offsetAt);
    }

    /** Blocked keys of an ordered group. */
    public List<BlockedKey> blocked(GroupState group) {
        return group.blocked() > 0
                ? view.first(
                        Integer.MAX_VALUE, BlockedKeyTable.range(group.id(), group.generation()), BlockedKeyTable::at)
                : List.of();
    }

    /** Unsettled messages from {@code fromOffset} on that pass the test, by rising offset; at most {@code limit}. */
    public List<UnsettledMessage> unsettled(
            GroupState group, long fromOffset, int limit, Predicate<UnsettledMessage> test) {
        if (group.unsettledRows() == 0 || limit <= 0) {
            return List.of();
        }
        return unsettledOf(group).list(Math.max(fromOffset, lowWatermark(group)), Long.MAX_VALUE, limit, test);
    }

    /** The first unsettled messages that are not replayed and pass the test. The tombstones that a replay leaves cost nothing here. */
    public List<UnsettledMessage> unreplayed(GroupState group, int limit, Predicate<UnsettledMessage> test) {
        return group.unsettledRows() == 0
                ? List.of()
                : unsettledOf(group).list(lowWatermark(group), ReplayedOffset.BASE, limit, test);
    }

    public ReplayView replays() {
        return replays;
    }

    public DeadLetterView deadLetters() {
        return new DeadLetterView(view);
    }

    /** Log time at which the next lease or delay ends; {@link Long#MAX_VALUE} if there is none. */
    public long nextDueMillis() {
        return progress().nextDueMillis();
    }

    /** True while rows of ended generations are stored. */
    public boolean sweepNeeded() {
        return SweepTable.first(view) != null;
    }

    public TrimView trims() {
        return new TrimView(view);
    }

    /** Size of the batches of all streams, dead letters included. */
    public long streamBytes() {
        return allStreams().stream().mapToLong(StreamState::bytes).sum();
    }

    /**
     * Batch with the offset {@code offset}; empty below the earliest offset, from the end on, and in a hole of an
     * internal stream.
     */
    public Optional<StoredBatch> batchAt(int streamId, long offset) {
        return batchAt(streamId, offset, bytes -> {});
    }

    /** @param beforeRead gets the size of the batch before that takes memory */
    public Optional<StoredBatch> batchAt(int streamId, long offset, IntConsumer beforeRead) {
        return stream(streamId)
                .flatMap(stream -> BatchMetadata.holding(view, stream, offset).map(metadata -> {
                    beforeRead.accept(metadata.batchBytes());
                    StreamState source = StreamTable.sourceOfEvents(view, stream);
                    return metadata.withBatch(view, streamId, source.numbering(), tables(source.id()));
                }));
    }

    public Optional<BatchTimes> batchTimesAt(int streamId, long offset) {
        return stream(streamId)
                .flatMap(stream -> BatchMetadata.holding(view, stream, offset))
                .map(found -> new BatchTimes(found.logIndex(), found.wallMillis(), found.maxCommitMicros()));
    }

    @Override
    public void close() {
        view.close();
    }

    private MetaTable.Counters counters() {
        return MetaTable.counters(MetaTable.storedCounters(view));
    }
}

package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.FilterFailures;
import dev.penstock.broker.engine.delivery.LeaseClock;
import dev.penstock.broker.engine.delivery.MessageDelivery;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiptRule;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.delivery.RetryService;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.DiscardService;
import dev.penstock.broker.features.groups.inspect.EventTrace;
import dev.penstock.broker.features.groups.inspect.GroupInspection;
import dev.penstock.broker.features.sources.ExclusiveBackfills;
import dev.penstock.broker.features.sources.ReaderAdmission;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Creates, changes, seeks, describes and deletes groups, and delivers their messages, for every protocol. Thread-safe,
 * never blocks; on a ready leader only (elsewhere every call is refused with {@link ErrorCode#NO_LEADER}; HTTP
 * forwards before it gets here). Futures complete exceptionally with {@link Refused} only.
 */
public final class GroupService implements AutoCloseable {

    /** Tags in order of their names. */
    public record Tags(long logIndex, SortedMap<String, String> tags) {}

    private final AppliedState state;
    private final GroupCommandExecutor commands;
    private final ExclusiveBackfills backfills;
    private final GroupWriter writer;
    private final Positions positions;
    private final GroupSeeks seeks;
    private final MessageDelivery delivery;
    private final GroupDescriptions descriptions;
    private final GroupCatalog catalog;
    private final GroupInspection inspection;
    private final EventTrace trace;
    private final DeadLetterService deadLetters;
    private final DiscardService discards;

    public GroupService(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            ReceiptHandles receiptHandles,
            Executor readers,
            ResponseMemory memory,
            Clock wallClock,
            GroupLimits limits) {
        this(
                submitter,
                leader,
                state,
                batches,
                receiptHandles,
                readers,
                memory,
                wallClock,
                limits,
                new LeaseClock(System::nanoTime, wallClock));
        delivery.start();
    }

    /** Without a thread: pending receives are served in {@link MessageDelivery#round()} only. */
    GroupService(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            ReceiptHandles receiptHandles,
            Executor readers,
            ResponseMemory memory,
            Clock wallClock,
            GroupLimits limits,
            LongSupplier nanoTime) {
        this.state = state;
        this.commands = new GroupCommandExecutor(submitter, leader, state);
        this.backfills = new ExclusiveBackfills(new CommandExecutor(submitter, leader), state);
        this.delivery = new MessageDelivery(
                submitter,
                leader,
                state,
                batches,
                receiptHandles,
                readers,
                memory,
                wallClock,
                limits.inFlightPerGroup(),
                limits.blockedKeysPerGroup(),
                limits.policies(),
                nanoTime);
        this.descriptions = new GroupDescriptions(state, batches, delivery.filterFailures(), wallClock, nanoTime);
        this.catalog = new GroupCatalog(state, leader, descriptions, nanoTime);
        this.inspection = new GroupInspection(leader, state, batches, wallClock, nanoTime);
        this.trace = new EventTrace(leader, state, batches, descriptions.filters(), wallClock, nanoTime);
        Readers ofEvents =
                new Readers(task -> readers.execute(() -> memory.turn().run(() -> {}, task)));
        this.deadLetters = new DeadLetterService(commands, leader, state, ofEvents, nanoTime);
        this.positions = new Positions(batches, wallClock);
        this.writer = new GroupWriter(commands, leader, state, positions, limits, delivery.retries(), ofEvents);
        this.seeks = new GroupSeeks(commands, state, positions);
        this.discards = new DiscardService(commands, state, ofEvents, delivery.holds());
    }

    /** The clock of {@link ReceiveResult#plannedNanos}. */
    public LongSupplier clock() {
        return delivery.clock();
    }

    public MessageDelivery delivery() {
        return delivery;
    }

    public CompletableFuture<GroupWriter.Created> create(
            String name, String stream, StartPosition start, GroupConfig config) {
        return writer.create(name, stream, start, config, new TreeMap<>(), GroupParts.NONE);
    }

    /** See {@link GroupWriter#create}. */
    public CompletableFuture<GroupWriter.Created> create(
            String name,
            String stream,
            StartPosition start,
            GroupConfig config,
            SortedMap<String, String> tags,
            GroupParts parts) {
        return writer.create(name, stream, start, config, tags, parts);
    }

    /** Replaces a record of a sink. The function is called again if another change has overtaken this one. */
    public CompletableFuture<Long> record(
            GroupState sink, SinkRecord.Kind kind, BiFunction<MachineView, GroupState, byte[]> value) {
        return commands.onGroup(
                sink.name(),
                named -> {
                    try (MachineView view = appliedState().openView()) {
                        GroupState now = view.group(sink.id())
                                .orElseThrow(() -> GroupCommandExecutor.unknownGroup(view, sink.name()));
                        return new GroupCommand.RecordSink(
                                now.id(), kind, view.record(now, kind).revision(), value.apply(view, now));
                    }
                },
                (group, index, reply) -> {
                    CommandExecutor.expect(Reply.Done.class, reply);
                    return index;
                });
    }

    /** Completes with the command's Raft index. */
    public CompletableFuture<Long> delete(String name) {
        return commands.onGroup(
                name, group -> new GroupCommand.DeleteGroup(group.id(), group.generation()), (group, index, reply) -> {
                    CommandExecutor.expect(Reply.Done.class, reply);
                    delivery.deleted(name);
                    catalog.deleted();
                    return index;
                });
    }

    /** Applies a change as a whole, or refuses it. */
    public CompletableFuture<GroupWriter.Updated> update(String name, GroupChange change) {
        return writer.update(name, change, group -> GroupParts.NONE);
    }

    /** See {@link GroupWriter#update}. */
    public CompletableFuture<GroupWriter.Updated> update(
            String name, GroupChange change, Function<GroupState, GroupParts> parts) {
        return writer.update(name, change, parts);
    }

    /** Registers a check that throws {@link Refused} for a change, unless that is given as a function of the group. */
    public void beforeChange(BiConsumer<GroupState, GroupChange> check) {
        writer.checks.add(check);
    }

    /** Lets it decide each later creation and change of a consumer, whichever protocol asks for it. */
    public void admitBy(ReaderAdmission admission) {
        writer.admission = Optional.of(admission);
    }

    /** Checks the filter with which a replay or a discard chooses among the events of a group. */
    public CompletableFuture<Void> checkChoice(String name, EventFilter choice) {
        if (choice.equals(EventFilter.ALL)) {
            return CompletableFuture.completedFuture(null);
        }
        return commands.withGroup(name, (view, group) -> {
            ConsumerKind.of(view, group).require(Ability.FILTER, name);
            try {
                GroupFilter.compile(choice);
            } catch (IllegalArgumentException wrong) {
                throw new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(wrong.getMessage()));
            }
            String source = view.stream(group.streamId()).orElseThrow().name();
            return writer.admission
                    .map(admission -> admission.ofChoice(source, group, choice))
                    .orElseGet(() -> CompletableFuture.completedFuture(null));
        });
    }

    /** Accepts all that the group has lost to retention until now. */
    public CompletableFuture<GroupWriter.Updated> acceptLoss(String name) {
        return update(name, new GroupChange.Builder().build(), AcceptedLoss::accepting);
    }

    /** Applies a change that depends on the group. It is made again if another change has overtaken it. */
    public CompletableFuture<GroupWriter.Updated> update(String name, Function<GroupState, GroupChange> change) {
        return edit(name, group -> new GroupWriter.Edit(change.apply(group), GroupParts.NONE));
    }

    /** Does the same for a change that has parts. */
    public CompletableFuture<GroupWriter.Updated> edit(String name, Function<GroupState, GroupWriter.Edit> change) {
        return writer.update(name, change);
    }

    /** Empty if there is no such group. */
    public Optional<Tags> tags(String name) {
        try (MachineView view = state.openView()) {
            return view.group(name).map(group -> new Tags(view.appliedIndex(), view.tags(group)));
        }
    }

    /** Queue attributes that are stored as they were set; none if there is no such group. */
    public SortedMap<String, String> attributes(String name) {
        try (MachineView view = state.openView()) {
            return view.group(name).map(view::attributes).orElseGet(TreeMap::new);
        }
    }

    /** All groups, in order of name. */
    public List<GroupDescription> list() {
        return descriptions.list();
    }

    public GroupCatalog catalog() {
        return catalog;
    }

    public Activities activities() {
        return delivery.activities();
    }

    /** The group without its backlog. */
    public Optional<GroupState> state(String name) {
        try (MachineView view = state.openView()) {
            return view.group(name);
        }
    }

    public Numbering numberingOf(GroupState group) {
        try (MachineView view = state.openView()) {
            return view.numbering(group.streamId());
        }
    }

    /** Returns the warnings about the events that a new group has before it. */
    public List<String> warningsOfStart(GroupState group) {
        try (MachineView view = state.openView()) {
            StreamState stream = view.stream(group.streamId()).orElseThrow();
            return positions.warnings(
                    view,
                    stream,
                    group.requestedStart(),
                    group.startOffset(),
                    group.config().endOffset());
        }
    }

    public ConsumerKind kindOf(GroupState group) {
        return writer.kindOf(group);
    }

    public AppliedState appliedState() {
        return state;
    }

    /** Refused if there is no such group. */
    public GroupDescription describe(String name) {
        return descriptions.describe(name);
    }

    /** The unsettled messages of a group. Reads block on the store. */
    public GroupInspection.Messages messages(GroupInspection.Query query) {
        return inspection.messages(query);
    }

    /** The state of one event in each group. Reads block on the store. */
    public EventTrace.Trace trace(String stream, String event, Predicate<String> groups) {
        return trace.of(stream, event, groups);
    }

    /** Events that this node has delivered to groups since its start because their filters failed on them. */
    public FilterFailures filterFailures() {
        return delivery.filterFailures();
    }

    public DeadLetterService deadLetters() {
        return deadLetters;
    }

    public RetryService retries() {
        return delivery.retries();
    }

    public DiscardService discards() {
        return discards;
    }

    /** The blocked keys of an ordered group, and why they are blocked. Reads block on the store. */
    public GroupInspection.BlockedKeyPage blocked(GroupInspection.BlockedKeyQuery query) {
        return inspection.blocked(query);
    }

    /** See {@link MessageDelivery#receive}. */
    public CompletableFuture<ReceiveResult> receive(ReceiveRequest request) {
        return delivery.receive(request);
    }

    /** See {@link MessageDelivery#receive(ReceiveRequest, List)}. */
    public CompletableFuture<ReceiveResult> receive(ReceiveRequest request, List<String> acks) {
        return delivery.receive(request, acks);
    }

    /** See {@link MessageDelivery#releaseMessages}. */
    public Runnable releaseMessages(ReceiveResult received) {
        return delivery.releaseMessages(received);
    }

    public CompletableFuture<ReceiptResults> ack(String group, List<String> receipts) {
        return delivery.ack(group, receipts);
    }

    public CompletableFuture<ReceiptResults> ack(String group, List<String> receipts, ReceiptRule rule) {
        return delivery.ack(group, receipts, rule);
    }

    public CompletableFuture<ReceiptResults> nack(String group, List<String> receipts, long delayMillis) {
        return nack(group, receipts, delayMillis, "");
    }

    /** See {@link MessageDelivery#nack}. */
    public CompletableFuture<ReceiptResults> nack(String group, List<String> receipts, long delayMillis, String error) {
        return delivery.nack(group, receipts, delayMillis, error);
    }

    /** See {@link MessageDelivery#release}. */
    public CompletableFuture<ReceiptResults> release(String group, List<String> receipts) {
        return delivery.release(group, receipts);
    }

    /** See {@link MessageDelivery#retryLater}. */
    public CompletableFuture<ReceiptResults> retryLater(
            String group, List<String> receipts, long delayMillis, String error) {
        return delivery.retryLater(group, receipts, delayMillis, error);
    }

    /** See {@link MessageDelivery#reject}. */
    public CompletableFuture<ReceiptResults> reject(String name, List<String> receipts, String error) {
        return commands.withGroup(name, (view, group) -> {
            ConsumerKind.of(view, group).require(Ability.DEAD_LETTERS, name);
            return delivery.reject(name, receipts, DeadLetter.REJECTED, error);
        });
    }

    public CompletableFuture<ReceiptResults> extend(
            String group, List<String> receipts, long visibilityMillis, ReceiptRule rule) {
        return delivery.extend(group, receipts, visibilityMillis, rule);
    }

    public CompletableFuture<GroupSeeks.SeekResult> seek(String group, StartPosition to, boolean dryRun) {
        return seeks.seek(group, to, TaggedFields.NONE, dryRun);
    }

    /** @param end the change of the group's {@link GroupEnd} */
    public CompletableFuture<GroupSeeks.SeekResult> seek(
            String group, StartPosition to, TaggedFields end, boolean dryRun) {
        return seeks.seek(group, to, end, dryRun);
    }

    /** See {@link GroupSeeks#seekInGeneration}. */
    public CompletableFuture<Long> seekInGeneration(String group, long generation, long offset) {
        return seeks.seekInGeneration(group, generation, offset);
    }

    @Override
    public void close() {
        delivery.close();
    }

    public ExclusiveBackfills backfills() {
        return backfills;
    }
}

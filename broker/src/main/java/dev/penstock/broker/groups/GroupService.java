package dev.penstock.broker.groups;

import dev.penstock.broker.deliver.Activities;
import dev.penstock.broker.deliver.ExtensionRule;
import dev.penstock.broker.deliver.LeaseClock;
import dev.penstock.broker.deliver.MessageDelivery;
import dev.penstock.broker.deliver.ReceiptHandles;
import dev.penstock.broker.deliver.ReceiptResults;
import dev.penstock.broker.deliver.ReceiveRequest;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.broker.events.Offsets;
import dev.penstock.broker.events.ResponseMemory;
import dev.penstock.broker.events.StartLookup;
import dev.penstock.broker.inspect.EventTrace;
import dev.penstock.broker.inspect.GroupInspection;
import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.ports.CommandSubmitter;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.GroupCommandExecutor;
import dev.penstock.broker.ports.LeaderView;
import dev.penstock.broker.ports.Readers;
import dev.penstock.broker.ports.Refused;
import dev.penstock.broker.ports.Streams;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Creates, changes, seeks, describes and deletes groups, and delivers their messages, for every protocol. Thread-safe,
 * never blocks; on a ready leader only (elsewhere every call is refused with {@link ErrorCode#NO_LEADER}; HTTP
 * forwards before it gets here). Futures complete exceptionally with {@link Refused} only.
 */
public final class GroupService implements AutoCloseable {

    /** @param existed true if the same group was there already */
    public record Created(long logIndex, GroupState group, boolean existed) {}

    /** @param events number of events from {@code to} on, before the filter */
    public record SeekResult(long logIndex, long from, long to, long events) {}

    /** A group after a change. */
    public record Updated(long logIndex, GroupState group, String stream) {}

    /** Tags in order of their names. */
    public record Tags(long logIndex, SortedMap<String, String> tags) {}

    private final LeaderView leader;
    private final AppliedState state;
    private final LongSupplier nanoTime;
    private final GroupCommandExecutor commands;
    private final StartLookup lookup;
    private final MessageDelivery delivery;
    private final GroupLimits.Count groupCount;
    private final GroupLimits.Count webhookCount;
    private final GroupDescriptions descriptions;
    private final GroupCatalog catalog;
    private final GroupInspection inspection;
    private final EventTrace trace;
    private final DeadLetterService deadLetters;
    private final RetryService retries;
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

    /** Without a thread: pending receives are served in {@link #round()} only. */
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
        this.leader = leader;
        this.state = state;
        this.nanoTime = nanoTime;
        this.commands = new GroupCommandExecutor(submitter, leader, state);
        this.lookup = new StartLookup(batches);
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
                nanoTime);
        this.groupCount = limits.ofGroups(state);
        this.webhookCount = limits.ofWebhooks(state);
        this.descriptions = new GroupDescriptions(state, batches, delivery.filterFailures(), wallClock, nanoTime);
        this.catalog = new GroupCatalog(state, leader, descriptions, nanoTime);
        this.inspection = new GroupInspection(leader, state, batches, wallClock, nanoTime);
        this.trace = new EventTrace(leader, state, batches, wallClock, nanoTime);
        this.deadLetters = new DeadLetterService(commands, leader, state, new Readers(readers), nanoTime);
        this.retries = new RetryService(commands, state, new Readers(readers));
        this.discards = new DiscardService(commands, state, new Readers(readers));
    }

    /** The clock of {@link ReceiveResult#plannedNanos}. */
    public LongSupplier clock() {
        return nanoTime;
    }

    /** One round of the pending receives. */
    void round() {
        delivery.round();
    }

    public CompletableFuture<Created> create(String name, String stream, StartPosition start, GroupConfig config) {
        return create(name, stream, start, config, new TreeMap<>());
    }

    /** @param attributes of its queue, stored as they are */
    public CompletableFuture<Created> create(
            String name, String stream, StartPosition start, GroupConfig config, SortedMap<String, String> attributes) {
        return create(
                name,
                stream,
                start,
                config,
                create -> attributes.isEmpty() ? create : new GroupCommand.CreateQueue(create, attributes));
    }

    /** @param command that creates the group with what belongs to it */
    public CompletableFuture<Created> create(
            String name,
            String stream,
            StartPosition start,
            GroupConfig config,
            Function<GroupCommand.CreateGroup, Command> command) {
        int streamId;
        StartPosition from;
        try (MachineView view = state.openView()) {
            GroupFilter.compile(config);
            StreamState of = Streams.named(stream, state, view);
            streamId = of.id();
            if (view.group(name).isEmpty()) {
                PatternLevel.require(state, config);
                StartLookup.requireStored(view, of, start);
            }
            from = lookup.resolved(view, of, start);
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
        } catch (Refused e) {
            return CompletableFuture.failedFuture(leader.leadership().leads() ? e : Refused.notLeading());
        }
        Command create = command.apply(new GroupCommand.CreateGroup(name, streamId, from, config));
        return groupCount.within(name, () -> execute(name, create));
    }

    /** Creates a group that also counts against the limit of webhooks. */
    public CompletableFuture<Created> createWebhook(
            String name,
            String stream,
            StartPosition start,
            GroupConfig config,
            Function<GroupCommand.CreateGroup, Command> command) {
        return webhookCount.within(name, () -> create(name, stream, start, config, command));
    }

    private CompletableFuture<Created> execute(String name, Command create) {
        return commands.execute(create, (index, reply) -> {
            Reply.GroupCreated created = CommandExecutor.expect(Reply.GroupCreated.class, reply);
            try (MachineView view = state.openView()) {
                GroupState group = view.group(created.groupId())
                        .orElseThrow(() ->
                                new Refused(ErrorCode.UNKNOWN_GROUP, "group '" + name + "' was deleted meanwhile"));
                return new Created(index, group, created.existed());
            }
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
    public CompletableFuture<Updated> update(String name, GroupChange change) {
        return update(name, change, new TreeMap<>());
    }

    /** @param attributes of its queue that change; an empty value removes one */
    public CompletableFuture<Updated> update(String name, GroupChange change, SortedMap<String, String> attributes) {
        return update(
                name,
                change,
                update -> attributes.isEmpty() ? withEndpoint(update) : new GroupCommand.UpdateQueue(update, attributes));
    }

    /** A webhook that is resumed is not disabled any more, and its endpoint has all the time again to recover. */
    private Command withEndpoint(GroupCommand.UpdateGroup update) {
        if (!update.change().paused().equals(Optional.of(false))) {
            return update;
        }
        try (MachineView view = state.openView()) {
            return view.group(update.groupId())
                    .flatMap(view::webhook)
                    .<Command>map(found -> new GroupCommand.UpdateWebhook(
                            update,
                            found.revision(),
                            found.webhook()
                                    .change()
                                    .disabled("")
                                    .failingSinceWallMillis(0)
                                    .build()))
                    .orElse(update);
        }
    }

    /**
     * @param command that changes the group with what belongs to it; made again if it was overtaken by another change
     */
    public CompletableFuture<Updated> update(
            String name, GroupChange change, Function<GroupCommand.UpdateGroup, Command> command) {
        try {
            GroupFilter.compile(change.applyTo(GroupConfig.defaults()));
        } catch (IllegalArgumentException e) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage())));
        }
        CompletableFuture<Updated> updated = commands.onGroup(
                name,
                group -> {
                    requireReadable(change.applyTo(group.config()));
                    change.filter()
                            .filter(filter -> !filter.tables()
                                    .equals(group.config().filter().tables()))
                            .ifPresent(filter -> PatternLevel.require(state, filter));
                    return command.apply(
                            new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), change));
                },
                (group, index, reply) -> {
                    CommandExecutor.expect(Reply.Done.class, reply);
                    try (MachineView view = state.openView()) {
                        GroupState now = view.group(group.id())
                                .orElseThrow(() -> new Refused(
                                        ErrorCode.UNKNOWN_GROUP, "group '" + name + "' was deleted meanwhile"));
                        return new Updated(
                                index,
                                now,
                                view.stream(now.streamId()).orElseThrow().name());
                    }
                });
        return updated.thenCompose(done -> change.paused().equals(Optional.of(false)) && isWebhook(name)
                ? retries.afterRepair(name).thenApply(retried -> done)
                : updated);
    }

    /** A valid change may still be invalid together with the group's other settings. */
    private static void requireReadable(GroupConfig config) {
        try {
            GroupFilter.compile(config);
        } catch (IllegalArgumentException e) {
            throw new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
        }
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

    public GroupDelivery deliveryOf(GroupState group) {
        try (MachineView view = state.openView()) {
            return GroupDelivery.of(view, group);
        }
    }

    /** False if there is no such group. */
    public boolean isWebhook(String name) {
        try (MachineView view = state.openView()) {
            return view.group(name).flatMap(view::webhook).isPresent();
        }
    }

    /** Empty if the group with this id was deleted. */
    public Optional<Boolean> isWebhook(int groupId) {
        try (MachineView view = state.openView()) {
            return view.group(groupId).map(group -> view.webhook(group).isPresent());
        }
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

    /** Events that this node has delivered to the group since its start because the filter failed on them. */
    public long filterFailures(int groupId) {
        return delivery.filterFailures().of(groupId);
    }

    public DeadLetterService deadLetters() {
        return deadLetters;
    }

    public RetryService retries() {
        return retries;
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

    /** See {@link MessageDelivery#prepareHandOver}. */
    public CompletableFuture<Void> prepareHandOver() {
        return delivery.prepareHandOver();
    }

    public CompletableFuture<ReceiptResults> ack(String group, List<String> receipts) {
        return delivery.ack(group, receipts);
    }

    public CompletableFuture<ReceiptResults> nack(String group, List<String> receipts, long delayMillis) {
        return nack(group, receipts, delayMillis, "");
    }

    /** See {@link MessageDelivery#nack}. */
    public CompletableFuture<ReceiptResults> nack(String group, List<String> receipts, long delayMillis, String error) {
        return delivery.nack(group, receipts, delayMillis, error);
    }

    public CompletableFuture<ReceiptResults> extend(
            String group, List<String> receipts, long visibilityMillis, ExtensionRule rule) {
        return delivery.extend(group, receipts, visibilityMillis, rule);
    }

    public CompletableFuture<SeekResult> seek(String group, StartPosition to, boolean dryRun) {
        if (!dryRun) {
            return commands.onGroup(
                    group,
                    found -> new GroupCommand.SeekGroup(found.id(), found.generation(), resolved(found, to)),
                    (found, index, reply) -> {
                        Reply.SeekDone done = CommandExecutor.expect(Reply.SeekDone.class, reply);
                        return new SeekResult(index, done.from(), done.to(), endOf(found) - done.to());
                    });
        }
        return commands.withGroup(group, (view, found) -> {
            StreamState stream = view.stream(found.streamId()).orElseThrow();
            StartLookup.requireStored(view, stream, to);
            long target = lookup.resolved(view, stream, to).resolve(stream.earliest(), stream.end());
            if (target < stream.earliest() || target > stream.end()) {
                return CompletableFuture.failedFuture(new Refused(
                                ErrorCode.OFFSET_OUT_OF_RANGE,
                                "expected an offset from " + Offsets.format(stream.earliest()) + " to "
                                        + Offsets.format(stream.end()) + ", but got " + Offsets.format(target),
                                stream.earliest(),
                                stream.end())
                        .withLogIndex(view.appliedIndex()));
            }
            // From where a real seek would start.
            return CompletableFuture.completedFuture(
                    new SeekResult(view.appliedIndex(), found.readPosition(), target, stream.end() - target));
        });
    }

    /**
     * Moves the read position for the one who did so last: refused with {@link ErrorCode#GROUP_CHANGED} if another seek
     * came after it. Completes with the new generation.
     */
    public CompletableFuture<Long> seekInGeneration(String group, long generation, long offset) {
        return commands.withGroup(
                group,
                (view, found) -> commands.execute(
                        new GroupCommand.SeekGroup(found.id(), generation, new StartPosition.AtOffset(offset)),
                        (index, reply) -> {
                            CommandExecutor.expect(Reply.SeekDone.class, reply);
                            return index;
                        }));
    }

    private StartPosition resolved(GroupState group, StartPosition position) {
        try (MachineView view = state.openView()) {
            StreamState stream = view.stream(group.streamId()).orElseThrow();
            StartLookup.requireStored(view, stream, position);
            return lookup.resolved(view, stream, position);
        }
    }

    @Override
    public void close() {
        delivery.close();
    }

    private long endOf(GroupState group) {
        try (MachineView view = state.openView()) {
            return view.stream(group.streamId()).map(StreamState::end).orElse(0L);
        }
    }
}

package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.engine.delivery.RetryService;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.Discards;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.engine.settings.HidingDefaults;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.sources.OldSources;
import dev.penstock.broker.features.sources.ReaderAdmission;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.WebhookPart;
import dev.penstock.storage.model.WebhookState;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Creates and changes groups with their settings and parts. Thread-safe, never blocks; futures complete exceptionally with
 * {@link Refused} only.
 */
public final class GroupWriter {

    /** @param existed true if the same group was there already */
    public record Created(long logIndex, GroupState group, boolean existed) {}

    /** A change of a group together with its parts. */
    public record Edit(GroupChange change, GroupParts parts) {}

    /** A group after a change. */
    public record Updated(long logIndex, GroupState group, String stream) {}

    private final GroupCommandExecutor commands;
    private final LeaderView leader;
    private final AppliedState state;
    private final Positions positions;
    private final GroupLimits.Count groupCount;
    private final GroupLimits.Count webhookCount;
    private final GroupLimits.Count sinkCount;
    private final RetryService retries;
    private final Readers readers;
    final List<BiConsumer<GroupState, GroupChange>> checks = new CopyOnWriteArrayList<>();

    /** Empty where groups are served without sources. */
    volatile Optional<ReaderAdmission> admission = Optional.empty();

    GroupWriter(
            GroupCommandExecutor commands,
            LeaderView leader,
            AppliedState state,
            Positions positions,
            GroupLimits limits,
            RetryService retries,
            Readers readers) {
        this.commands = commands;
        this.leader = leader;
        this.state = state;
        this.positions = positions;
        this.groupCount = limits.ofGroups(state);
        this.webhookCount = limits.ofWebhooks(state);
        this.sinkCount = limits.ofSinks(state);
        this.retries = retries;
        this.readers = readers;
    }

    /** Creates a group with its tags and parts in one command. One with an endpoint also counts against the limit of webhooks. */
    CompletableFuture<Created> create(
            String name,
            String stream,
            StartPosition start,
            GroupConfig config,
            SortedMap<String, String> tags,
            GroupParts parts) {
        Supplier<CompletableFuture<Created>> creation = () -> {
            GroupCommand.CreateGroup create;
            try {
                create = checked(name, stream, start, config);
            } catch (IllegalArgumentException e) {
                return CompletableFuture.failedFuture(invalid(e));
            } catch (Refused e) {
                return CompletableFuture.failedFuture(leader.leadership().leads() ? e : Refused.notLeading());
            }
            Command command = new GroupCommand.CreateGroupWithParts(create, tags, parts).simplest();
            return groupCount.within(name, () -> execute(name, command));
        };
        GroupDelivery delivery = parts.webhook().isPresent()
                ? GroupDelivery.WEBHOOK
                : ConsumerKind.ofConfig(config).delivery();
        return switch (delivery) {
            case PULL, PULSE -> creation.get();
            case WEBHOOK -> webhookCount.within(name, creation);
            case SINK -> sinkCount.within(name, creation);
        };
    }

    private GroupCommand.CreateGroup checked(String name, String stream, StartPosition start, GroupConfig wanted) {
        try (MachineView view = state.openView()) {
            GroupConfig config = wanted.withSettings(wanted.settings()
                    .changedBy(HidingDefaults.of(view.group(name).map(GroupState::config), wanted, state)));
            GroupFilter.compile(config);
            StreamState of = Streams.named(stream, state, view);
            if (view.group(name).isEmpty()) {
                if (config.queue().isEmpty()) {
                    UnclaimedRules.requireNotAwaited(view, name);
                }
                GroupEnd.of(config).ifPresent(end -> end.requireFrom(of, positions.inside(view, of, start)));
            }
            // A repeated request must find the same group, whatever the cluster has recorded in it since.
            GroupConfig recorded = view.group(name)
                    .map(group -> withRecordsOf(group.config(), config))
                    .orElseGet(() -> OldSources.recordsChoices(state, view, of.id())
                            ? config.withSettings(config.settings().changedBy(Choice.ofCreation(config)))
                            : config);
            Optional<GroupConfig> known = view.group(name).map(GroupState::config);
            GroupConfig admitted = admission
                    .map(one -> one.ofCreation(stream, known, recorded))
                    .orElse(recorded);
            StartPosition stored = start instanceof StartPosition.AtOffset at
                    ? new StartPosition.AtOffset(of.stored(at.offset()))
                    : start;
            // It also finds the group if retention has deleted its start since.
            return new GroupCommand.CreateGroup(
                    name, of.id(), view.group(name).isEmpty() ? positions.resolved(view, of, start) : stored, admitted);
        }
    }

    private static GroupConfig withRecordsOf(GroupConfig stored, GroupConfig wanted) {
        TaggedFields records =
                Choice.fieldOf(stored).followedBy(OrderSwitch.fieldOf(stored)).followedBy(Discards.fieldOf(stored));
        return RemovalField.of(stored)
                .addedTo(wanted.withSettings(wanted.settings().changedBy(records)));
    }

    private CompletableFuture<Created> execute(String name, Command create) {
        return commands.execute(create, (index, reply) -> {
            Reply.GroupCreated created = CommandExecutor.expect(Reply.GroupCreated.class, reply);
            try (MachineView view = state.openView()) {
                return new Created(index, written(view, created.groupId(), name), created.existed());
            }
        });
    }

    /**
     * Applies a change with the parts as a whole, or refuses it.
     *
     * @param parts returns the parts that change; it is called again if another change has overtaken this one
     */
    CompletableFuture<Updated> update(String name, GroupChange change, Function<GroupState, GroupParts> parts) {
        try {
            requireReadable(change.applyTo(GroupConfig.defaults()));
        } catch (Refused e) {
            return CompletableFuture.failedFuture(e);
        }
        CompletableFuture<Updated> updated = submit(name, group -> {
            checks.forEach(check -> check.accept(group, change));
            return command(group, change, parts);
        });
        return updated.thenCompose(
                done -> resumes(change) && !kindOf(done.group()).can(Ability.RECEIVE)
                        ? retries.afterRepair(name).thenApply(retried -> done)
                        : updated);
    }

    CompletableFuture<Updated> update(String name, Function<GroupState, Edit> edits) {
        return submit(name, group -> {
            Edit edit = edits.apply(group);
            return command(group, edit.change, same -> edit.parts);
        });
    }

    private CompletableFuture<Updated> submit(String name, Function<GroupState, Command> command) {
        return store(name, command)
                .thenCompose(done -> OrderSwitch.isPending(done.group().config())
                        // The change is stored, and OrderSwitchTask does the rest if this fails.
                        ? completeOrder(done).exceptionally(failure -> done)
                        : CompletableFuture.completedFuture(done));
    }

    private CompletableFuture<Updated> completeOrder(Updated asked) {
        return readers.read(() -> {
                    try (MachineView view = state.openView()) {
                        return view.group(asked.group().id())
                                .flatMap(group -> OrderSwitch.completion(view, group, new BatchCache(0)));
                    }
                })
                .thenCompose(found -> found.map(order -> store(asked.group().name(), group -> order))
                        .orElseGet(() -> CompletableFuture.completedFuture(asked)));
    }

    private CompletableFuture<Updated> store(String name, Function<GroupState, Command> command) {
        return commands.onGroup(name, command, (group, index, reply) -> {
            CommandExecutor.expect(Reply.Done.class, reply);
            try (MachineView view = state.openView()) {
                GroupState now = written(view, group.id(), name);
                return new Updated(
                        index, now, view.stream(now.streamId()).orElseThrow().name());
            }
        });
    }

    /** The client of Prisma Pulse reads the stream with its own key, so nothing is hidden from it. */
    private GroupChange withDefaults(GroupState group, GroupChange change) {
        return kindOf(group) == ConsumerKind.PULSE
                ? change
                : change.withSettings(change.settings()
                        .followedBy(
                                HidingDefaults.of(Optional.of(group.config()), change.applyTo(group.config()), state)));
    }

    /** Returns the change with the fields that record its ordering and its choices, as far as the consumer needs them. */
    private GroupChange recorded(GroupState group, GroupChange requested) {
        try (MachineView view = state.openView()) {
            GroupChange change = OrderingChange.checked(view, group, requested);
            TaggedFields choices = OldSources.recordsChoices(state, view, group.streamId())
                    ? Choice.ofChange(group.config(), change)
                    : Choice.fieldOf(group.config());
            return change.withSettings(change.settings().followedBy(choices));
        }
    }

    private Command command(GroupState group, GroupChange requested, Function<GroupState, GroupParts> parts) {
        GroupChange given = withDefaults(group, recorded(group, requested));
        GroupConfig after = given.applyTo(group.config());
        KindSettings.checkChange(kindOf(group), group.name(), group.config(), after);
        requireReadable(after);
        GroupChange change = admitted(group, given);
        TaggedFields settings =
                resumes(change) ? change.settings().followedBy(SinkFields.resuming(group.config())) : change.settings();
        // A setting that keeps its value needs no feature level.
        GroupChange effective = change.withSettings(settings.followedBy(formerFilter(group, change))
                .differingFrom(group.config().settings()));
        GroupCommand.UpdateGroup update =
                new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), effective);
        GroupParts changed = parts.apply(group);
        return new GroupCommand.UpdateGroupWithParts(
                        update,
                        resumes(change) && changed.webhook().isEmpty() ? withResumedEndpoint(group, changed) : changed)
                .simplest();
    }

    private GroupChange admitted(GroupState group, GroupChange change) {
        try (MachineView view = state.openView()) {
            String stream = view.stream(group.streamId()).orElseThrow().name();
            return admission.map(one -> one.ofChange(stream, group, change)).orElse(change);
        }
    }

    /** Records a replaced expression, so that the rows which only it has selected can be removed. */
    private TaggedFields formerFilter(GroupState group, GroupChange change) {
        GroupConfig after = change.applyTo(group.config());
        String where = group.config().filter().where();
        if (where.equals(after.filter().where())
                || !RemovalField.isOn(after)
                || !(testsRows(where) || testsRows(after.filter().where()))) {
            return TaggedFields.NONE;
        }
        try (MachineView view = state.openView()) {
            long lastBackfill = view.backfills(group.streamId()).stream()
                    .mapToLong(BackfillState::id)
                    .max()
                    .orElse(0);
            return RemovalField.of(after).after(where, lastBackfill).stored();
        }
    }

    private static boolean testsRows(String where) {
        return !where.isEmpty() && Where.compile(where).rowCondition().testsRows();
    }

    private static boolean resumes(GroupChange change) {
        return change.paused().equals(Optional.of(false));
    }

    /** A webhook that is resumed is not disabled any more, and its endpoint has all the time again to recover. */
    private GroupParts withResumedEndpoint(GroupState group, GroupParts parts) {
        return webhookOf(group)
                .map(found -> parts.with(new WebhookPart(
                        found.revision(),
                        found.webhook()
                                .change()
                                .disabled("")
                                .failingSinceWallMillis(0)
                                .build(),
                        Optional.empty())))
                .orElse(parts);
    }

    ConsumerKind kindOf(GroupState group) {
        try (MachineView view = state.openView()) {
            return ConsumerKind.of(view, group);
        }
    }

    private Optional<WebhookState> webhookOf(GroupState group) {
        try (MachineView view = state.openView()) {
            return view.webhook(group);
        }
    }

    private static GroupState written(MachineView view, int groupId, String name) {
        return view.group(groupId)
                .orElseThrow(() -> new Refused(ErrorCode.UNKNOWN_GROUP, "group '" + name + "' was deleted meanwhile"));
    }

    /** A valid change may still be invalid together with the group's other settings. */
    private static void requireReadable(GroupConfig config) {
        try {
            GroupFilter.compile(config);
        } catch (IllegalArgumentException e) {
            throw invalid(e);
        }
    }

    private static Refused invalid(IllegalArgumentException cause) {
        return new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(cause.getMessage()));
    }
}

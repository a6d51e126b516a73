package dev.penstock.broker.features.destinations;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.CommandExecutor;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.GroupCommandExecutor;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.ports.SourceView.Published;
import dev.penstock.broker.engine.settings.MigrationField;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.features.destinations.types.Destination;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.sinks.SourceTables;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;

/**
 * Creates, changes and tests sinks. All else that a group can do is in {@link GroupService}. Thread-safe; on a ready leader
 * only. Each method throws {@link Refused}, or its future completes exceptionally with it.
 */
public final class SinkService {

    /**
     * A sink as a request describes it.
     *
     * @param group the settings of its group, with those that all sinks have
     * @param values the values of the type's settings
     */
    public record Wanted(String name, String stream, SinkType type, GroupConfig group, SettingValues values) {}

    /**
     * A change of a sink.
     *
     * @param groupId the sink for whose type the values were read
     */
    public record Change(int groupId, GroupChange group, SettingValues values) {}

    private final GroupService groups;
    private final AppliedState state;
    private final SinkDestinations destinations;
    private final SinkTester tester = new SinkTester();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public SinkService(GroupService groups, AppliedState state, SinkDestinations destinations) {
        this.groups = groups;
        this.state = state;
        this.destinations = destinations;
        groups.beforeChange(this::checkChangeOfGroup);
    }

    public SinkDestinations destinations() {
        return destinations;
    }

    /** The listener is called after each change that is made here. */
    void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /** Returns the group of a sink. */
    public GroupState named(String name) {
        try (MachineView view = state.openView()) {
            GroupState group = GroupCommandExecutor.named(view, name);
            if (!group.config().isSink()) {
                throw new Refused(ErrorCode.UNKNOWN_GROUP, "expected a sink, but the group '" + name + "' is none")
                        .withLogIndex(view.appliedIndex());
            }
            return group;
        }
    }

    /** Refuses settings that do not fit together, without contacting the destination. */
    public void check(Wanted sink) {
        Destination unused = destination(sink);
    }

    /** Creates a sink, or returns the one that has the same settings. */
    public CompletableFuture<GroupWriter.Created> create(Wanted sink, StartPosition start) {
        if (!state.hasFeatureLevel(SinkSettings.LEVEL)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED, "a sink can be created when the upgrade of the cluster is finished");
        }
        Destination unused = destination(sink);
        Optional<GroupConfig> known =
                groups.state(sink.name).map(GroupState::config).filter(GroupConfig::isSink);
        TaggedFields stored =
                known.map(group -> SinkFields.of(group).settings()).orElse(TaggedFields.NONE);
        TaggedFields settings = TaggedFields.NONE.changedBy(
                destinations.codec().change(sink.values, SinkFields.owner(sink.name), stored));
        TaggedFields fields = sink.group
                .settings()
                .changedBy(SinkFields.storing(sink.type.name(), settings))
                .changedBy(known.map(SinkFields::recordedIn)
                        .orElseGet(() -> SinkFields.originating(origin(sink.stream))
                                .changedBy(SinkFields.belongingTo(destinations.cluster()))));
        fields = fields.changedBy(migrationMark(sink.group.withSettings(fields)).orElse(TaggedFields.NONE));
        return groups.create(sink.name, sink.stream, start, sink.group.withSettings(fields))
                .thenApply(this::changed)
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explained(sink.name, failure)));
    }

    /** A cluster that is set up again can have the same id and the same streams, but it reads from another slot. */
    private String origin(String stream) {
        try (MachineView view = state.openView()) {
            return view.stream(stream)
                    .flatMap(found -> view.source(found.id()))
                    .filter(source -> !source.systemId().isEmpty())
                    .map(source -> destinations.cluster() + "/" + source.streamId() + "/" + source.systemId() + "/"
                            + source.consistentPoint())
                    .map(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)))
                    .orElseGet(UUID::randomUUID)
                    .toString();
        }
    }

    private Refused explained(String name, Throwable failure) {
        Refused refused = CommandExecutor.refusalOf(failure);
        Optional<GroupState> known = groups.state(name);
        if (refused.code() != ErrorCode.GROUP_EXISTS || known.isEmpty()) {
            return refused;
        }
        return new Refused(
                ErrorCode.GROUP_EXISTS,
                known.get().config().isSink()
                        ? "sink '" + name + "' exists with other settings; update it, or choose another name"
                        : "expected another name: there is a group '" + name + "' already");
    }

    /** Applies a change as a whole, or refuses it. Messages that wait for a retry are sent at once, because it may help. */
    public CompletableFuture<Long> update(String name, Change change) {
        return write(name, change.groupId, group -> {
                    Destination unused = destination(group, change);
                    SinkFields before = SinkFields.of(group.config());
                    TaggedFields settings = before.settings()
                            .changedBy(destinations
                                    .codec()
                                    .change(change.values, SinkFields.owner(name), before.settings()));
                    return settings.equals(before.settings())
                            ? change.group
                            : change.group.withSettings(change.group
                                    .settings()
                                    .followedBy(SinkFields.storing(before.type(), settings))
                                    .followedBy(SinkFields.failingSince(0)));
                })
                .thenCompose(index -> groups.retries().afterRepair(name).thenApply(retried -> index));
    }

    /** Pauses or resumes a sink. Either way it is not disabled any more, so an operator can end that alert by a pause. */
    public CompletableFuture<Long> pause(String name, boolean paused) {
        return groups.update(
                        named(name).name(),
                        new GroupChange.Builder().paused(paused).build().withSettings(SinkFields.RESUMED))
                .thenApply(updated -> changed(updated.logIndex()));
    }

    public CompletableFuture<Long> acceptGap(String name) {
        return write(
                name,
                named(name).id(),
                group -> new GroupChange.Builder()
                        .build()
                        .withSettings(SinkFields.GAP_ACCEPTED.followedBy(
                                MigrationField.of(group.config()).isPresent() ? freshMark() : TaggedFields.NONE)));
    }

    /** Returns the change after which a sink's group gets the changes of tables exactly if its type follows them, unless none is needed. */
    Optional<TaggedFields> migrationMark(GroupConfig sink) {
        SinkFields fields = SinkFields.of(sink);
        boolean isMarked = MigrationField.of(sink).isPresent();
        return destinations.types().stream()
                .filter(type ->
                        type.name().equals(fields.type()) && type.followsMigrations(fields.settings()) != isMarked)
                .filter(type -> state.hasFeatureLevel(TableVersion.FEATURE_LEVEL))
                .findFirst()
                .map(type -> isMarked ? MigrationField.REMOVED : freshMark());
    }

    private TaggedFields freshMark() {
        return new MigrationField("", destinations.ports().wallClock().millis()).stored();
    }

    SourceTables tablesOf(GroupState sink) {
        return new ClusterTables(groups, state, sink);
    }

    public CompletableFuture<Long> delete(String name) {
        return groups.delete(named(name).name()).thenApply(this::changed);
    }

    /** Tests the destination of a sink that is not saved. */
    public CompletableFuture<SinkTester.Tested> test(Wanted sink, Published published) {
        return tester.test(destination(sink), SampleEvents.of(sink.stream, sink.group, published));
    }

    /** Tests the destination that a sink would have after the change, which is not saved. */
    public CompletableFuture<SinkTester.Tested> test(
            GroupState sink, Change change, String stream, Published published) {
        return tester.test(
                destination(sink, change), SampleEvents.of(stream, change.group.applyTo(sink.config()), published));
    }

    CompletableFuture<Long> write(String name, int groupId, Function<GroupState, GroupChange> change) {
        return write(name, group -> {
            if (group.id() != groupId) {
                throw new Refused(ErrorCode.UNKNOWN_GROUP, "sink '" + name + "' was deleted meanwhile");
            }
            return change.apply(group);
        });
    }

    /** @param change is called again if another change has overtaken this one */
    CompletableFuture<Long> write(String name, Function<GroupState, GroupChange> change) {
        return groups.update(name, change).thenApply(updated -> changed(updated.logIndex()));
    }

    /** The routes of groups can change a sink's mode, filter or transform to one that its type cannot write. */
    private void checkChangeOfGroup(GroupState group, GroupChange change) {
        if (!group.config().isSink() || change.applyTo(group.config()).equals(group.config())) {
            return;
        }
        try {
            Destination unused = destination(group, new Change(group.id(), change, SettingValues.NONE));
        } catch (Refused refused) {
            // A secret that cannot be opened has nothing to do with this change.
            if (refused.code() != ErrorCode.MASTER_KEY) {
                throw refused;
            }
        }
    }

    private Destination destination(Wanted sink) {
        return destinations.of(sink.type, sink.name, sink.stream, sink.group, sink.values);
    }

    private Destination destination(GroupState sink, Change change) {
        String stream;
        try (MachineView view = state.openView()) {
            stream = view.stream(sink.streamId()).orElseThrow().name();
        }
        return destinations.of(sink.name(), stream, change.group.applyTo(sink.config()), change.values);
    }

    private <T> T changed(T result) {
        listeners.forEach(Runnable::run);
        return result;
    }
}

package dev.penstock.broker.features.destinations;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Looks;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.base.secrets.FormerSecrets.By;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.HeldEvents;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TaggedFields;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Creates, changes and tests sinks of all types. All else that a group can do is in {@link GroupService}. Thread-safe; on a ready leader
 * only. Each method throws {@link Refused}, or its future completes exceptionally with it.
 */
public final class SinkService {

    /**
     * A sink as a request describes it.
     *
     * @param group the settings of its group
     * @param values the values of the type's settings
     */
    public record Wanted(String name, String stream, SinkType type, GroupConfig group, SettingValues values) {}

    /** @param secret the signing secret that was made for a webhook, which nobody can ask for again */
    public record Created(GroupWriter.Created group, Optional<SigningSecret> secret) {}

    /**
     * A change of a sink.
     *
     * @param groupId the sink for whose type the values were read
     */
    public record Change(int groupId, GroupChange group, SettingValues values) {}

    public static final GroupChange NO_CHANGE = new GroupChange.Builder().build();

    private final GroupService groups;
    private final AppliedState state;
    private final SinkDestinations destinations;
    private final CopyRecords copies;
    private final SinkTester tester = new SinkTester();
    private final Looks<SinkTester.Tested> inspections = new Looks<>();
    private volatile Function<StoredSink, CompletableFuture<List<String>>> preview =
            sink -> CompletableFuture.completedFuture(List.of());
    private final Map<Integer, List<String>> warnings = new ConcurrentHashMap<>();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    public SinkService(GroupService groups, SinkDestinations destinations) {
        this.groups = groups;
        this.state = destinations.ports().state();
        this.destinations = destinations;
        this.copies = new CopyRecords(groups, destinations.ports().wallClock(), () -> listeners.forEach(Runnable::run));
        groups.beforeChange(this::checkChangeOfGroup);
    }

    public HeldEvents holds() {
        return groups.delivery().holds();
    }

    public SinkDestinations destinations() {
        return destinations;
    }

    /** The listener is called after each change that is made here. */
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    public Optional<StoredSink> find(String name) {
        try (MachineView view = state.openView()) {
            return view.group(name).flatMap(group -> StoredSink.of(view, group));
        }
    }

    public StoredSink named(String name) {
        return named(name, "sink", sink -> true);
    }

    public StoredSink webhookNamed(String name) {
        return named(name, "webhook", sink -> sink.kind() == ConsumerKind.WEBHOOK);
    }

    private StoredSink named(String name, String kind, Predicate<StoredSink> isOfKind) {
        try (MachineView view = state.openView()) {
            return StoredSink.of(view, GroupCommandExecutor.named(view, name))
                    .filter(isOfKind)
                    .orElseThrow(() -> new Refused(
                                    ErrorCode.UNKNOWN_GROUP,
                                    "expected a " + kind + ", but the group '" + name + "' is none")
                            .withLogIndex(view.appliedIndex()));
        }
    }

    /** Refuses settings that do not fit together, cannot be stored or give a wrong result, without contacting the destination. */
    public void check(Wanted sink, Acceptance acceptance) {
        StoredForm.Write unused = creation(sink, sink.values);
        SinkAdmission.checkSettings(
                sink.type,
                config(sink, sink.values),
                find(sink.name)
                        .filter(known -> known.type().equals(sink.type.name()))
                        .map(this::config),
                acceptance);
    }

    /** Returns the risks that the settings of a stored sink run, whether it has accepted them or not. */
    public List<Risk> risksOfSettings(String name) {
        return find(name).stream()
                .flatMap(sink -> destinations.type(sink.type()).hazards(config(sink)).stream())
                .map(Hazard::risk)
                .toList();
    }

    /**
     * Refuses a new sink as {@link #check} does, and also if its destination would silently lose or change what it gets.
     *
     * @param request equals that of a repetition, which takes over an inspection that has outlasted the wait
     */
    public CompletableFuture<Void> admit(Wanted sink, Published published, Object request, Duration wait) {
        check(sink, Acceptance.ofCreation(AcceptedRisks.of(sink.group)));
        SinkConfig config = config(sink, sink.values);
        if (!sink.type.needsInspection(config)) {
            return CompletableFuture.completedFuture(null);
        }
        return inspections
                .await(
                        request,
                        wait,
                        () -> tester.inspect(
                                destinations.of(sink.type, config),
                                SampleEvents.of(sink.stream, sink.group, published)),
                        SinkAdmission::stillInspecting)
                .thenAccept(tested -> SinkAdmission.checkDestination(tested, sink.group));
    }

    /** Creates a sink, or returns the one that has the same settings. A webhook is created only once, because of its secret. */
    public CompletableFuture<Created> create(Wanted sink, StartPosition start) {
        boolean signs = sink.type.settings().contains(EndpointSettings.SECRET);
        Optional<SigningSecret> secret =
                signs && sink.values.get(EndpointSettings.SECRET).isEmpty()
                        ? Optional.of(SigningSecret.create(new SecureRandom()))
                        : Optional.empty();
        StoredForm.Write write = creation(
                sink,
                secret.map(made -> sink.values.with(EndpointSettings.SECRET, made.reveal()))
                        .orElse(sink.values));
        GroupConfig config = sink.group.withSettings(sink.group.settings().changedBy(write.fields()));
        config = config.withSettings(
                config.settings().changedBy(migrationMark(config).orElse(TaggedFields.NONE)));
        config = removals(config).addedTo(config);
        return groups.create(sink.name, sink.stream, start, config, new TreeMap<>(), write.parts())
                .exceptionallyCompose(failure -> CompletableFuture.failedFuture(explained(sink.name, failure)))
                .thenApply(created -> {
                    // The state machine compares only the groups, and not their endpoints.
                    if (write.parts().webhook().isPresent() && created.existed()) {
                        throw nameIsTaken(sink.name).withLogIndex(created.logIndex());
                    }
                    return changed(new Created(created, secret));
                });
    }

    /** Returns the configuration of a sink's group with its type and what that adds to the filter, for the warnings before it is stored. */
    public GroupConfig withDefaultsOfType(Wanted sink) {
        GroupConfig stored = sink.group.withSettings(
                sink.group.settings().changedBy(creation(sink, sink.values).fields()));
        return removals(stored).addedTo(stored);
    }

    public boolean keepsCopy(Wanted sink) {
        return destinations.of(sink.type, config(sink, sink.values)).copies().isPresent();
    }

    private StoredForm.Write creation(Wanted sink, SettingValues values) {
        SinkConfig config = config(sink, values);
        Destination unused = destinations.of(sink.type, config);
        return destinations.form(sink.type.name()).create(sink.type, config, find(sink.name));
    }

    private SinkConfig config(Wanted sink, SettingValues values) {
        return new SinkConfig(
                sink.name, destinations.cluster(), sink.stream, sink.group, SinkDestinations.merged(Map.of(), values));
    }

    private SinkConfig config(StoredSink sink) {
        return config(
                sink,
                sink.group().config(),
                destinations.open(sink, SettingValues.NONE).values());
    }

    private SinkConfig config(StoredSink sink, GroupConfig group, SettingValues values) {
        return new SinkConfig(sink.name(), destinations.cluster(), sink.stream(), group, values);
    }

    private Refused explained(String name, Throwable failure) {
        Refused refused = CommandExecutor.refusalOf(failure);
        Optional<GroupState> known = groups.state(name);
        if (refused.code() != ErrorCode.GROUP_EXISTS || known.isEmpty()) {
            return refused;
        }
        return groups.kindOf(known.get()).delivery() == GroupDelivery.SINK
                ? new Refused(
                        ErrorCode.GROUP_EXISTS,
                        "sink '" + name + "' exists with other settings; update it, or choose another name")
                : nameIsTaken(name);
    }

    private static Refused nameIsTaken(String name) {
        return new Refused(ErrorCode.GROUP_EXISTS, "expected another name: there is a group '" + name + "' already");
    }

    /**
     * Changes a sink and its group in one command, so that no destination gets what was selected for another. If the change may have
     * repaired the sink, the messages that wait for a retry are sent at once.
     */
    public CompletableFuture<Long> update(String name, Change change) {
        return update(name, change, By.COMMAND);
    }

    /** @param by is recorded for the secrets that the change replaces */
    public CompletableFuture<Long> update(String name, Change change, By by) {
        AtomicBoolean mayRepair = new AtomicBoolean();
        return write(name, change.groupId, sink -> {
                    SettingValues values =
                            checked(sink, change.group, change.values).only(change.values.all()::containsKey);
                    StoredForm.Write write = destinations.form(sink.type()).change(sink, values);
                    warnings.remove(change.groupId);
                    mayRepair.set(write.mayRepair() || !change.group.settings().isEmpty());
                    GroupChange all = change.group.withSettings(change.group
                            .settings()
                            .followedBy(new Rotations(destinations).recordedWith(write.fields(), sink, values, by)));
                    GroupConfig after = all.applyTo(sink.group().config());
                    return new GroupWriter.Edit(
                            keepsRows(after) == keepsRows(sink.group().config())
                                    ? all
                                    : all.withSettings(all.settings()
                                            .followedBy(removals(after).stored())),
                            write.parts());
                })
                .thenCompose(index -> retryIf(mayRepair.get(), name, index));
    }

    /** Returns all values after a change. It is not checked while a secret is unreadable, so that those can be replaced one by one. */
    private SettingValues checked(StoredSink sink, GroupChange group, SettingValues given) {
        SinkDestinations.Opened opened = destinations.open(sink, given);
        GroupConfig after = group.applyTo(sink.group().config());
        checkTables(sink, after.filter());
        if (opened.unreadable().isEmpty()) {
            Destination unused = destinations.of(sink, after, opened);
            SinkAdmission.checkSettings(
                    opened.type(),
                    config(sink, after, opened.values()),
                    Optional.of(config(sink)),
                    AcceptedRisks.ofChange(sink.group().config(), group));
        }
        return opened.values();
    }

    /** Refuses a new filter of a sink that would select all tables, or end its logical messages, without saying so. */
    public void checkTables(StoredSink sink, EventFilter wanted) {
        EventFilter present = sink.group().config().filter();
        SentTables.require(sink.kind(), Optional.of(present), wanted, present::tables);
        SentMessages.requireChoice(state, sink.group(), wanted);
    }

    private CompletableFuture<Long> retryIf(boolean repaired, String name, long logIndex) {
        return repaired
                ? groups.retries().afterRepair(name).thenApply(retried -> logIndex)
                : CompletableFuture.completedFuture(logIndex);
    }

    /** Pauses or resumes a sink. Either way it is not disabled any more, so an operator can end that alert by a pause. */
    public CompletableFuture<Long> pause(String name, boolean paused) {
        GroupChange change = new GroupChange.Builder().paused(paused).build();
        return write(name, sink -> SinkHealth.edit(sink, change, Optional.empty(), 0))
                .thenCompose(index -> retryIf(!paused, name, index));
    }

    /** @param overlapMillis how long the old signing secret of the webhook signs too */
    public CompletableFuture<Long> rotate(String name, SigningSecret secret, long overlapMillis) {
        StoredSink webhook = webhookNamed(name);
        SettingValues values = SettingValues.NONE
                .with(EndpointSettings.SECRET, secret.reveal())
                .with(EndpointSettings.OVERLAP, overlapMillis);
        return update(name, new Change(webhook.group().id(), NO_CHANGE, values));
    }

    /** Refuses the sink of a resource file if it has a secret that was rotated away. */
    public void checkRotations(Wanted sink) {
        find(sink.name).ifPresent(known -> new Rotations(destinations).check(known, sink.values));
    }

    /** Refuses a signing secret as an update of the webhook would. */
    public void checkSecret(String name, String secret) {
        StoredSink webhook = webhookNamed(name);
        StoredForm.Write unused = destinations
                .form(webhook.type())
                .change(webhook, SettingValues.NONE.with(EndpointSettings.SECRET, secret));
    }

    /** Leaves the destination as it is, after a gap or with stale tables. */
    public CompletableFuture<Long> acceptGap(String name) {
        GroupState group = named(name).group();
        return write(name, group.id(), SinkFields.GAP_ACCEPTED)
                .thenCompose(index -> copies.accept(group).thenApply(stored -> index));
    }

    /** Returns the change after which a sink's group gets the changes of tables exactly if its type follows them, unless none is needed. */
    Optional<TaggedFields> migrationMark(GroupConfig sink) {
        SinkFields fields = SinkFields.of(sink);
        boolean isMarked = MigrationField.of(sink).isPresent();
        return destinations.types().stream()
                .filter(type -> type.name().equals(fields.type())
                        && type.copyTraits(fields.settings()).isPresent() != isMarked)
                .findFirst()
                .map(type -> isMarked ? MigrationField.REMOVED : freshMark());
    }

    private TaggedFields freshMark() {
        return new MigrationField("", destinations.ports().wallClock().millis()).stored();
    }

    public GroupService groups() {
        return groups;
    }

    public CopyRecords copies() {
        return copies;
    }

    void warn(GroupState sink, List<String> found) {
        warnings.put(sink.id(), found);
    }

    /** Only a request decides whether a sink removes rows by default, so an upgrade never turns that on. */
    private RemovalField removals(GroupConfig sink) {
        return RemovalField.of(sink).keepingRows(keepsRows(sink));
    }

    /** Returns whether the group is that of a sink whose type keeps rows, whatever its group has recorded. */
    public boolean keepsRows(GroupConfig sink) {
        SinkFields fields = SinkFields.of(sink);
        return !fields.type().isEmpty() && destinations.type(fields.type()).keepsRows(fields.settings());
    }

    /** Returns what the sink has found at its destination while this node was leading, since its settings were last changed. */
    public List<String> warningsOf(GroupState sink) {
        return warnings.getOrDefault(sink.id(), List.of());
    }

    public CompletableFuture<Long> delete(String name) {
        warnings.remove(named(name).group().id());
        return groups.delete(named(name).name()).thenApply(this::changed);
    }

    /** Tests the destination of a sink that is not saved. */
    public CompletableFuture<SinkTester.Tested> test(Wanted sink, Published published) {
        return tester.test(
                        destinations.of(sink.type, config(sink, sink.values)),
                        SampleEvents.of(sink.stream, sink.group, published),
                        SinkTester.MAX_MILLIS)
                .thenCompose(tested -> withPreview(tested, sink.values, () -> unsaved(sink)));
    }

    /** The function returns warnings about the rows that a mirror would delete. The sink need not be stored. */
    public void previewWith(Function<StoredSink, CompletableFuture<List<String>>> warningsOfMirror) {
        preview = warningsOfMirror;
    }

    private StoredSink unsaved(Wanted sink) {
        try (MachineView view = state.openView()) {
            return StoredSink.unsaved(
                    sink.name,
                    sink.stream,
                    view.stream(sink.stream).map(StreamState::id).orElse(0),
                    sink.group.withSettings(sink.group
                            .settings()
                            .changedBy(creation(sink, sink.values).fields())));
        }
    }

    private StoredSink unsaved(StoredSink sink, GroupConfig group, SettingValues changed) {
        if (changed.all().isEmpty()) {
            return sink;
        }
        TaggedFields fields =
                destinations.form(sink.type()).change(sink, changed).fields();
        return StoredSink.unsaved(
                sink.name(),
                sink.stream(),
                sink.group().streamId(),
                group.withSettings(group.settings().changedBy(fields)));
    }

    private CompletableFuture<SinkTester.Tested> withPreview(
            SinkTester.Tested tested, SettingValues values, Supplier<StoredSink> sink) {
        return tested.outcome().isAccepted() && values.get(CopySettings.MIRROR).orElse(false)
                ? preview.apply(sink.get())
                        .thenApply(more -> new SinkTester.Tested(
                                tested.address(),
                                tested.outcome(),
                                tested.millis(),
                                Stream.concat(more.stream(), tested.warnings().stream())
                                        .toList(),
                                tested.hazards()))
                : CompletableFuture.completedFuture(tested);
    }

    /** Tests the destination that a sink would have after the change, which is not saved. */
    public CompletableFuture<SinkTester.Tested> test(StoredSink sink, Change change, Published published) {
        GroupConfig group = change.group.applyTo(sink.group().config());
        SinkDestinations.Opened opened = destinations.open(sink, change.values);
        return tester.test(
                        destinations.of(sink, group, opened),
                        SampleEvents.of(sink.stream(), group, published),
                        testMillis(sink.name()))
                .thenCompose(tested -> withPreview(tested, opened.values(), () -> unsaved(sink, group, change.values)));
    }

    /** Returns how long the test of a stored sink may take, as far as this node knows the sink. */
    public long testMillis(String name) {
        try {
            return Math.max(
                    SinkTester.MAX_MILLIS,
                    find(name)
                            .flatMap(StoredSink::row)
                            .map(row -> row.effective().timeoutMillis())
                            .orElse(0L));
        } catch (Refused noState) {
            return SinkTester.MAX_MILLIS;
        }
    }

    CompletableFuture<Long> write(String name, int groupId, TaggedFields fields) {
        return write(name, groupId, sink -> new GroupWriter.Edit(NO_CHANGE.withSettings(fields), GroupParts.NONE));
    }

    private CompletableFuture<Long> write(String name, int groupId, Function<StoredSink, GroupWriter.Edit> edit) {
        return write(name, sink -> {
            if (sink.group().id() != groupId) {
                throw new Refused(ErrorCode.UNKNOWN_GROUP, "sink '" + name + "' was deleted meanwhile");
            }
            return edit.apply(sink);
        });
    }

    /** @param edit is called again if another change has overtaken this one */
    CompletableFuture<Long> write(String name, Function<StoredSink, GroupWriter.Edit> edit) {
        return groups.edit(name, group -> edit.apply(named(name))).thenApply(updated -> changed(updated.logIndex()));
    }

    /** The routes of groups can change a sink's mode, filter or transform to one that its type cannot write. */
    private void checkChangeOfGroup(GroupState group, GroupChange change) {
        if (!change.applyTo(group.config()).equals(group.config())) {
            find(group.name()).ifPresent(sink -> checked(sink, change, SettingValues.NONE));
        }
    }

    private <T> T changed(T result) {
        listeners.forEach(Runnable::run);
        return result;
    }
}

package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.text.DurationText;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.events.StreamRulesCache;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.engine.settings.HidingDefaults;
import dev.penstock.broker.features.groups.OrderingChange;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.broker.features.streams.api.TransformMembers;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Timer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Reads, checks and writes what the groups, queues, webhooks and sinks of a resource file have in common. */
public record ConsumerResources(
        AppliedState state, BackfillService backfills, SourceResources sources, StoredValues values) {

    /** Adds the members that only one kind of consumer has. */
    public interface OwnMembers {
        void add(ObjectNode members, MachineView view, GroupState group);
    }

    /** Returns the members of the consumers of one kind, without the cursors of Prisma Pulse. */
    public List<ObjectNode> read(Kind kind, OwnMembers own) {
        List<ObjectNode> all = new ArrayList<>();
        try (MachineView view = state.openView()) {
            for (GroupState group : view.groups()) {
                if (Kind.of(ConsumerKind.of(view, group)).equals(Optional.of(kind))) {
                    ObjectNode members = members(view, group);
                    own.add(members, view, group);
                    all.add(members);
                }
            }
        }
        return all;
    }

    private ObjectNode members(MachineView view, GroupState group) {
        GroupConfig config = group.config();
        ObjectNode members = Member.object()
                .put("name", group.name())
                .put("stream", view.stream(group.streamId()).orElseThrow().name())
                .put("ordering", OrderSwitch.wanted(config) == GroupConfig.Ordering.KEY ? "key" : "none")
                // An offset or an LSN would mean nothing in a cluster that is built from the file.
                .put("start", group.requestedStart() instanceof StartPosition.Earliest ? "earliest" : "latest")
                .put("delay", DurationText.ofMillis(config.delayMillis()));
        members.setAll(GroupSettings.shown(config));
        members.set("filter", ConsumerDefinition.filter(config.filter()));
        members.set("key_columns", ConsumerDefinition.keyColumns(config.keyColumns()));
        values.putSettings(members, GroupSettings.FURTHER, GroupSettings.owner(group.name()), config.settings());
        return members;
    }

    /** See {@link ResourceStore#exported}. */
    public Resource exported(Resource stored, Function<GroupConfig, Map<String, ValueExpression>> expressions) {
        ObjectNode members = HidingDefaults.asInFile(stored.members(), Member.object());
        try (MachineView view = state.openView()) {
            view.group(stored.name()).ifPresent(group -> {
                StreamRules rules = new StreamRulesCache()
                        .of(
                                view,
                                group,
                                GroupSettings.transformOf(group.config()).columns());
                new PresentConsumer(group, rules).rewrite(members, expressions.apply(group.config()));
                risks().export(group, stored.text("stream"), members);
            });
        }
        return stored.with(members);
    }

    /** A transform that names withheld columns is a change although it delivers the same, because it ends their alert. */
    public Resource comparedWith(Resource wanted, Resource present, Resource exported) {
        Optional<GroupState> stored = inView(view -> view.group(present.name()));
        boolean withholds = stored.filter(group ->
                        !backfills.filterCheck().migrations().withheld(group).isEmpty())
                .isPresent();
        UnaryOperator<Resource> asWritten = resource -> {
            Resource plain = resource.with(HidingDefaults.asInFile(resource.members(), wanted.members()));
            return stored.map(group -> risks().withoutImpliedActions(plain, wanted, group.config()))
                    .orElse(plain);
        };
        Resource agreed = asWritten
                .apply(present)
                .agreeingWith(
                        wanted,
                        asWritten.apply(
                                withholds
                                        ? exported.with(
                                                exported.members().deepCopy().without("transform"))
                                        : exported));
        return ConsumerRisks.withStoredRisks(agreed, wanted, present);
    }

    private ConsumerRisks risks() {
        return new ConsumerRisks(backfills.filterCheck());
    }

    public GroupConfig config(Resource group) {
        return declared(group)
                .config(
                        SettingValues.read(GroupSettings.ALL, group.members()),
                        values.codec(),
                        group.name(),
                        Optional.empty(),
                        NewConsumer.usualOrdering(group.name()));
    }

    /** Returns the change of the filter and of the settings that every group has. */
    public GroupChange change(Change update) {
        return change(update, own -> {});
    }

    GroupChange change(Change update, Consumer<GroupChange.Builder> own) {
        Resource group = update.resource();
        SettingValues given = SettingValues.read(GroupSettings.ALL, update.patch());
        GroupChange.Builder change = GroupSettings.releasedChange(given);
        if (update.sets("filter")) {
            declared(group).filter().ifPresent(change::filter);
        }
        own.accept(change);
        GroupChange all = change.build()
                .withSettings(values.codec().change(given, GroupSettings.owner(group.name()), TaggedFields.NONE));
        return update.sets("ordering")
                ? OrderingChange.of(all, declared(group).ordering().orElseThrow())
                : all;
    }

    public void check(Change change, GroupConfig config, Checks checks) {
        Resource group = change.resource();
        String stream = group.text("stream");
        boolean ordered = config.ordering() == GroupConfig.Ordering.KEY;
        checks.once("publication " + stream, () -> backfills.filterCheck().awaitRefresh(stream));
        checks.require(ordered || config.keyColumns().isEmpty(), "key_columns", "expected 'ordering: key' with it");
        if (!change.creates() || !readsChangedDocuments(config, checks)) {
            checks.attempt("transform", () -> requireNames(change, config));
        }
        if (change.creates()) {
            checkName(group, ordered, checks);
            checkStart(group, config.filter(), checks);
        } else if (change.sets("ordering")) {
            checkName(group, ordered, checks);
            checks.require(
                    inView(view -> view.supports(Feature.ORDER_SWITCH)),
                    "ordering",
                    "the order can be switched on only when the upgrade is finished; run `penstock cluster finalize-upgrade`");
        }
        if (change.sets("dead_letter_group") && !config.deadLetterGroup().isEmpty()) {
            checkDeadLetterGroup(group, config.deadLetterGroup(), checks);
        }
    }

    /** @param config with the fields of a destination */
    public void checkRisks(Change change, GroupConfig config, Checks checks) {
        if (!readsChangedDocuments(config, checks)) {
            Optional<GroupConfig> before = inView(
                            view -> view.group(change.resource().name()))
                    .filter(group -> !change.creates())
                    .map(GroupState::config);
            risks().check(change, before, config, checks);
        }
    }

    /** The columns of such documents are known only when the plan is applied. */
    private static boolean readsChangedDocuments(GroupConfig config, Checks checks) {
        return new TableFilter(config.filter().tables())
                .named().stream()
                        .anyMatch(table -> (table.schema().equals(DocumentDefinition.SCHEMA)
                                        && checks.isChanged(Kind.DOCUMENT, table.table()))
                                || (table.schema().equals(Timer.SCHEMA)
                                        && checks.isChanged(Kind.TIMER, table.table())));
    }

    /** @param ofOwnMembers the effect of an update of each further member that has one */
    public static List<String> effects(Change change, Map<String, String> ofOwnMembers) {
        Resource group = change.resource();
        return switch (change.action()) {
            case CREATE, REPLACE -> effectsOfCreation(group);
            case UPDATE ->
                change.effectsOfMembers(member -> member.equals("filter")
                        ? "It keeps its position, so it does not get earlier events that only the new filter selects."
                                + (group.kind() == Kind.SINK
                                        ? " If it keeps rows, a new condition on them starts a backfill of its tables."
                                        : "")
                        : member.equals("ordering")
                                ? "It keeps its position and its messages, and delivers the changes of each row in order from then on."
                                : ofOwnMembers.getOrDefault(member, ""));
            case DELETE ->
                List.of("The " + group.kind().word()
                        + " loses its position, its unacknowledged messages and its dead letters.");
        };
    }

    private static List<String> effectsOfCreation(Resource resource) {
        List<String> effects = new ArrayList<>();
        ObjectNode members = resource.members();

        if (members.has("start")) {
            effects.add(
                    switch (resource.text("start")) {
                        case "latest" -> "It gets the events that are stored after its creation.";
                        case "earliest" -> "It begins with the oldest stored event.";
                        default -> "It begins at " + members.path("start") + ".";
                    });
        }
        if (declared(resource).wantedBackfill() != GroupBackfill.Wanted.NONE) {
            effects.add("It alone gets the existing rows of its tables.");
        }

        return effects;
    }

    /** Waits for the source, deletes the consumer that is replaced, calls {@code create}, and starts the backfill. */
    public void create(
            Change change,
            GroupConfig config,
            ResourceStore.Run run,
            Function<StartPosition, CompletableFuture<?>> create) {
        Resource group = change.resource();
        String stream = group.text("stream");
        GroupBackfill.Wanted backfill = declared(group).wantedBackfill();
        boolean copiesRows = backfill != GroupBackfill.Wanted.NONE;
        sources.await(
                stream,
                copiesRows
                        || !GroupSettings.transformOf(config).columns().rules().isEmpty(),
                run);
        // The plan could not check the names and the risks if the source is new.
        if (!backfills.filterCheck().knowsTables(stream)) {
            backfills.filterCheck().awaitRefresh(stream);
        }
        requireNames(change, config);
        List<String> tables = copiesRows
                ? GroupBackfill.tables(
                        backfills, stream, config.filter(), group.kind().word())
                : List.of();
        change.before().ifPresent(run.delete());
        create.apply(declared(group).start()).join();
        if (copiesRows) {
            startBackfill(new GroupBackfill(backfills, group.name(), stream, tables, backfill));
        }
    }

    /** No failure here is temporary, because a repeated request would find the group and report success. */
    private static void startBackfill(GroupBackfill backfill) {
        try {
            backfill.start(false).join();
        } catch (RuntimeException failure) {
            Throwable cause = Objects.requireNonNullElse(failure.getCause(), failure);
            throw new Refused(
                    ErrorCode.BACKFILL_CHANGED,
                    "it was created, but you must start its backfill with 'penstock backfill start TABLE --group "
                            + backfill.name() + "': "
                            + cause.getMessage());
        }
    }

    private static NewConsumer declared(Resource group) {
        return RecordReader.readPart(NewConsumer.class, group.members());
    }

    /** Refuses a new transform that names a table or a column wrongly, because a misspelt mask would hide nothing. */
    private void requireNames(Change change, GroupConfig config) {
        Transform transform = GroupSettings.transformOf(config);
        if (change.sets("transform") && !transform.isNone()) {
            TransformMembers.requireNames(
                    backfills.filterCheck(),
                    transform,
                    config.filter(),
                    change.resource().text("stream"));
        }
    }

    private void checkName(Resource group, boolean ordered, Checks checks) {
        checks.require(GroupName.isValid(group.name(), ordered), "name", "expected " + GroupName.RULE);
        checks.require(
                inView(view -> view.group(group.name())
                                .filter(known -> ConsumerKind.of(view, known) == ConsumerKind.PULSE))
                        .isEmpty(),
                "name",
                "a stream of Prisma Pulse has this name; choose another one");
        String queue = GroupName.queueOf(group.name(), ordered);
        for (String name : GroupName.ofQueue(queue)) {
            checks.find(Kind.GROUP, name)
                    .filter(twin ->
                            !name.equals(group.name()) && twin.text("ordering").equals(group.text("ordering")))
                    .ifPresent(twin ->
                            checks.require(false, "name", "the " + twin + " already is the SQS queue " + queue));
        }
    }

    private void checkStart(Resource group, EventFilter filter, Checks checks) {
        checks.attempt(
                "start",
                () -> inView(view -> Positions.uncached()
                        .inside(
                                view,
                                // The stream of a source that the file adds is empty.
                                view.stream(group.text("stream"))
                                        .orElse(new StreamState(
                                                0, group.text("stream"), 0, 0, 0, 0, Retention.UNLIMITED)),
                                declared(group).start())));
        checks.require(
                declared(group).wantedBackfill() == GroupBackfill.Wanted.NONE
                        || filter.actions().isEmpty()
                        || filter.actions().contains("read"),
                "filter.actions",
                "expected read among them, because the rows of a backfill have this action");
    }

    private void checkDeadLetterGroup(Resource group, String name, Checks checks) {
        Optional<Resource> target = checks.find(Kind.GROUP, name)
                .filter(found -> found.text("stream").equals(group.text("stream")));
        if (target.isEmpty()) {
            checks.warn(List.of("there is no group '" + name + "' of the same stream, so dead letters are kept"));
        } else {
            checks.require(
                    RedriveAllowPolicy.allowsGroup(
                            Member.texts(target.get().members().path("attributes")), group.name()),
                    "dead_letter_group",
                    "the RedriveAllowPolicy of '" + name + "' does not allow this group");
        }
    }

    private <T> T inView(Function<MachineView, T> reader) {
        try (MachineView view = state.openView()) {
            return reader.apply(view);
        }
    }
}

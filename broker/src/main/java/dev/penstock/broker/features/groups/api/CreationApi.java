package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_EXISTS;
import static dev.penstock.base.ports.ErrorCode.GROUP_LIMIT;
import static dev.penstock.base.ports.ErrorCode.OFFSET_OUT_OF_RANGE;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.PulseMark;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.sources.BackfillCheck;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.api.BackfillApi;
import dev.penstock.broker.features.sources.api.SourceRequests;
import dev.penstock.broker.features.streams.ReplayEnds;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The routes that create a group, and that preview its backfill. Thread-safe. */
record CreationApi(
        GroupService groups,
        BackfillService backfills,
        SettingCodec codec,
        ReaderPool readers,
        DefaultStream defaultStream,
        ReplayEnds ends) {

    record NewGroup(
            @As(GroupNames.OfGroup.class) String name,
            @JsonUnwrapped NewConsumer consumer,
            @JsonUnwrapped @As(Settings.class) SettingValues settings,

            @Doc(
                    "The group gets only the events before this position. Until it has acknowledged them, its `retention` is `hold` by default.")
            @As(StartPositions.class)
            Optional<StartPosition> until,

            @Doc(
                    "With `pulse`, the group is for the stream of this name in the client of Prisma Pulse. It takes a `filter` with exactly one table, `start`, and `retention`, which is `hold` by default.")
            @Words({"pull", "pulse"})
            Optional<String> delivery) {}

    record PreviewBackfillRequest(
            @As(GroupNames.OfStream.class) Optional<String> stream,

            @Doc("A table or pattern, as for starting a backfill. It excludes `filter`.")
            Optional<String> table,

            @As(FilterMembers.class) Optional<EventFilter> filter,

            @Doc("The new group that has this `filter`. It has no effect, because no other group gets its rows.")
            @As(GroupNames.OfGroup.class)
            Optional<String> name) {}

    record BackfillPreview(List<String> tables, BackfillRecipients recipients) {}

    static final class Settings extends SettingMembers.Given {
        Settings() {
            super(GroupSettings.ALL, false);
        }
    }

    List<Route> routes(FreshPublication fresh) {
        return List.of(
                GroupApi.API
                        .post("/v1/groups", Access.admin())
                        .named("createGroup", """
                                Create a group. Repeating the request is no error. It then gets 200 and starts the \
                                missing backfills, or `GROUP_EXISTS` if the settings differ. A group that exists \
                                keeps its ordering if the request names none.""")
                        .body(NewGroup.class)
                        .returns(201, Group.class, "The group was created.")
                        .returns(200, Group.class, "The group exists already, with the same settings.")
                        .fails(
                                UNKNOWN_STREAM,
                                ErrorCode.RISK_NOT_ACCEPTED,
                                GROUP_EXISTS,
                                GROUP_LIMIT,
                                UPGRADE_UNFINISHED,
                                OFFSET_OUT_OF_RANGE,
                                OFFSET_TRIMMED,
                                SOURCE_UNAVAILABLE)
                        .handle(call ->
                                create(call.body(), call.exchange().request().json()))
                        .around(handler -> fresh.before(handler, groups::state))
                        .onLeader(Repeat.SAFE),
                SourceRequests.API
                        .post("/v1/backfills/preview", Access.admin())
                        .named(
                                "previewBackfill",
                                "Show which tables a backfill would copy, and which consumers select their rows.")
                        .body(PreviewBackfillRequest.class)
                        .returns(200, BackfillPreview.class, "The tables and the recipients.")
                        .fails(UNKNOWN_STREAM, ErrorCode.SOURCE_CONFLICT, SOURCE_UNAVAILABLE)
                        .handle(call -> preview(call.body()).thenApply(Reply::ok))
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> BackfillCheck.PATIENCE_MILLIS));
    }

    private CompletableFuture<Reply<Group>> create(NewGroup request, JsonNode body) {
        String name = request.name();
        String stream = request.consumer().stream().orElseGet(defaultStream::required);
        Optional<GroupState> known = groups.state(name);
        ConsumerKind kind = request.delivery().equals(Optional.of("pulse")) ? ConsumerKind.PULSE : ConsumerKind.GROUP;
        boolean isPulse = kind == ConsumerKind.PULSE;
        GroupConfig.Ordering usual = isPulse ? GroupConfig.Ordering.NONE : NewConsumer.usualOrdering(name);
        GroupConfig given = request.consumer().config(request.settings(), codec, name, known, usual);
        // A replay begins among the oldest events, which retention would delete first.
        if (request.until().isPresent() && !body.hasNonNull("retention")) {
            given = new GroupChange.Builder().hold(true).build().applyTo(given);
        }
        GroupConfig config = inOrderOf(known, isPulse ? PulseGroup.config(given, body) : given);
        KindSettings.check(kind, name, config);
        request.delivery().ifPresent(word -> requireDelivery(name, word));
        if (known.isEmpty()) {
            GroupMembers.checkDeadLetterGroup(groups, name, config.deadLetterGroup());
        }
        StartPosition start = request.consumer().start();
        GroupBackfill.Wanted wanted = request.consumer().wantedBackfill();
        request.until().ifPresent(until -> kind.require(Ability.END, name));
        if (wanted != GroupBackfill.Wanted.NONE) {
            kind.require(Ability.BACKFILL, name);
            if (request.until().isPresent()) {
                throw HttpFailure.invalid("expected 'until' without a backfill, whose rows would come after the end");
            }
        }
        if (wanted == GroupBackfill.Wanted.NONE) {
            return request.until()
                    .map(until -> ended(config, stream, until, known))
                    .orElseGet(() -> CompletableFuture.completedFuture(config))
                    .thenCompose(whole -> store(name, stream, start, whole, isPulse))
                    .thenApply(created -> reply(created, stream, Optional.empty()));
        }
        List<String> tables = GroupBackfill.tables(backfills, stream, config.filter(), "group");
        GroupBackfill backfill = new GroupBackfill(backfills, name, stream, tables, wanted);
        // A repeated request starts the backfills that the earlier one has not started.
        return store(name, stream, start, config, isPulse)
                .thenCompose(created -> backfill.start(created.existed())
                        .thenApply(ids ->
                                reply(created, stream, Optional.of(new Group.Begun(ids, BackfillRecipients.NONE)))));
    }

    /** A repeated request keeps the offset that the first one has found. */
    private CompletableFuture<GroupConfig> ended(
            GroupConfig config, String stream, StartPosition until, Optional<GroupState> known) {
        return known.flatMap(group -> GroupEnd.of(group.config()))
                .filter(end -> end.asked().isSameRequest(until))
                .map(CompletableFuture::completedFuture)
                .orElseGet(() -> ends.find(stream, until).thenApply(offset -> new GroupEnd(offset, until)))
                .thenApply(end -> end.addedTo(config));
    }

    private void requireDelivery(String name, String wanted) {
        String present = groups.state(name)
                .map(group -> groups.kindOf(group).delivery().word())
                .orElse(wanted);
        if (!present.equals(wanted)) {
            throw new Refused(GROUP_EXISTS, "group '" + name + "' exists with another delivery: " + present);
        }
    }

    private CompletableFuture<GroupWriter.Created> store(
            String name, String stream, StartPosition start, GroupConfig config, boolean isPulse) {
        SortedMap<String, String> tags = new TreeMap<>(isPulse ? Map.of(PulseMark.TAG, PulseMark.VALUE) : Map.of());
        return groups.create(name, stream, start, config, tags, GroupParts.NONE)
                .exceptionallyCompose(
                        failure -> CompletableFuture.failedFuture(explained(name, start, config, failure)));
    }

    /**
     * With the known group's filter if only the order of tables or actions differs: infrastructure code may change it.
     */
    private static GroupConfig inOrderOf(Optional<GroupState> known, GroupConfig wanted) {
        return known.map(group -> group.config().filter())
                .filter(filter -> isSame(filter, wanted.filter()))
                .map(filter -> new GroupChange.Builder().filter(filter).build().applyTo(wanted))
                .orElse(wanted);
    }

    private static boolean isSame(EventFilter one, EventFilter other) {
        return Set.copyOf(one.tables()).equals(Set.copyOf(other.tables()))
                && Set.copyOf(one.actions()).equals(Set.copyOf(other.actions()))
                && one.where().equals(other.where());
    }

    private Throwable explained(String name, StartPosition start, GroupConfig config, Throwable failure) {
        Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        if (!(cause instanceof Refused refused) || refused.code() != GROUP_EXISTS) {
            return cause;
        }
        return groups.state(name)
                .<Throwable>map(group -> new Refused(
                                GROUP_EXISTS,
                                groups.kindOf(group) == ConsumerKind.QUEUE
                                        ? isQueue(name)
                                        : differs(group, start, config))
                        .withLogIndex(refused.logIndex().orElse(-1)))
                .orElse(refused);
    }

    /**
     * A consumer that started before its group may have created a queue of that name: many frameworks do so by default.
     */
    private static String isQueue(String name) {
        return "'" + name + "' is a queue that is sent to, and gets no changes of tables. An SQS client created it:"
                + " many frameworks do so when a consumer starts before its group. Unless somebody sends to it,"
                + " delete it (penstock groups delete " + name + " --yes, or DELETE /v1/groups/" + name
                + ") and create the group again; the consumer then receives from the group";
    }

    private String differs(GroupState known, StartPosition start, GroupConfig config) {
        GroupState wanted = GroupState.created(
                known.id(), known.name(), known.streamId(), 0, known.startOffset(), config, start, 0);
        ObjectNode now = RecordWriter.tree(GroupSetup.of(known, "", groups.numberingOf(known), groups.kindOf(known)));
        ObjectNode asked = RecordWriter.tree(GroupSetup.of(wanted, "", Numbering.PLAIN, groups.kindOf(known)));
        Set<String> names = new TreeSet<>();
        now.fieldNames().forEachRemaining(names::add);
        asked.fieldNames().forEachRemaining(names::add);
        names.removeAll(Set.of("created_at", "sqs_queue", "start_offset"));
        names.removeIf(name -> Objects.equals(now.get(name), asked.get(name)));
        String hidden = known.config().settings().equals(config.settings()) ? "stream" : "one that is not shown";
        return "group '" + known.name() + "' exists with other settings: "
                + (names.isEmpty() ? hidden : String.join(", ", names));
    }

    private Reply<Group> reply(GroupWriter.Created created, String stream, Optional<Group.Begun> begun) {
        Group body = Group.created(created.group(), stream, groups, backfills, begun);
        return Reply.of(created.existed() ? 200 : 201, body).withLogIndex(created.logIndex());
    }

    private CompletableFuture<BackfillPreview> preview(PreviewBackfillRequest request) {
        if (request.table().isPresent() && request.filter().isPresent()) {
            throw HttpFailure.invalid("expected either 'table' or 'filter', but got both");
        }
        return readers.read(() -> {
                    String stream = request.stream().orElseGet(defaultStream::required);
                    backfills.checkSource(stream);
                    return stream;
                })
                .thenCompose(stream -> request.table()
                        .map(table -> previewTable(stream, table))
                        .orElseGet(() -> readers.read(() -> new BackfillPreview(
                                GroupBackfill.tables(
                                        backfills, stream, request.filter().orElse(EventFilter.ALL), "group"),
                                BackfillRecipients.NONE))));
    }

    private CompletableFuture<BackfillPreview> previewTable(String stream, String table) {
        return BackfillApi.find(backfills, readers, stream, table)
                .thenCompose(found -> readers.read(() -> {
                    BackfillRecipients recipients = backfills.recipients(stream, found.tables());
                    backfills.check().requireForAny(found, recipients);
                    return new BackfillPreview(found.tables(), recipients);
                }));
    }
}

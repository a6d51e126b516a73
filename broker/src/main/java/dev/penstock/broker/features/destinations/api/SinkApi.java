package dev.penstock.broker.features.destinations.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_CHANGED;
import static dev.penstock.base.ports.ErrorCode.MASTER_KEY;
import static dev.penstock.base.ports.ErrorCode.OFFSET_TRIMMED;
import static dev.penstock.base.ports.ErrorCode.REDRIVE_REFUSED;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.features.deadletters.LateChanges;
import dev.penstock.broker.features.deadletters.api.Redriven;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.Recovery;
import dev.penstock.broker.features.destinations.SentTables;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.destinations.api.Described.Made;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.broker.features.groups.api.FreshPublication;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.groups.api.GroupMembers;
import dev.penstock.broker.features.groups.api.RetryNow;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.features.sources.warnings.Warning;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.auth.Identity;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.CopySettings;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Handles the requests about sinks, under {@code /v1/sinks} and {@code /v1/webhooks} alike. Thread-safe. */
public record SinkApi(
        GroupService groups,
        BackfillService backfills,
        SinkService service,
        StoredSinks sinks,
        ReaderPool readers,
        DefaultStream defaultStream) {
    /** A source queues no more backfills, so a copy of more tables is filled as a mirror is. */
    private static final int MAX_BACKFILLS = 1_000;

    /**
     * One of the two paths, and the record in which it shows a sink.
     *
     * @param noun "sink" or "webhook"
     * @param named refuses a name that this path does not cover
     */
    record Prefix<R>(
            Api api, String noun, Function<String, StoredSink> named, Class<R> type, Function<Described, R> shown) {

        String path(String action) {
            return "/v1/" + noun + "s/{" + noun + "}" + action;
        }

        /** @param operationId has {@code %s} for the noun */
        Endpoint<None, None, None> route(String method, String action, String operationId, String text) {
            return api.route(
                            method,
                            path(action),
                            method.equals("GET") ? Access.admin().orView() : Access.admin())
                    .named(operationId.formatted(SinkBodies.capitalized(noun)), text.replace("%s", noun))
                    .fails(UNKNOWN_GROUP);
        }

        StoredSink sink(Call<?, ?> call) {
            return named.apply(GroupNames.checkedGroup(call.exchange().parameter(noun)));
        }
    }

    record RecoverRequest(
            @Doc("Redrives only what has failed for the last time then or later.")
            Instant since,

            @Doc("The number to begin with.") @Default("0") @As(Codecs.Offset.class)
            long offset,

            @Doc(Redriven.EARLIER) @As(Codecs.Offset.class) Optional<Long> redrivenFrom,

            @Doc(Redriven.EARLIER) @As(Codecs.Offset.class) Optional<Long> redrivenUntil) {}

    record OnlySecret(String name, String secret) {}

    /** Returns the routes that differ only in their prefix. */
    List<Route> routes(Prefix<?> at) {
        return List.of(
                at.route("GET", "", "show%s", "Get a %s. Secrets are never returned.")
                        .returns(200, at.type, "Its settings and state.")
                        .handleRaw(call ->
                                show(at, at.sink(call).name(), call.exchange().identity()))
                        .onLeader(Repeat.SAFE),
                at.route("DELETE", "", "delete%s", "Delete a %s with its group. The destination keeps what it has.")
                        .returns(204, "It is deleted.")
                        .fails(GROUP_CHANGED)
                        .handle(call -> service.delete(at.sink(call).name()).thenApply(Reply.noContent()::withLogIndex))
                        .onLeader(Repeat.NEVER),
                action(
                                at,
                                at.route(
                                        "POST",
                                        "/pause",
                                        "pause%s",
                                        "Pause a %s. Nothing is sent until it is resumed."),
                                name -> service.pause(name, true))
                        .onLeader(Repeat.SAFE),
                action(
                                at,
                                at.route(
                                        "POST",
                                        "/resume",
                                        "resume%s",
                                        "Resume a paused or disabled %s, and retry its events at once."),
                                name -> service.pause(name, false))
                        .onLeader(Repeat.SAFE),
                at.route(
                                "POST",
                                "/retry-now",
                                "retry%sNow",
                                "Send the events that wait after a failed attempt at once.")
                        .body(RetryNow.RetryRequest.class)
                        .returns(200, RetryNow.RetriedMessages.class, "Their delay has ended.")
                        .fails(UPGRADE_UNFINISHED, OFFSET_TRIMMED)
                        .handle(call -> groups.retries()
                                .retryNow(at.sink(call).name(), call.body().only())
                                .thenApply(RetryNow::reply))
                        .onLeader(Repeat.NEVER),
                at.route(
                                "POST",
                                "/recover",
                                "recover%s",
                                "Redrive the dead letters since a time, a limited number in each request.")
                        .body(RecoverRequest.class)
                        .returns(200, Redriven.class, "How many were redriven, and where to continue.")
                        .fails(GROUP_CHANGED, REDRIVE_REFUSED)
                        .handle(call -> recover(at.sink(call).name(), call.body()))
                        .onLeader(Repeat.NEVER));
    }

    /** Ends the declaration of a route that takes no members, changes the sink, and returns it. */
    Route action(Prefix<?> at, Endpoint<None, None, None> route, Function<String, CompletableFuture<Long>> change) {
        // The released routes of webhooks accept any body.
        return (at.noun.equals("webhook") ? route.ignoringBody() : route.body(None.class))
                .returns(200, at.type, "Its settings and state.")
                .fails(GROUP_CHANGED)
                .handleRaw(call -> {
                    String name = at.sink(call).name();
                    return change.apply(name).thenCompose(index -> respond(at, name, index));
                });
    }

    <B> Route updating(Prefix<?> at, Class<B> body, Function<B, ObjectNode> members) {
        return at.route(
                        "PATCH",
                        "",
                        "update%s",
                        "Change the settings or the filter of a %s. A disabled one stays so until it is resumed.")
                .body(body)
                .returns(200, at.type, "Its settings and state.")
                .fails(
                        GROUP_CHANGED,
                        UPGRADE_UNFINISHED,
                        MASTER_KEY,
                        ErrorCode.RISK_NOT_ACCEPTED,
                        ErrorCode.SOURCE_UNAVAILABLE)
                .handleRaw(call -> update(at, at.sink(call), members.apply(call.body())))
                .around(handler -> fresh().beforeChange(at.noun, groups, readers, handler))
                .onLeader(Repeat.SAFE);
    }

    FreshPublication fresh() {
        return new FreshPublication(backfills.filterCheck(), defaultStream, true);
    }

    SinkRequests requests() {
        return new SinkRequests(service.destinations(), defaultStream);
    }

    CompletableFuture<Response> create(Prefix<?> at, ObjectNode body) {
        SinkRequests.Creation request = requests().creation(withReleasedDefault(body), Optional.empty());
        SinkService.Wanted sink = request.sink();
        requireTables(sink);
        GroupMembers.checkDeadLetterGroup(groups, sink.name(), sink.group().deadLetterGroup());
        GroupBackfill.Wanted wanted = request.group().wantedBackfill();
        if (wanted == GroupBackfill.Wanted.NONE) {
            return service.create(sink, request.group().start())
                    .thenCompose(created -> created(at, created, null, List.of()));
        }
        List<String> tables =
                GroupBackfill.tables(backfills, sink.stream(), sink.group().filter(), at.noun);
        if (sink.values().get(CopySettings.MIRROR).orElse(false)
                || (tables.size() > MAX_BACKFILLS && service.keepsCopy(sink))) {
            return service.create(sink, request.group().start())
                    .thenCompose(created -> fill(created.group().group())
                            .thenCompose(stored -> created(at, created, List.of(), List.of())));
        }
        GroupBackfill backfill = new GroupBackfill(backfills, sink.name(), sink.stream(), tables, wanted);
        return service.create(sink, request.group().start())
                .thenCompose(created -> withBackfill(at, created, backfill));
    }

    /** A repeated request must still find the sink that an earlier release has created without tables. */
    void requireTables(SinkService.Wanted sink) {
        if (groups.state(sink.name()).isEmpty()) {
            SentTables.require(
                    sink.type().kind(),
                    Optional.empty(),
                    sink.group().filter(),
                    () -> backfills.filterCheck().presentTables(sink.stream()));
        }
    }

    private CompletableFuture<?> fill(GroupState sink) {
        return service.copies()
                .change(
                        sink,
                        status -> status.record()
                                .after(
                                        status.record().tables().entrySet().stream()
                                                .filter(table ->
                                                        table.getValue().phase() == TableState.Phase.PARTIAL)
                                                .map(table -> Map.<Integer, Cause>entry(
                                                        table.getKey(),
                                                        new Cause.Wanted("the sink is new", SourceTables.Surplus.NONE)))
                                                .toList(),
                                        status.now()));
    }

    /** A program that creates its sink at each start must still find the one that an earlier version has made of the same request. */
    private ObjectNode withReleasedDefault(ObjectNode body) {
        boolean keeps = !body.hasNonNull("max_deliveries")
                && groups.state(body.path("name").asText())
                        .filter(known -> groups.kindOf(known) == ConsumerKind.SINK
                                && known.config().maxDeliveries() == SinkSettings.RELEASED_MAX_DELIVERIES)
                        .isPresent();
        return keeps ? body.deepCopy().put("max_deliveries", SinkSettings.RELEASED_MAX_DELIVERIES) : body;
    }

    /** A repeated request begins the backfills that the first one did not come to. */
    private CompletableFuture<Response> withBackfill(
            Prefix<?> at, SinkService.Created created, GroupBackfill backfill) {
        return backfill.start(created.group().existed())
                .thenCompose(ids -> created(at, created, ids, List.of()))
                .exceptionallyCompose(failure -> {
                    // An error would lose the signing secret.
                    Warning warning = new Warning("the backfill may not have started (see penstock backfill ls): "
                            + Objects.requireNonNullElse(failure.getCause(), failure)
                                    .getMessage());
                    return created.secret().isPresent()
                            ? created(at, created, null, List.of(warning))
                            : CompletableFuture.failedFuture(failure);
                });
    }

    private CompletableFuture<Response> created(
            Prefix<?> at, SinkService.Created created, @Nullable List<Long> backfillIds, List<Warning> warnings) {
        GroupWriter.Created group = created.group();
        String name = group.group().name();
        Made made = new Made(
                created.secret().map(SigningSecret::reveal),
                Optional.ofNullable(backfillIds),
                Optional.ofNullable(backfillIds).map(ids -> BackfillRecipients.NONE));
        return respond(at, group.existed() ? 200 : 201, name, group.logIndex(), made, warnings)
                .thenApply(response -> response.with("Location", "/v1/" + at.noun + "s/" + name));
    }

    private CompletableFuture<Response> update(Prefix<?> at, StoredSink sink, ObjectNode body) {
        SinkService.Change change = requests().partialChange(body, sink);
        change.group()
                .deadLetterGroup()
                .ifPresent(target -> GroupMembers.checkDeadLetterGroup(groups, sink.name(), target));
        return service.update(sink.name(), change).thenCompose(index -> respond(at, sink.name(), index));
    }

    private CompletableFuture<Reply<Redriven>> recover(String name, RecoverRequest request) {
        return readers.read(
                        () -> Recovery.since(groups.deadLetters(), name, request.since.toEpochMilli(), request.offset))
                .thenCompose(Recovery::redrive)
                .thenApply(changed -> groups.deadLetters()
                        .warned(name, changed, LateChanges.of(request.redrivenFrom, request.redrivenUntil)))
                .thenApply(changed -> Redriven.reply(changed, false));
    }

    Stream<Attempt> attempts(Prefix<?> at, Call<Results.AttemptQuery, ?> call) {
        return sinks.attempts(at.sink(call).name()).stream()
                .filter(call.parameters().filter());
    }

    /** Returns the sinks in the order of their names, and blocks on the store. */
    <R> List<R> list(Prefix<R> at, Predicate<StoredSink> wanted) {
        Map<Integer, StoredSink> byId = sinks.all().stream()
                .filter(wanted)
                .collect(Collectors.toMap(sink -> sink.group().id(), sink -> sink));
        return groups.catalog().describe(byId.keySet()).stream()
                .map(group ->
                        describe(Objects.requireNonNull(byId.get(group.group().id())), group, Made.NOTHING, List.of()))
                .map(at.shown)
                .toList();
    }

    private CompletableFuture<Response> respond(Prefix<?> at, String name, long logIndex) {
        return respond(at, 200, name, logIndex, Made.NOTHING, List.of());
    }

    private CompletableFuture<Response> show(Prefix<?> at, String name, Identity reader) {
        return readers.read(
                () -> reply(at, 200, name, -1, Made.NOTHING, List.of()).toResponse(reader));
    }

    private Reply<?> reply(Prefix<?> at, int status, String name, long logIndex, Made made, List<Warning> warnings) {
        GroupDescription group = groups.describe(name);
        return Reply.of(status, at.shown.apply(describe(at.named.apply(name), group, made, warnings)))
                .withLogIndex(Math.max(logIndex, group.logIndex()));
    }

    /** Responds to a change, which only an administrator can make. */
    CompletableFuture<Response> respond(
            Prefix<?> at, int status, String name, long logIndex, Made made, List<Warning> warnings) {
        CompletableFuture<Response> whole = readers.read(
                () -> reply(at, status, name, logIndex, made, warnings).toResponse(true));
        if (made.secret().isEmpty()) {
            return whole;
        }
        // Nobody can ask for a secret again, so it is returned even if the rest cannot be read.
        Reply<OnlySecret> least =
                Reply.of(status, new OnlySecret(name, made.secret().get())).withLogIndex(logIndex);
        return whole.exceptionally(failure -> least.toResponse())
                .thenApply(response -> response.with("Cache-Control", "no-store"));
    }

    /** The counts of the group and its backlog are of the same moment, so that no message is missing from both. */
    private Described describe(StoredSink stored, GroupDescription group, Made made, List<Warning> ofRequest) {
        StoredSink sink = new StoredSink(group.group(), stored.stream(), stored.row());
        List<Warning> warnings = new ArrayList<>(backfills.filterCheck().warnings(sink.group(), sink.stream()));
        try (MachineView view = service.destinations().ports().state().openView()) {
            CopyRecords.trouble(view, sink.group(), service.copies().wallClock().millis())
                    .map(Warning::new)
                    .ifPresent(warnings::add);
        }
        Optional<CopyStatus> copy = service.copies().status(sink.group());
        copy.stream()
                .flatMap(status -> status.plan().divided().stream())
                .forEach(
                        table -> warnings.add(
                                new Warning(
                                        "each partition of " + table.text()
                                                + " has a copy of its own, because the table has no primary key, and two partitions can have the same key")));
        service.warningsOf(sink.group()).forEach(text -> warnings.add(new Warning(text)));
        warnings.addAll(ofRequest);
        return new Described(
                sink,
                group.backlog(),
                group.isBacklogKnown(),
                sinks.status(stored),
                service.destinations().open(sink, SettingValues.NONE),
                warnings,
                made,
                copy);
    }
}

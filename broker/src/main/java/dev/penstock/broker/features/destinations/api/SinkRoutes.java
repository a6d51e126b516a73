package dev.penstock.broker.features.destinations.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_EXISTS;
import static dev.penstock.base.ports.ErrorCode.GROUP_LIMIT;
import static dev.penstock.base.ports.ErrorCode.MASTER_KEY;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.SinkTester;
import dev.penstock.broker.features.destinations.api.Results.TestResult;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.sinks.types.spi.StoredSink;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** The routes under {@code /v1/sinks}, which cover every type. Thread-safe. */
public final class SinkRoutes {

    public static final Api API = new Api("sinks", "Groups whose messages the leader writes to another system.");

    /** A program that deletes all sinks which it does not know must not find the webhooks of others. */
    record Selection(
            @Doc("Also lists the sinks of the type `webhook`.") @Default("false")
            boolean all) {}

    record Sinks(@Safe List<Described.Sink> sinks) {}

    record SinkAttempts(@Safe List<Results.SinkAttempt> attempts) {}

    record SkipRequest(
            @Doc("Skips only if the sink has stopped at this offset.") @As(Codecs.Offset.class)
            Optional<Long> offset,

            @Doc("Also skips all events of its transaction that are not written yet.") @Default("false")
            boolean transaction) {}

    record Skipped(Described.HeldAt skipped) {}

    private final SinkApi api;
    private final SinkService service;
    private final SinkApi.Prefix<Described.Sink> at;

    public SinkRoutes(SinkApi api) {
        this.api = api;
        this.service = api.service();
        this.at = new SinkApi.Prefix<>(API, "sink", service::named, Described.Sink.class, Described::asSink);
    }

    public List<Route> routes() {
        return Stream.of(ofAll(), api.routes(at), ofOne(), List.of(skipping()))
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> ofAll() {
        return List.of(
                API.get("/v1/sink-types", Access.admin().orView())
                        .named(
                                "listSinkTypes",
                                "Describe the types of sinks and their settings, for example to build a form.")
                        .returns(200, TypeList.class, "The types.")
                        .handle(call -> Reply.ok(
                                        TypeList.of(service.destinations().types()))
                                .now()),
                API.get("/v1/sinks", Access.admin().orView())
                        .named("listSinks", "List the sinks, sorted by name.")
                        .parameters(Selection.class)
                        .returns(200, Sinks.class, "The sinks.")
                        .handle(call -> api.readers().read(() -> list(call.parameters())))
                        .onLeader(Repeat.SAFE),
                API.post("/v1/sinks", Access.admin())
                        .named("createSink", """
                                Create a sink. A destination that would silently lose or change events is refused, \
                                but one that is away is not. A repeated request gets 200. It gets `GROUP_EXISTS` if \
                                the settings differ, and always for a webhook.""")
                        .body(SinkBodies.NewSink.class)
                        .returns(
                                201, at.type(), "The new sink. Only this response has the signing secret of a webhook.")
                        .returns(200, at.type(), "A sink with the same settings exists, and is no webhook.")
                        .fails(
                                UNKNOWN_STREAM,
                                GROUP_EXISTS,
                                GROUP_LIMIT,
                                ErrorCode.RISK_NOT_ACCEPTED,
                                UPGRADE_UNFINISHED,
                                MASTER_KEY,
                                ErrorCode.SOURCE_UNAVAILABLE)
                        .handleRaw(this::create)
                        .around(handler -> api.fresh().before(handler, api.groups()::state))
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> SinkTester.MAX_MILLIS),
                API.post("/v1/sinks/test", Access.admin())
                        .named(
                                "testDestination",
                                "Test the destination of a sink that is not saved. It takes a minute at most.")
                        .body(SinkBodies.NewSink.class)
                        .returns(200, TestResult.class, "The result of the test.")
                        .fails(ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(this::testUnsaved)
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> SinkTester.MAX_MILLIS));
    }

    private List<Route> ofOne() {
        return List.of(
                api.updating(at, SinkBodies.SinkChange.class, SinkBodies.SinkChange::json),
                api.action(
                                at,
                                at.route(
                                        "POST",
                                        "/accept-gap",
                                        "accept%sGap",
                                        "End the alerts `sink_gap` and `sink_stale` until they have a new cause."),
                                service::acceptGap)
                        .onLeader(Repeat.NEVER),
                at.route(
                                "POST",
                                "/test",
                                "test%s",
                                "Test the destination. The changes in the body are tried, and not saved.")
                        .body(SinkBodies.SinkChange.class)
                        .returns(200, TestResult.class, "The result of the test.")
                        .fails(ErrorCode.SOURCE_UNAVAILABLE)
                        .handle(this::test)
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> service.testMillis(exchange.parameter("sink"))),
                at.route(
                                "GET",
                                "/attempts",
                                "list%sAttempts",
                                "List the last batches that the present leader has sent.")
                        .parameters(Results.AttemptQuery.class)
                        .returns(200, SinkAttempts.class, "Up to 200 attempts, newest first.")
                        .handle(call -> api.readers().read(() -> attempts(call)))
                        .onLeader(Repeat.SAFE));
    }

    private Route skipping() {
        return at.route("POST", "/skip", "skip%sEvent", """
                        Leave out the event at which a %s has stopped. The destination then lacks it. A repeated \
                        request with an `offset` gets `GROUP_CHANGED`. Without one, it may skip the next refused event.""")
                .body(SkipRequest.class)
                .returns(200, Skipped.class, "The event that is left out.")
                .fails(ErrorCode.GROUP_CHANGED)
                .handle(call -> service.holds()
                        .skip(
                                at.sink(call).name(),
                                call.body().offset.stream()
                                        .mapToLong(Long::longValue)
                                        .findFirst(),
                                call.body().transaction)
                        .thenApply(event -> Reply.ok(new Skipped(Described.HeldAt.of(event)))))
                .onLeader(Repeat.NEVER);
    }

    private Reply<Sinks> list(Selection selection) {
        return Reply.ok(
                new Sinks(api.list(at, sink -> selection.all || sink.kind().delivery() == GroupDelivery.SINK)));
    }

    private Reply<SinkAttempts> attempts(Call<Results.AttemptQuery, None> call) {
        return Reply.ok(new SinkAttempts(
                api.attempts(at, call).map(Results.SinkAttempt::of).toList()));
    }

    /** A repeated request finds its sink, whatever has become of the destination. */
    private CompletableFuture<Response> create(Call<None, SinkBodies.NewSink> call) {
        ObjectNode body = call.body().json();
        if (api.groups().state(body.path("name").asText()).isPresent()) {
            return api.create(at, body);
        }
        SinkService.Wanted sink =
                api.requests().creation(body, Optional.empty()).sink();
        api.requireTables(sink);
        return service.admit(
                        sink,
                        api.backfills().filterCheck().published(sink.stream()),
                        body,
                        call.exchange().waitForLook())
                .thenComposeAsync(
                        admitted -> api.create(at, body), call.exchange().executor());
    }

    private CompletableFuture<Reply<TestResult>> testUnsaved(Call<None, SinkBodies.NewSink> call) {
        SinkService.Wanted sink =
                api.requests().creation(call.body().json(), Optional.of("test")).sink();
        return withPublication(call, sink.stream(), call.body().json(), published -> service.test(sink, published));
    }

    private CompletableFuture<Reply<TestResult>> test(Call<None, SinkBodies.SinkChange> call) {
        StoredSink sink = at.sink(call);
        SinkService.Change change = api.requests().partialChange(call.body().json(), sink);
        return withPublication(
                call,
                sink.stream(),
                List.of(sink.name(), call.body().json()),
                published -> service.test(sink, change, published));
    }

    private CompletableFuture<Reply<TestResult>> withPublication(
            Call<?, ?> call,
            String stream,
            Object request,
            Function<SourceView.Published, CompletableFuture<SinkTester.Tested>> test) {
        FilterCheck check = api.backfills().filterCheck();
        Exchange exchange = call.exchange();
        return check.refresh(stream, request, exchange.waitForLook())
                .thenComposeAsync(refreshed -> test.apply(check.published(stream)), exchange.executor())
                .thenApply(TestResult::of);
    }
}

package dev.penstock.broker.features.destinations.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_CHANGED;
import static dev.penstock.base.ports.ErrorCode.GROUP_EXISTS;
import static dev.penstock.base.ports.ErrorCode.GROUP_LIMIT;
import static dev.penstock.base.ports.ErrorCode.MASTER_KEY;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.SinkTester;
import dev.penstock.broker.features.destinations.api.Results.TestResult;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Redact;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Call;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.view.Withheld;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.sinks.types.webhook.SigningSecret;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.Failure;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes under {@code /v1/webhooks}. They are an adapter for the sinks of the type {@code webhook}. Thread-safe. */
public final class WebhookRoutes {

    private static final Api API = new Api("webhooks", "Sinks that send signed requests to an HTTP endpoint.");
    private static final String WITH_SECRET =
            "The webhook with its new signing secret. An overloaded node returns only `name` and `secret`.";

    record Webhooks(@Safe List<ShownWebhook> webhooks) {}

    record RotateSecretRequest(
            @Doc("How long the old secret signs too, at most 30d.")
            @Default("24h")
            @Range(max = ApiKeyState.MAX_OVERLAP_MILLIS)
            Duration overlap) {}

    record WebhookAttempts(@Safe List<WebhookAttempt> attempts) {}

    @Redact(WithoutFailureOfBody.class)
    record WebhookAttempt(
            @JsonUnwrapped Results.Batch batch,

            @Safe @Doc("Why there was no response, or why its body could not be read.") @Nullable
            Failure failure) {}

    /** The failure of an attempt that has a status is about the response's body, and may quote it. */
    static final class WithoutFailureOfBody implements Consumer<ObjectNode> {
        @Override
        public void accept(ObjectNode attempt) {
            if (attempt.hasNonNull("status")) {
                Withheld.withhold(attempt, "failure");
            }
        }
    }

    private final SinkApi api;
    private final SinkService service;
    private final SinkApi.Prefix<ShownWebhook> at;

    public WebhookRoutes(SinkApi api) {
        this.api = api;
        this.service = api.service();
        this.at = new SinkApi.Prefix<>(API, "webhook", service::webhookNamed, ShownWebhook.class, ShownWebhook::of);
    }

    public List<Route> routes() {
        return Stream.of(ofAll(), api.routes(at), ofOne()).flatMap(List::stream).toList();
    }

    private List<Route> ofAll() {
        return List.of(
                API.get("/v1/webhooks", Access.admin().orView())
                        .named("listWebhooks", "List all webhooks, sorted by name.")
                        .returns(200, Webhooks.class, "All webhooks.")
                        .handle(call -> api.readers()
                                .read(() -> Reply.ok(
                                        new Webhooks(api.list(at, sink -> sink.kind() == ConsumerKind.WEBHOOK)))))
                        .onLeader(Repeat.SAFE),
                // A repeated creation or rotation would not return the secret that is used.
                API.post("/v1/webhooks", Access.admin())
                        .named("createWebhook", """
                                Create a webhook. Only this response has the signing secret. A repeated request gets \
                                `GROUP_EXISTS`, so rotate the secret if the response was lost.""")
                        .body(SinkBodies.NewWebhook.class)
                        .returns(201, at.type(), WITH_SECRET)
                        .fails(
                                UNKNOWN_STREAM,
                                GROUP_EXISTS,
                                GROUP_LIMIT,
                                ErrorCode.RISK_NOT_ACCEPTED,
                                UPGRADE_UNFINISHED,
                                MASTER_KEY,
                                ErrorCode.SOURCE_UNAVAILABLE)
                        .handleRaw(call -> api.create(at, withType(call.body().json())))
                        .around(handler -> api.fresh().before(handler, api.groups()::state))
                        .onLeader(Repeat.NEVER),
                API.post("/v1/webhooks/test", Access.admin())
                        .named(
                                "testEndpoint",
                                "Send a sample event to an endpoint that is not saved. It takes a minute at most. Without `secret`, an endpoint that checks signatures rejects the request.")
                        .body(SinkBodies.UnsavedEndpoint.class)
                        .returns(200, TestResult.class, "The response of the endpoint, if there was one.")
                        .handle(call -> testUnsaved(call.body().json()))
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> SinkTester.MAX_MILLIS));
    }

    private List<Route> ofOne() {
        return List.of(
                api.updating(at, SinkBodies.WebhookChange.class, WebhookRoutes::asChangeOfSink),
                at.route("POST", "/test", "test%s", "Send a sample event now. The test of a sink can also try changes.")
                        .ignoringBody()
                        .returns(200, TestResult.class, "The response of the endpoint, if there was one.")
                        .handle(call -> test(at.sink(call)))
                        .onLeader(Repeat.NEVER)
                        .waiting(exchange -> service.testMillis(exchange.parameter("webhook"))),
                at.route(
                                "GET",
                                "/attempts",
                                "list%sAttempts",
                                "List the last requests that the present leader has sent.")
                        .parameters(Results.AttemptQuery.class)
                        .returns(200, WebhookAttempts.class, "Up to 200 requests, newest first.")
                        .handle(call -> api.readers().read(() -> attempts(call)))
                        .onLeader(Repeat.SAFE),
                at.route("POST", "/rotate-secret", "rotate%sSecret", """
                                Create a new signing secret. The old one signs too for a while. During that time, \
                                another rotation gets `GROUP_CHANGED`. An overlap of 0 is never refused, and ends \
                                all earlier secrets.""")
                        .body(RotateSecretRequest.class)
                        .returns(200, at.type(), WITH_SECRET)
                        .fails(GROUP_CHANGED, MASTER_KEY)
                        .handleRaw(call -> rotate(at.sink(call).name(), call.body().overlap))
                        .onLeader(Repeat.NEVER));
    }

    private static ObjectNode withType(ObjectNode body) {
        if (body.has("type")) {
            throw HttpFailure.invalid("unknown member 'type'; POST /v1/sinks takes it");
        }
        return body.deepCopy().put("type", SinkTypes.WEBHOOK.name());
    }

    private static ObjectNode asChangeOfSink(SinkBodies.WebhookChange change) {
        ObjectNode body = change.json().deepCopy();
        EndpointSettings.ALL.stream()
                .filter(setting -> body.path(setting.name()).isNull() && !SinkBodies.isUnsetByNull(setting))
                .forEach(setting -> body.remove(setting.name()));
        return body;
    }

    private CompletableFuture<Reply<TestResult>> testUnsaved(ObjectNode body) {
        return service.test(SinkRequests.withoutGroup(SinkTypes.WEBHOOK, body), SourceView.Published.UNKNOWN)
                .thenApply(WebhookRoutes::tested);
    }

    private CompletableFuture<Reply<TestResult>> test(StoredSink webhook) {
        return service.test(
                        webhook,
                        api.requests().change(JsonNodeFactory.instance.objectNode(), webhook),
                        SourceView.Published.UNKNOWN)
                .thenApply(WebhookRoutes::tested);
    }

    private static Reply<TestResult> tested(SinkTester.Tested tested) {
        return TestResult.of(tested, Results.failureOfRequest(tested.outcome()));
    }

    /** A batch whose path cannot be computed makes no request. */
    private Reply<WebhookAttempts> attempts(Call<Results.AttemptQuery, None> call) {
        return Reply.ok(new WebhookAttempts(api.attempts(at, call)
                .filter(attempt -> attempt.outcome().response().isPresent())
                .map(attempt ->
                        new WebhookAttempt(Results.Batch.of(attempt), Results.failureOfRequest(attempt.outcome())))
                .toList()));
    }

    private CompletableFuture<Response> rotate(String name, Duration overlap) {
        SigningSecret secret = SigningSecret.create(new SecureRandom());
        Described.Made made = new Described.Made(Optional.of(secret.reveal()), Optional.empty(), Optional.empty());
        return service.rotate(name, secret, overlap.toMillis())
                .thenCompose(index -> api.respond(at, 200, name, index, made, List.of()));
    }
}

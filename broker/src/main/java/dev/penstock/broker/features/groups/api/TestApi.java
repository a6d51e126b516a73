package dev.penstock.broker.features.groups.api;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseForm;
import dev.penstock.broker.features.groups.testing.TestService;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.WebhookGuard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The routes that the clients' fixtures for tests and {@code penstock dev} call. Only a throw-away node has them, so they are not in the API's document. Thread-safe. */
public record TestApi(TestService tests, WebhookGuard guard) {

    /** Takes a {@link Look}, and returns the {@link NextLook}. */
    public static final String LOOKED = "/v1/tests/looked";

    private static final Api API = new Api("tests", "Run the tests of an application on a throw-away node.");

    /** The service gives up first, because it can say what the test was waiting for. */
    private static final long GRACE_MILLIS = 5_000;

    record TestBegun(long logIndex) {}

    public record Look(
            @Doc("The round of the look that has ended.") long round,

            @Doc("The tables that had rows before they were published.")
            List<String> late) {}

    public record NextLook(long round) {}

    record DrainRequest(
            @Doc("The receipt of the message that was handled. Without it a new drain begins.")
            Optional<String> ack,

            @Doc("Whether to fail if nothing was committed since the reset.") @Default("true")
            boolean requireCommit) {}

    public List<Route> routes() {
        return List.of(
                API.post("/v1/tests/reset", Access.admin())
                        .named("resetForTest", "Forget all messages, dead letters and fired rows.")
                        .ignoringBody()
                        .returns(200, TestBegun.class, "The next test can begin.")
                        .fails(ErrorCode.WAIT_TIMEOUT, ErrorCode.WAIT_FAILED)
                        .handle(call -> tests.reset().thenApply(index -> Reply.ok(new TestBegun(index))))
                        .waiting(exchange -> GRACE_MILLIS),
                API.post(LOOKED, Access.admin())
                        .named(
                                "reportLook",
                                "Report a look of penstock dev at the tables, and wait until the next one is due.")
                        .body(Look.class)
                        .returns(200, NextLook.class, "The next look is due.")
                        .handle(call -> tests.looks()
                                .looked(call.body().round(), call.body().late())
                                .thenApply(round -> Reply.ok(new NextLook(round)))),
                API.post("/v1/tests/drain/{group}", Access.group())
                        .named(
                                "drainForTest",
                                "Receive the next of the messages that were committed when the drain began.")
                        .parameters(GroupPath.class)
                        .body(DrainRequest.class)
                        .returns(200, MessageJson.ReceivedMessages.class, "One message, or none at the end.")
                        .fails(ErrorCode.UNKNOWN_GROUP, ErrorCode.WAIT_TIMEOUT, ErrorCode.WAIT_FAILED)
                        .handleRaw(call -> drain(call.parameters().group(), call.body())
                                .thenApply(received -> MessageJson.received(received, false, ResponseForm.PLAIN)))
                        .around(guard::around)
                        .waiting(exchange -> GRACE_MILLIS));
    }

    private CompletableFuture<ReceiveResult> drain(String group, DrainRequest request) {
        return request.ack()
                .map(receipt -> tests.next(group, receipt))
                .orElseGet(() -> tests.first(group, request.requireCommit()));
    }
}

package dev.penstock.broker.features.groups.api;

import static dev.penstock.base.ports.ErrorCode.GROUP_CHANGED;
import static dev.penstock.base.ports.ErrorCode.IN_FLIGHT_LIMIT;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_GROUP;
import static dev.penstock.broker.engine.delivery.ReceiveRequest.MAX_VISIBILITY_MILLIS;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiptRule;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseForm;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames.GroupPath;
import dev.penstock.broker.http.route.RequestPipeline;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.broker.http.route.WebhookGuard;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** The routes with which consumers receive messages, and say what became of them. Thread-safe. */
record MessageApi(GroupService groups, ReceiveResponses responses, WebhookGuard guard) {

    private static final Api API = new Api("messages", "Receive the messages of a group, and acknowledge them.");

    private static final int MAX_RECEIPTS = 10_000;
    private static final long MAX_WAIT_MILLIS = 60_000;

    record ReceiveMessagesRequest(
            @Doc(
                    "The most messages: up to 1,000, or to the `largest_max` of an earlier response. A response has at most 4 MiB of events, or a single larger one.")
            @Default("1")
            @Range(min = 1, max = ReceiveRequest.MAX_COMPACT_MESSAGES)
            int max,

            @Doc("The longest wait for the first message, at most 60s. By default the request does not wait.")
            @JsonProperty("wait")
            @Range(max = MAX_WAIT_MILLIS)
            Optional<Duration> maxWait,

            @Doc("At most 12h. By default, that of the group.") @Range(max = MAX_VISIBILITY_MILLIS)
            Optional<Duration> visibilityTimeout,

            @Doc("Receipts to acknowledge before the receive begins.") @Range(max = MAX_RECEIPTS)
            Optional<List<String>> acks,

            @Doc(
                    "The response ends before the first message with a higher `delivery_count`, unless the leader cannot release that message. It needs a `visibility_timeout` above 0.")
            @Range(min = 1)
            Optional<Integer> maxDeliveryCount,

            @Doc("Whether `max_delivery_count` applies only to messages of which a lease has run out.")
            @Default("false")
            boolean withholdOnlyExpired) {}

    record AckMessagesRequest(@Range(max = MAX_RECEIPTS) List<String> receipts) {
        AckMessagesRequest {
            requireAny(receipts);
        }
    }

    record NackMessagesRequest(
            @Range(max = MAX_RECEIPTS) List<String> receipts,

            @Doc("The time until the next delivery, at most 12h.") @Default("0s") @Range(max = MAX_VISIBILITY_MILLIS)
            Duration delay,

            @Doc("Why the delivery has failed. The first 1,024 bytes become the `last_error` of each message.")
            @Default("")
            String error) {
        NackMessagesRequest {
            requireAny(receipts);
        }
    }

    record RejectMessagesRequest(
            @Range(max = MAX_RECEIPTS) List<String> receipts,

            @Doc("Why no delivery can succeed. The first 1,024 bytes become the `last_error` of each dead letter.")
            @Default("")
            String error) {
        RejectMessagesRequest {
            requireAny(receipts);
            error = error.isEmpty() ? "the consumer has rejected this message" : error;
        }
    }

    record RetryMessagesLaterRequest(
            @Range(max = MAX_RECEIPTS) List<String> receipts,

            @Doc("The time until the next delivery, at most 12h.") @Range(max = MAX_VISIBILITY_MILLIS)
            Duration delay,

            @Doc("Why the messages have to wait. The first 1,024 bytes become the `last_error` of each message.")
            @Default("")
            String error) {
        RetryMessagesLaterRequest {
            requireAny(receipts);
            error = error.isEmpty() ? "the consumer has asked for a later retry" : error;
        }
    }

    record ExtendLeasesRequest(
            @Range(max = MAX_RECEIPTS) List<String> receipts,

            @Doc("The new remaining time of the leases, at most 12h.") @Range(max = MAX_VISIBILITY_MILLIS)
            Duration visibilityTimeout) {
        ExtendLeasesRequest {
            requireAny(receipts);
        }
    }

    List<Route> routes() {
        return List.of(
                post("receive")
                        .named("receiveMessages", """
                                Receive messages. No other consumer gets them before their visibility timeout ends. If the client
                                disconnects, nothing is leased. A WebSocket at this path carries the same requests and responses. A
                                request that repeats the header field `Penstock-Attempt-Id` of an earlier one gets the messages of that
                                one's response, and `Penstock-Attempt-Number` counts the tries.""")
                        .body(ReceiveMessagesRequest.class)
                        .returns(200, MessageJson.ReceivedMessages.class, "The messages, or none if none came in time.")
                        .fails(IN_FLIGHT_LIMIT)
                        .handleRaw(call ->
                                receive(call.exchange(), call.parameters().group(), call.body()))
                        .around(guard::around)
                        .onLeader(Repeat.WITH_ATTEMPT)
                        .withBatchBody()
                        .waiting(MessageApi::waitMillis),
                Route.of("GET", GroupApi.ONE + "/receive", Access.group(), API.form(), RequestPipeline::open),
                settling(
                        post("ack").named("ackMessages", "Acknowledge messages. Acknowledging one again is no error."),
                        AckMessagesRequest.class,
                        Repeat.SAFE,
                        (group, ack) -> groups.ack(group, ack.receipts())),
                // The others can respond LEASE_LOST when they are repeated, so only a client may repeat them.
                settling(
                        post("nack").named("nackMessages", """
                                Release messages that have failed, to be delivered again. A repeated request starts \
                                the delay again."""),
                        NackMessagesRequest.class,
                        Repeat.NEVER,
                        (group, nack) ->
                                groups.nack(group, nack.receipts(), nack.delay().toMillis(), nack.error())),
                settling(
                        post("release").named("releaseMessages", """
                                        Release unhandled messages. Their deliveries do not count. A repeated \
                                        request gets `LEASE_LOST`."""),
                        AckMessagesRequest.class,
                        Repeat.NEVER,
                        (group, release) -> groups.release(group, release.receipts())),
                settling(
                        post("reject").named("rejectMessages", """
                                Make dead letters of messages that can never succeed. The group needs no \
                                `max_deliveries` for that. A repeated request gets `ok`, or `SETTLED` once the dead \
                                letter is stored."""),
                        RejectMessagesRequest.class,
                        Repeat.NEVER,
                        (group, reject) -> groups.reject(group, reject.receipts(), reject.error())),
                settling(
                        post("retry-later").named("retryMessagesLater", """
                                        Release messages that are to be delivered again after a delay. Their \
                                        deliveries do not count. A repeated request gets `LEASE_LOST`."""),
                        RetryMessagesLaterRequest.class,
                        Repeat.NEVER,
                        (group, later) -> groups.retryLater(
                                group, later.receipts(), later.delay().toMillis(), later.error())),
                settling(
                        post("extend").named("extendLeases", """
                                Change the remaining time of leases. A repeated request starts that time again."""),
                        ExtendLeasesRequest.class,
                        Repeat.NEVER,
                        (group, extend) -> groups.extend(
                                group,
                                extend.receipts(),
                                extend.visibilityTimeout().toMillis(),
                                ReceiptRule.GROUP)));
    }

    private static Endpoint<GroupPath, None, None> post(String action) {
        return API.post(GroupApi.ONE + "/" + action, Access.group())
                .parameters(GroupPath.class)
                .fails(UNKNOWN_GROUP, GROUP_CHANGED);
    }

    private <B> Route settling(
            Endpoint<GroupPath, None, None> endpoint,
            Class<B> body,
            Repeat repeat,
            BiFunction<String, B, CompletableFuture<ReceiptResults>> operation) {
        return endpoint.body(body)
                .returns(200, MessageJson.Results.class, "One result for each receipt, in the same order.")
                .handleRaw(call -> operation
                        .apply(call.parameters().group(), call.body())
                        .thenApplyAsync(MessageJson::results, call.exchange().executor()))
                .around(guard::around)
                .onLeader(repeat)
                .withBatchBody();
    }

    private static void requireAny(List<String> receipts) {
        if (receipts.isEmpty()) {
            throw HttpFailure.invalid("expected at least one receipt in 'receipts'");
        }
    }

    /** Returns the wait that the body names, or -1. The handler refuses an invalid one. */
    private static long waitMillis(Exchange exchange) {
        try {
            JsonNode body = exchange.request().json();
            long millis = body.hasNonNull("wait")
                    ? Durations.parseMillis(body.get("wait").asText(), "'wait'")
                    : -1;
            return millis <= MAX_WAIT_MILLIS ? millis : -1;
        } catch (HttpFailure notWellFormed) {
            return -1;
        }
    }

    /** No callback refers to the body, because its receipts would stay in the heap during the wait. */
    private CompletableFuture<Response> receive(Exchange exchange, String group, ReceiveMessagesRequest body) {
        OptionalLong visibility = body.visibilityTimeout()
                .map(timeout -> OptionalLong.of(timeout.toMillis()))
                .orElse(OptionalLong.empty());
        Optional<Integer> maxDeliveryCount = body.maxDeliveryCount();
        if (maxDeliveryCount.isPresent() && visibility.orElse(0) == 0) {
            throw HttpFailure.invalid("expected a 'visibility_timeout' above 0 with 'max_delivery_count'");
        }
        long waitMillis = exchange.leftOf(body.maxWait().orElse(Duration.ZERO).toMillis());
        ResponseForm form = form(exchange);
        ReceiveRequest plain = new ReceiveRequest(
                        group, max(exchange, body.max(), form), waitMillis, visibility, ResponseMemory.MAX_EVENT_BYTES)
                .withFollowerIndex(exchange.followerIndex());

        ReceiveRequest formed = AttemptHeaders.ours(exchange.request().headers())
                .map(plain::withAttempt)
                .orElse(plain)
                .in(form);
        ReceiveRequest request = maxDeliveryCount.isPresent() ? formed : formed.forWithheld();
        boolean withAcks = body.acks().isPresent();
        List<String> acks = body.acks().orElse(List.of());
        CompletableFuture<ReceiveResult> received =
                exchange.cancelling(acks.isEmpty() ? groups.receive(request) : groups.receive(request, acks));
        if (maxDeliveryCount.isPresent()) {
            boolean onlyExpired = body.withholdOnlyExpired();
            received = received.thenCompose(all -> responses.withhold(group, all, maxDeliveryCount.get(), onlyExpired));
        }
        return responses.respond(
                exchange,
                request,
                received,
                messages -> MessageJson.received(
                        messages, withAcks && (form == ResponseForm.PLAIN || !areAllOk(messages)), form));
    }

    /** A client cannot know which form its next response has, so it gets fewer messages in place of an error. */
    private static int max(Exchange exchange, int asked, ResponseForm form) {
        if (asked > ReceiveRequest.MAX_MESSAGES && !exchange.request().headers().hasToken("Prefer", "compact-2")) {
            throw HttpFailure.invalid("expected at most " + ReceiveRequest.MAX_MESSAGES
                    + " in 'max', unless the request prefers the form compact-2");
        }
        return form == ResponseForm.COMPACT_2 ? asked : Math.min(asked, ReceiveRequest.MAX_MESSAGES);
    }

    private ResponseForm form(Exchange exchange) {
        Headers headers = exchange.request().headers();
        // A follower that reads the events itself saves the leader more.
        if (exchange.followerIndex() != 0 || !headers.hasToken("Prefer", "compact")) {
            return ResponseForm.PLAIN;
        }
        return headers.hasToken("Prefer", "compact-2") ? ResponseForm.COMPACT_2 : ResponseForm.COMPACT;
    }

    private static boolean areAllOk(ReceiveResult received) {
        return received.ackResults().stream().allMatch(ItemOutcome.OK::equals);
    }
}

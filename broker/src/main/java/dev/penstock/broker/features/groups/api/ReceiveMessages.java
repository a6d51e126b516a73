package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.route.Exchange;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.RouteHandler;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code POST /v1/groups/{group}/receive}, with acks of earlier messages on the way. */
public final class ReceiveMessages implements RouteHandler {

    static final int MAX_MESSAGES = 1_000;
    static final long MAX_WAIT_MILLIS = 60_000;

    private static final byte[] CLOSE = {'}'};

    private final GroupService groups;
    private final ReceiveResponses responses;

    public ReceiveMessages(GroupService groups, ReceiveResponses responses) {
        this.groups = groups;
        this.responses = responses;
    }

    /** The wait that the request names. The handler refuses an invalid one. */
    public static long waitMillis(Exchange exchange) {
        try {
            return JsonMembers.ofBody(exchange.request())
                    .durationMillis("wait", MAX_WAIT_MILLIS)
                    .orElse(-1);
        } catch (HttpFailure notWellFormed) {
            return -1;
        }
    }

    @Override
    public CompletableFuture<Response> handle(Exchange exchange) {
        exchange.request().onlyQuery();
        String group = GroupNames.ofGroup(exchange);
        JsonMembers members = JsonMembers.ofBody(exchange.request());
        int max = (int) members.integer("max", 1, MAX_MESSAGES).orElse(1);
        long wait = members.durationMillis("wait", MAX_WAIT_MILLIS).orElse(0);
        var visibility = members.durationMillis("visibility_timeout", ReceiveRequest.MAX_VISIBILITY_MILLIS);
        boolean withAcks = members.any("acks").isPresent();
        List<String> acks = members.texts("acks", AcknowledgeMessages.MAX_RECEIPTS);
        var maxDeliveryCount = members.integer("max_delivery_count", 1, Integer.MAX_VALUE);
        members.end();
        if (maxDeliveryCount.isPresent() && visibility.orElse(0) == 0) {
            throw HttpFailure.invalid("expected a 'visibility_timeout' above 0 with 'max_delivery_count'");
        }
        ReceiveRequest request = new ReceiveRequest(
                        group, max, exchange.leftOf(wait), visibility, ResponseMemory.MAX_EVENT_BYTES)
                .withFollowerIndex(exchange.followerIndex());
        CompletableFuture<ReceiveResult> received =
                exchange.cancelling(acks.isEmpty() ? groups.receive(request) : groups.receive(request, acks));
        if (maxDeliveryCount.isPresent()) {
            received = received.thenCompose(all -> responses.withhold(group, all, maxDeliveryCount.getAsLong()));
        }
        return responses.respond(exchange, request, received, messages -> render(messages, withAcks));
    }

    private static Response render(ReceiveResult received, boolean withAcks) {
        List<byte[]> body = new ArrayList<>(2 + 3 * received.deliveries().size());
        StringBuilder text = new StringBuilder("{\"messages\":[");
        List<Long> leftOut = new ArrayList<>();
        long firstMillis = 0;
        String firstText = Instant.EPOCH.toString();
        for (DeliveredMessage delivery : received.deliveries()) {
            if (delivery.firstDeliveredWallMillis() != firstMillis) {
                firstMillis = delivery.firstDeliveredWallMillis();
                firstText = Instant.ofEpochMilli(firstMillis).toString();
            }
            // Receipts are plain ASCII (base64), so nothing needs escaping; the event goes in as it is stored.
            text.append("{\"receipt\":\"").append(delivery.receipt());
            text.append("\",\"delivery_count\":").append(delivery.deliveryCount());
            text.append(",\"first_delivered_at\":\"").append(firstText);
            text.append('"');
            if (delivery.filterError().isPresent()) {
                text.append(",\"filter_error\":")
                        .append(Json.text(delivery.filterError().get()));
            }
            text.append(",\"event\":");
            body.add(text.toString().getBytes(StandardCharsets.UTF_8));
            body.add(delivery.event().body());
            if (delivery.event().body().length == 0) {
                leftOut.add(delivery.event().offset());
            }
            text.setLength(0);
            text.append("},");
        }
        if (!received.deliveries().isEmpty()) {
            text.setLength(1);
        }
        text.append(']');
        if (received.withheld() > 0) {
            text.append(",\"withheld\":").append(received.withheld());
        }
        if (withAcks) {
            text.append(",\"ack_results\":");
        }
        body.add(text.toString().getBytes(StandardCharsets.UTF_8));
        if (withAcks) {
            body.add(Json.bytes(out -> GroupResponses.writeOutcomes(out, received.ackResults())));
        }
        body.add(CLOSE);
        Response response = leftOut.isEmpty()
                ? Response.of(200, Response.JSON, body)
                : PartialResponse.encode(received.deliveries().get(0).lease().groupId(), leftOut, body);
        return response.withLogIndex(received.logIndex());
    }
}

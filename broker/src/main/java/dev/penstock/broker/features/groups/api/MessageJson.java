package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.ResponseForm;
import dev.penstock.broker.features.streams.api.Event;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.storage.json.JsonSlice;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * Writes the responses to receives and acknowledgements. Its records only describe them, because every delivered message passes
 * here, and a follower fills in the events of a forwarded receive. Stateless.
 */
final class MessageJson {

    record ReceivedMessages(
            List<Message> messages,

            @Doc(
                    "In an ordered group, a number for each message. Handle the messages with the same number one after the other.")
            Optional<List<Integer>> lanes,

            @Doc("The number of messages that `max_delivery_count` has kept out. No delivery is counted for them.")
            Optional<Integer> withheld,

            @Doc("One result for each receipt in `acks`, in the same order.")
            Optional<List<Outcome>> ackResults,

            @Doc("The largest `max` that this node takes. Only the form `compact-2` has it.")
            Optional<Integer> largestMax) {}

    record Message(
            @Doc("The receipt of this lease, to acknowledge, release or extend it.")
            String receipt,

            int deliveryCount,
            Instant firstDeliveredAt,

            @Doc("True if a replay has sent the message, and otherwise not present.")
            Optional<Boolean> replay,

            @Doc("Never present. An event on which the filter fails becomes a dead letter.")
            Optional<String> filterError,

            @As(Event.OrMessage.class) JsonSlice event) {}

    record Results(List<Outcome> results) {}

    record Outcome(
            boolean ok,

            @Words({"LEASE_LOST", "SETTLED", "INVALID_RECEIPT"})
            Optional<String> error) {}

    private static final byte[] COMMA = {','};

    private MessageJson() {}

    static Response received(ReceiveResult received, boolean withAcks, ResponseForm form) {
        List<byte[]> body = new ArrayList<>(2 + 3 * received.deliveries().size());
        StringBuilder text = new StringBuilder("{\"messages\":[");
        List<Long> leftOut = new ArrayList<>();
        long firstMillis = 0;
        String firstText = Instant.EPOCH.toString();
        for (DeliveredMessage delivery : received.deliveries()) {
            if (delivery.event().isAbbreviated()) {
                body.add(text.length() == 1 ? COMMA : text.toString().getBytes(StandardCharsets.UTF_8));
                body.add(delivery.event().body());
                text.setLength(0);
                text.append(',');
                continue;
            }
            if (delivery.firstDeliveredWallMillis() != firstMillis) {
                firstMillis = delivery.firstDeliveredWallMillis();
                firstText = Instant.ofEpochMilli(firstMillis).toString();
            }
            // Receipts are plain ASCII (base64), so nothing needs escaping; the event goes in as it is stored.
            text.append("{\"receipt\":\"").append(delivery.receipt());
            text.append("\",\"delivery_count\":").append(delivery.deliveryCount());
            text.append(",\"first_delivered_at\":\"").append(firstText);
            text.append(delivery.isReplay() ? "\",\"replay\":true" : "\"");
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
            text.setLength(text.length() - 1);
        }
        text.append(']');
        if (received.isOrdered()) {
            text.append(",\"lanes\":").append(Arrays.toString(received.lanes()).replace(" ", ""));
        }
        if (received.withheld() > 0) {
            text.append(",\"withheld\":").append(received.withheld());
        }
        if (form == ResponseForm.COMPACT_2) {
            text.append(",\"largest_max\":").append(ReceiveRequest.MAX_COMPACT_MESSAGES);
        }
        if (withAcks) {
            appendOutcomes(text.append(",\"ack_results\":"), received.ackResults());
        }
        body.add(text.append('}').toString().getBytes(StandardCharsets.UTF_8));
        Response response = leftOut.isEmpty()
                ? Response.of(200, Response.JSON, body)
                : PartialResponse.encode(received.deliveries().get(0).lease().groupId(), leftOut, body);
        return response.withLogIndex(received.logIndex());
    }

    static Response results(ReceiptResults decided) {
        StringBuilder text = new StringBuilder("{\"results\":");
        appendOutcomes(text, decided.results());
        return Response.text(200, Response.JSON, text.append('}').toString()).withLogIndex(decided.logIndex());
    }

    private static void appendOutcomes(StringBuilder text, List<ItemOutcome> outcomes) {
        text.append('[');
        for (int i = 0; i < outcomes.size(); i++) {
            text.append(i == 0 ? "" : ",").append(json(outcomes.get(i)));
        }
        text.append(']');
    }

    private static String json(ItemOutcome outcome) {
        return switch (outcome) {
            case OK -> "{\"ok\":true}";
            case LEASE_LOST, PASSED_BY_SEEK, TOO_LONG -> "{\"ok\":false,\"error\":\"LEASE_LOST\"}";
            case SETTLED -> "{\"ok\":false,\"error\":\"SETTLED\"}";
            case INVALID -> "{\"ok\":false,\"error\":\"INVALID_RECEIPT\"}";
        };
    }
}

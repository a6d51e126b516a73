package dev.penstock.client;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Leased message.
 *
 * @param receipt receipt handle, to acknowledge or release the message or to extend its lease
 * @param deliveryCount 1 at the first delivery
 * @param filterError null, because an event on which the group's filter fails becomes a dead letter
 * @param replay whether a {@linkplain Replays replay} has sent it. Its event is the same as the first time
 */
public record Message(
        String receipt,
        int deliveryCount,
        Instant firstDeliveredAt,
        @Nullable String filterError,
        Event event,
        boolean replay) {

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("receipt", receipt);
        json.put("delivery_count", deliveryCount);
        json.put("first_delivered_at", firstDeliveredAt.toString());
        if (replay) {
            json.put("replay", true);
        }
        if (filterError != null) {
            json.put("filter_error", filterError);
        }
        json.put("event", event);
        return Json.text(json);
    }
}

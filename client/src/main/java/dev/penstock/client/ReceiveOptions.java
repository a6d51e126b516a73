package dev.penstock.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Options of a receive.
 *
 * @param max maximum number of messages, 1 to 1,000
 * @param waitTime time to wait for the first message
 * @param visibilityTimeout time for which the messages are leased; null = the group's setting
 * @param acks receipts to acknowledge in the same request
 * @param maxDeliveryCount the response ends before the first message with a higher delivery count; 0 = no limit. Needs a
 *     visibility timeout
 * @param withholdOnlyExpired whether that limit holds only for messages of which a lease has run out
 */
public record ReceiveOptions(
        int max,
        Duration waitTime,
        @Nullable Duration visibilityTimeout,
        List<String> acks,
        int maxDeliveryCount,
        boolean withholdOnlyExpired) {

    public ReceiveOptions {
        acks = List.copyOf(acks);
    }

    public static ReceiveOptions upTo(int max) {
        return new ReceiveOptions(max, Duration.ZERO, null, List.of(), 0, false);
    }

    public ReceiveOptions waiting(Duration duration) {
        return new ReceiveOptions(max, duration, visibilityTimeout, acks, maxDeliveryCount, withholdOnlyExpired);
    }

    public ReceiveOptions visibleAfter(Duration timeout) {
        return new ReceiveOptions(max, waitTime, timeout, acks, maxDeliveryCount, withholdOnlyExpired);
    }

    public ReceiveOptions acking(List<String> receipts) {
        return new ReceiveOptions(max, waitTime, visibilityTimeout, receipts, maxDeliveryCount, withholdOnlyExpired);
    }

    public ReceiveOptions withholdingAbove(int deliveryCount) {
        return new ReceiveOptions(max, waitTime, visibilityTimeout, acks, deliveryCount, withholdOnlyExpired);
    }

    public ReceiveOptions withholdingOnlyExpired() {
        return new ReceiveOptions(max, waitTime, visibilityTimeout, acks, maxDeliveryCount, true);
    }

    Map<String, Object> toJson() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("max", max);
        if (!waitTime.isZero()) {
            json.put("wait", Json.duration(waitTime));
        }
        if (visibilityTimeout != null) {
            json.put("visibility_timeout", Json.duration(visibilityTimeout));
        }
        if (!acks.isEmpty()) {
            json.put("acks", acks);
        }
        if (maxDeliveryCount > 0) {
            json.put("max_delivery_count", maxDeliveryCount);
        }
        if (withholdOnlyExpired) {
            json.put("withhold_only_expired", true);
        }
        return json;
    }
}

package dev.penstock.broker.features.destinations.webhook;

import java.util.List;
import java.util.Map;

/**
 * A request to an endpoint, and what came of it.
 *
 * @param wallMillis when it began
 * @param events ids of its events
 * @param offsets of the same events
 * @param deliveries of the first event, this one included
 * @param failed number of events that will be sent again
 * @param failure why there was no response, or why its body could not be read; or empty
 * @param headers the header fields that explain the response
 * @param body first bytes of the response's body
 */
public record Attempt(
        long wallMillis,
        List<String> events,
        List<Long> offsets,
        int deliveries,
        int failed,
        int status,
        String failure,
        long millis,
        Map<String, String> headers,
        byte[] body) {

    static final int MAX_BODY_BYTES = 1_024;
}

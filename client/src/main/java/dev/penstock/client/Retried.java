package dev.penstock.client;

import java.util.Map;
import java.util.OptionalLong;

/** Response to {@code retry-now}, of a group or of a webhook. */
record Retried(long retried) {

    /** The request is not repeated, because that could use up another delivery of each message. */
    static long request(Requests requests, String path, OptionalLong offset) {
        Map<String, String> body = offset.isPresent() ? Map.of("offset", Long.toString(offset.getAsLong())) : Map.of();
        return requests.call("POST", path, Json.write(body), false, Retried.class)
                .retried();
    }
}

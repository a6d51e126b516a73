package dev.penstock.client;

import static dev.penstock.client.Requests.derived;
import static dev.penstock.client.Requests.encoded;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Builds the requests of {@link PenstockClient} about streams that have optional parts. Thread-safe. */
final class StreamRequests {

    private final Requests requests;

    StreamRequests(Requests requests) {
        this.requests = requests;
    }

    StreamInfo retain(
            String stream,
            @Nullable Duration time,
            @Nullable Long bytes,
            @Nullable Long holdBytes,
            @Nullable Integer diskShare) {
        Map<String, Object> retention = new LinkedHashMap<>();
        if (diskShare != null) {
            retention.put("disk_share", diskShare);
        }
        if (time != null) {
            retention.put("time", Json.duration(time));
        }
        if (bytes != null) {
            retention.put("bytes", bytes);
        }
        if (holdBytes != null) {
            retention.put("hold_bytes", holdBytes);
        }
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("retention", time == null && bytes == null && diskShare == null ? null : retention);
        return requests.call("PATCH", "/v1/streams/" + encoded(stream), Json.write(body), true, StreamInfo.class);
    }

    CompletableFuture<EventPage> events(String stream, @Nullable String offset, int limit, Duration wait) {
        StringBuilder path = new StringBuilder("/v1/streams/")
                .append(encoded(stream))
                .append("/events?limit=")
                .append(limit);
        if (offset != null) {
            path.append("&offset=").append(encoded(offset));
        }
        if (!wait.isZero()) {
            path.append("&wait=").append(encoded(Json.duration(wait)));
        }
        return derived(requests.send("GET", path.toString(), null, wait, true), Answers.of(EventPage.class));
    }

    FilterTest testFilter(GroupSpec filter, int last) {
        Map<String, Object> body = new LinkedHashMap<>();
        if (filter.stream() != null) {
            body.put("stream", filter.stream());
        }
        body.put("filter", filter.filter());
        body.put("last", last);
        return requests.call("POST", "/v1/filters/test", Json.write(body), true, FilterTest.class);
    }
}

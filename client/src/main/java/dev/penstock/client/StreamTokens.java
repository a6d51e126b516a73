package dev.penstock.client;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Makes tokens with which a browser follows a stream. Needs the scope {@code read}. Thread-safe. */
public final class StreamTokens {

    /** @param warnings why the filter or the transform may do less than it should */
    public record Issued(String token, Instant expiresAt, List<String> warnings) {

        public Issued(String token, Instant expiresAt, @Nullable List<String> warnings) {
            this.token = token;
            this.expiresAt = expiresAt;
            this.warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }

        /** Leaves out the token, which is a secret. */
        @Override
        public String toString() {
            return "Issued[expiresAt=" + expiresAt + "]";
        }
    }

    private final Requests requests;

    StreamTokens(Requests requests) {
        this.requests = requests;
    }

    /**
     * Makes a token that shows the events which the filter selects, as the transform leaves them.
     *
     * @param filter tables, actions, filter expression, accepted risks, {@code hide_unmatched} and the start, without which the token begins at its
     *     creation; other settings are ignored. It must name tables, and {@code *.*} grants all
     * @param life at most a day
     */
    public Issued create(String stream, GroupSpec filter, Transform transform, Duration life) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("expires_in", Json.duration(life));
        body.put("filter", filter.filter());
        if (filter.toJson().get("accept") instanceof List<?> risks) {
            body.put("accept", risks);
        }
        for (String member : List.of("start", "hide_unmatched")) {
            if (filter.toJson().containsKey(member)) {
                body.put(member, filter.toJson().get(member));
            }
        }
        if (!transform.isNone()) {
            body.put("transform", transform);
        }
        String path = "/v1/streams/" + Requests.encoded(stream) + "/tokens";
        return requests.call("POST", path, Json.write(body), true, Issued.class);
    }
}

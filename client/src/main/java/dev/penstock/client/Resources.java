package dev.penstock.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Reads and changes all sources, groups, webhooks, sinks and keys as one document. Documents and plans are the JSON of the
 * HTTP API. Needs the scope {@code admin}. Thread-safe.
 */
public final class Resources {

    private static final Duration WAIT = Duration.ofSeconds(60);

    private final Requests requests;

    private final List<String> accept;

    Resources(Requests requests) {
        this(requests, List.of());
    }

    private Resources(Requests requests, List<String> accept) {
        this.requests = requests;
        this.accept = List.copyOf(accept);
    }

    /**
     * Returns the same operations, which also accept the new causes of these limitations. A word that a resource has in its {@code accept}
     * already covers only its earlier causes.
     */
    public Resources accepting(List<String> limitations) {
        return new Resources(requests, limitations);
    }

    private byte[] body(Map<String, Object> members) {
        Map<String, Object> all = new HashMap<>(members);
        if (!accept.isEmpty()) {
            all.put("accept", accept);
        }
        return Json.write(all);
    }

    /** Returns the document, with {@code true} in place of each secret. */
    public ObjectNode export() {
        return requests.get("/v1/resources", ObjectNode.class);
    }

    /** Returns the changes that {@link #apply} would make, or the problems of the document. */
    public ObjectNode plan(ObjectNode document, boolean prune) {
        byte[] body = body(Map.of("resources", document, "prune", prune));
        return requests.call("POST", "/v1/resources/plan", body, WAIT, true, ObjectNode.class);
    }

    /** Returns the same as if the tables had the old values that the document's consumers need, as far as Postgres allows that. */
    public ObjectNode planWithOldValues(ObjectNode document, boolean prune) {
        byte[] body = body(Map.of("resources", document, "prune", prune, "assume_old_values", true));
        return requests.call("POST", "/v1/resources/plan", body, WAIT, true, ObjectNode.class);
    }

    /**
     * Returns the changes that were made.
     *
     * @param prune whether resources that the document does not have are deleted
     * @param allowReplace whether a group may be deleted and created again, so that it loses its position
     */
    public ObjectNode apply(ObjectNode document, boolean prune, boolean allowReplace) {
        byte[] body = body(Map.of("resources", document, "prune", prune, "allow_replace", allowReplace));
        return requests.call("POST", "/v1/resources/apply", body, WAIT, false, ObjectNode.class);
    }
}

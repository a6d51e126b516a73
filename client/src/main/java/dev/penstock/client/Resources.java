package dev.penstock.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.Map;

/**
 * Reads and changes all sources, groups, webhooks, sinks and keys as one document. Documents and plans are the JSON of the
 * HTTP API. Needs the scope {@code admin}. Thread-safe.
 */
public final class Resources {

    private static final Duration WAIT = Duration.ofSeconds(60);

    private final Requests requests;

    Resources(Requests requests) {
        this.requests = requests;
    }

    /** Returns the document, with {@code true} in place of each secret. */
    public ObjectNode export() {
        return requests.get("/v1/resources", ObjectNode.class);
    }

    /** Returns the changes that {@link #apply} would make, or the problems of the document. */
    public ObjectNode plan(ObjectNode document, boolean prune) {
        byte[] body = Json.write(Map.of("resources", document, "prune", prune));
        return requests.call("POST", "/v1/resources/plan", body, WAIT, true, ObjectNode.class);
    }

    /** Returns the same as if the tables had the old values that the document's consumers need, as far as Postgres allows that. */
    public ObjectNode planWithOldValues(ObjectNode document, boolean prune) {
        byte[] body = Json.write(Map.of("resources", document, "prune", prune, "assume_old_values", true));
        return requests.call("POST", "/v1/resources/plan", body, WAIT, true, ObjectNode.class);
    }

    /**
     * Returns the changes that were made.
     *
     * @param prune whether resources that the document does not have are deleted
     * @param allowReplace whether a group may be deleted and created again, so that it loses its position
     */
    public ObjectNode apply(ObjectNode document, boolean prune, boolean allowReplace) {
        byte[] body = Json.write(Map.of("resources", document, "prune", prune, "allow_replace", allowReplace));
        return requests.call("POST", "/v1/resources/apply", body, WAIT, false, ObjectNode.class);
    }
}

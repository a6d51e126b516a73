package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.Request;
import java.util.Optional;

/**
 * Which entries are wanted.
 *
 * @param outcome {@link AuditEntry#DENIED}, {@link AuditEntry#ALLOWED}, or both
 * @param administrative whether only the changes by administrators are wanted
 */
public record AuditQuery(int limit, Optional<String> key, Optional<String> outcome, boolean administrative) {

    private static final int MAX_LIMIT = 1_000;
    private static final int DEFAULT_LIMIT = 100;

    /** Throws {@link HttpFailure} unless the request's query is one. */
    public static AuditQuery of(Request request) {
        request.onlyQuery("limit", "key", "outcome", "administrative");
        int limit = request.query("limit")
                .map(text -> text.matches("[0-9]{1,4}") ? Integer.parseInt(text) : 0)
                .orElse(DEFAULT_LIMIT);
        if (limit < 1 || limit > MAX_LIMIT) {
            throw HttpFailure.invalid("expected 1 to " + MAX_LIMIT + " for 'limit'");
        }
        Optional<String> outcome = request.query("outcome");
        if (outcome.filter(word -> !word.equals(AuditEntry.DENIED) && !word.equals(AuditEntry.ALLOWED))
                .isPresent()) {
            throw HttpFailure.invalid("expected 'denied' or 'allowed' for 'outcome'");
        }
        String administrative = request.query("administrative").orElse("false");
        if (!administrative.equals("true") && !administrative.equals("false")) {
            throw HttpFailure.invalid("expected 'true' or 'false' for 'administrative'");
        }
        return new AuditQuery(limit, request.query("key"), outcome, administrative.equals("true"));
    }

    /** Formats it as a request's query. */
    public String toQuery() {
        return "limit=" + limit
                + key.map(id -> "&key=" + PercentCoding.encode(id, false)).orElse("")
                + outcome.map(word -> "&outcome=" + word).orElse("") + (administrative ? "&administrative=true" : "");
    }

    boolean wants(AuditKind kind) {
        return !administrative || kind == AuditKind.ADMINISTRATIVE;
    }

    boolean wants(ObjectNode entry) {
        return key.filter(id -> !id.equals(entry.path("key").asText())).isEmpty()
                && outcome.filter(word -> !word.equals(entry.path("outcome").asText()))
                        .isEmpty();
    }
}

package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.Request;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * Which entries are wanted.
 *
 * @param outcome {@link AuditEntry#DENIED}, {@link AuditEntry#ALLOWED}, or both
 * @param administrative whether only the changes by administrators are wanted
 * @param since earliest time, inclusive
 * @param until latest time, exclusive
 * @param cursor only entries that are older than this one
 */
public record AuditQuery(
        int limit,
        Optional<String> key,
        Optional<String> outcome,
        boolean administrative,
        Optional<Instant> since,
        Optional<Instant> until,
        Optional<AuditCursor> cursor) {

    private static final int MAX_LIMIT = 1_000;
    private static final int DEFAULT_LIMIT = 100;

    /** The newest entries. */
    AuditQuery(int limit, Optional<String> key, Optional<String> outcome, boolean administrative) {
        this(limit, key, outcome, administrative, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** Throws {@link HttpFailure} unless the request's query is one. */
    public static AuditQuery of(Request request) {
        request.onlyQuery("limit", "key", "outcome", "administrative", "since", "until", "cursor");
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
        return new AuditQuery(
                limit,
                request.query("key"),
                outcome,
                administrative.equals("true"),
                time(request, "since"),
                time(request, "until"),
                request.query("cursor").map(AuditCursor::parse));
    }

    private static Optional<Instant> time(Request request, String name) {
        try {
            return request.query(name).map(text -> OffsetDateTime.parse(text).toInstant());
        } catch (DateTimeParseException e) {
            throw HttpFailure.invalid("expected a time such as 2026-11-21T10:00:00Z for '" + name + "'");
        }
    }

    /** Formats it as a request's query. */
    public String toQuery() {
        return "limit=" + limit
                + key.map(id -> "&key=" + PercentCoding.encode(id, false)).orElse("")
                + outcome.map(word -> "&outcome=" + word).orElse("") + (administrative ? "&administrative=true" : "")
                + parameter("since", since) + parameter("until", until)
                + parameter("cursor", cursor.map(AuditCursor::text));
    }

    private static String parameter(String name, Optional<?> value) {
        return value.map(given -> "&" + name + "=" + PercentCoding.encode(given.toString(), false))
                .orElse("");
    }

    boolean wants(AuditKind kind) {
        return !administrative || kind == AuditKind.ADMINISTRATIVE;
    }

    boolean wants(ObjectNode entry) {
        AuditCursor place = AuditCursor.of(entry);
        return since.filter(place.at()::isBefore).isEmpty()
                && until.map(place.at()::isBefore).orElse(true)
                && cursor.map(last -> place.compareTo(last) < 0).orElse(true)
                && key.filter(id -> !id.equals(entry.path("key").asText())).isEmpty()
                && outcome.filter(word -> !word.equals(entry.path("outcome").asText()))
                        .isEmpty();
    }
}

package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.PercentCoding;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.broker.http.bind.Words;
import java.time.Instant;
import java.util.Optional;

/** The entries of the audit trail that a request asks for. */
public record AuditQuery(
        @Default("100") @Range(min = 1, max = 1_000) int limit,
        @Doc("Return only entries of this API key.") Optional<String> key,
        @Words({AuditEntry.ALLOWED, AuditEntry.DENIED}) Optional<String> outcome,

        @Doc("Return only changes by API keys with the scope `admin`, without new tokens.") @Default("false")
        boolean administrative,

        @Doc("Return only entries from this time on.") Optional<Instant> since,
        @Doc("Return only entries before this time.") Optional<Instant> until,

        @Doc("The member `next` of the previous page.") @As(Cursor.class)
        Optional<AuditCursor> cursor) {

    static final class Cursor implements Codec<AuditCursor> {
        @Override
        public ObjectNode schema(Schemas schemas) {
            return Schemas.type("string");
        }

        @Override
        public AuditCursor read(JsonNode json, String name) {
            return AuditCursor.parse(json.asText());
        }
    }

    /** The newest entries. */
    AuditQuery(int limit, Optional<String> key, Optional<String> outcome, boolean administrative) {
        this(limit, key, outcome, administrative, Optional.empty(), Optional.empty(), Optional.empty());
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

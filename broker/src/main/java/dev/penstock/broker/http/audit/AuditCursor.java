package dev.penstock.broker.http.audit;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.http.HttpFailure;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Comparator;

/** The position of an entry among those of all nodes. Entries of the same microsecond are ordered by node and request. */
public record AuditCursor(Instant at, String nodeAndRequest) implements Comparable<AuditCursor> {

    private static final Comparator<AuditCursor> ORDER =
            Comparator.comparing(AuditCursor::at).thenComparing(AuditCursor::nodeAndRequest);

    public static AuditCursor of(ObjectNode entry) {
        return new AuditCursor(
                Instant.parse(entry.path("at").asText()),
                entry.path("node").asText() + " " + entry.path("request_id").asText());
    }

    /** Throws {@link HttpFailure} unless {@link #text} has returned it. */
    static AuditCursor parse(String text) {
        try {
            String[] parts = new String(Base64.getUrlDecoder().decode(text), StandardCharsets.UTF_8).split(" ", 2);
            return new AuditCursor(Instant.parse(parts[0]), parts[parts.length - 1]);
        } catch (IllegalArgumentException | DateTimeParseException e) {
            throw HttpFailure.invalid("expected the member 'next' of an earlier response for 'cursor'");
        }
    }

    public String text() {
        return Base64.getUrlEncoder()
                .withoutPadding()
                .encodeToString((at + " " + nodeAndRequest).getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public int compareTo(AuditCursor other) {
        return ORDER.compare(this, other);
    }
}

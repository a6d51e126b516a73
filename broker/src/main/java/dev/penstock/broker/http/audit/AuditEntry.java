package dev.penstock.broker.http.audit;

import dev.penstock.broker.http.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Map;

/**
 * A change, a new token, or a denied request.
 *
 * @param reason of a denial, as in the metric; empty if the request was allowed, and the status has its result
 * @param key id of the key; empty if the request names none that exists or existed
 * @param operation the route, as in the metrics
 * @param object named by the request: text of the client
 * @param address of the client, or of the last proxy that is not trusted
 * @param changes what the request has set, from {@link AuditedValues}
 * @param keyRevoked whether the key of a denied request had been revoked
 */
public record AuditEntry(
        String reason,
        int status,
        String key,
        String operation,
        String object,
        String address,
        String requestId,
        Map<String, String> changes,
        boolean keyRevoked) {

    public static final String DENIED = "denied";
    public static final String ALLOWED = "allowed";

    public AuditEntry(
            String reason, int status, String key, String operation, String object, String address, String requestId) {
        this(reason, status, key, operation, object, address, requestId, Map.of());
    }

    public AuditEntry(
            String reason,
            int status,
            String key,
            String operation,
            String object,
            String address,
            String requestId,
            Map<String, String> changes) {
        this(reason, status, key, operation, object, address, requestId, changes, false);
    }

    boolean isDenied() {
        return !reason.isEmpty();
    }

    /**
     * One line of JSON in ASCII, whatever the client wrote.
     *
     * @param leftOut entries of its kind before this one that have no line
     */
    String line(Instant at, String node, long leftOut) {
        byte[] json = Json.bytes(out -> {
            out.setHighestNonEscapedChar(126);
            out.writeStartObject();
            out.writeStringField("at", at.toString());
            out.writeStringField("node", node);
            out.writeStringField("outcome", isDenied() ? DENIED : ALLOWED);
            if (isDenied()) {
                out.writeStringField("reason", reason);
            }
            out.writeNumberField("status", status);
            out.writeStringField("key", key);
            if (keyRevoked) {
                out.writeBooleanField("key_revoked", true);
            }
            out.writeStringField("operation", operation);
            out.writeStringField("object", object);
            out.writeStringField("address", address);
            out.writeStringField("request_id", requestId);
            if (!changes.isEmpty()) {
                out.writeObjectField("changes", changes);
            }
            if (leftOut > 0) {
                out.writeNumberField("left_out", leftOut);
            }
            out.writeEndObject();
        });
        return new String(json, StandardCharsets.US_ASCII);
    }
}

package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Sinks of a cluster: groups whose messages it writes to other systems, webhooks among them. Settings are given by their
 * names in the HTTP API, with values that Jackson can write. Thread-safe.
 */
public final class Sinks {

    private static final String PATH = "/v1/sinks";
    private static final Duration LONGEST_TEST = Duration.ofMinutes(1);

    /**
     * Result of a test of a destination.
     *
     * @param failure why the destination cannot be used; null if it can
     * @param took duration such as {@code 12ms}
     * @param destination its address, without secrets
     * @param warnings what does not stop the sink but may hurt, with the fix
     */
    public record Tested(
            boolean ok,
            @Nullable String failure,
            String took,
            String destination,
            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

        public Tested {
            warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }

        /** JSON of the HTTP API, in one line. */
        public String toJson() {
            return Json.text(this);
        }
    }

    private final Requests requests;

    Sinks(Requests requests) {
        this.requests = requests;
    }

    /**
     * Creates a sink without testing its destination. Returns an existing one with the same settings, unless it is a webhook.
     *
     * @param group name, start, filter and the other settings of a group; it is ordered by key unless it says otherwise.
     *     It must name its tables, and {@code *.*} stands for all, also later ones
     * @param type such as {@code kafka} or {@code postgres}
     */
    public SinkInfo create(GroupSpec group, String type, Map<String, ?> settings) {
        return requests.call("POST", PATH, body(group, type, settings), !type.equals("webhook"), SinkInfo.class);
    }

    /** Tests the destination of a sink that is not saved. */
    public Tested test(GroupSpec group, String type, Map<String, ?> settings) {
        return requests.call("POST", PATH + "/test", body(group, type, settings), LONGEST_TEST, true, Tested.class);
    }

    public Tested test(String sink) {
        return test(sink, Map.of());
    }

    /** Tests the destination that a sink would have with these changes, and does not save them. */
    public Tested test(String sink, Map<String, ? extends @Nullable Object> changes) {
        return requests.call("POST", path(sink, "/test"), Json.write(changes), LONGEST_TEST, true, Tested.class);
    }

    public List<SinkInfo> listWithWebhooks() {
        return requests.list(PATH + "?all=true", "sinks", SinkInfo.class);
    }

    /** Returns the sinks of all types but {@code webhook}. */
    public List<SinkInfo> list() {
        return requests.list(PATH, "sinks", SinkInfo.class);
    }

    public SinkInfo show(String sink) {
        return requests.get(path(sink, ""), SinkInfo.class);
    }

    /** Changes settings of the sink or its group. The value null restores a default. */
    public SinkInfo update(String sink, Map<String, ? extends @Nullable Object> changes) {
        return requests.call("PATCH", path(sink, ""), Json.write(changes), true, SinkInfo.class);
    }

    public SinkInfo pause(String sink) {
        return post(sink, "/pause", true);
    }

    /** Resumes a sink that is paused or disabled, and sends the events that wait for a retry at once. */
    public SinkInfo resume(String sink) {
        return post(sink, "/resume", true);
    }

    /**
     * Returns the last batches that the present leader has sent, newest first.
     *
     * @param event the id or offset of an event that they must have; null for all
     */
    public List<Webhooks.Attempt> attempts(String sink, @Nullable String event) {
        return Webhooks.attempts(requests, path(sink, "/attempts"), event);
    }

    /**
     * Sends the events that wait after a failed attempt at once, and returns their number.
     *
     * @param offset of the only event to send; empty for all
     */
    public long retryNow(String sink, OptionalLong offset) {
        return Retried.request(requests, path(sink, "/retry-now"), offset);
    }

    /**
     * Leaves out the event at which the sink is held, so that the destination lacks it. The client does not repeat this request.
     *
     * @param offset of that event, as {@link SinkInfo#held} has it; the request fails if the sink is not held there
     * @param wholeTransaction also leaves out all events of its transaction that are not written yet
     * @return the event, as {@link SinkInfo#held} describes it
     */
    public JsonNode skip(String sink, long offset, boolean wholeTransaction) {
        byte[] body = Json.write(Map.of("offset", Long.toString(offset), "transaction", wholeTransaction));
        return requests.call("POST", path(sink, "/skip"), body, false, JsonNode.class)
                .path("skipped");
    }

    /** Redrives all dead letters since a time, and returns their number. */
    public long recover(String sink, Instant since) {
        return Webhooks.recover(requests, path(sink, "/recover"), since, _ -> {});
    }

    /**
     * Begins to compare a Postgres copy or a search index with its source. {@link #verification} has the progress and the result.
     *
     * @param repair whether to correct the differences
     * @param rate the most rows to read in a second, or 0 for no limit; empty for the sink's {@code verify_rate}
     */
    public Verification verify(String sink, boolean repair, OptionalInt rate) {
        Map<String, Object> body = new LinkedHashMap<>(Map.of("repair", repair));
        rate.ifPresent(rows -> body.put("rate", rows));
        return requests.call("POST", path(sink, "/verify"), Json.write(body), true, Verification.class);
    }

    public Verification verification(String sink) {
        return requests.get(path(sink, "/verification"), Verification.class);
    }

    public Verification cancelVerification(String sink) {
        return requests.call("POST", path(sink, "/verification/cancel"), Json.EMPTY_OBJECT, true, Verification.class);
    }

    /** Returns from when an archive can show each table as it was, or why it cannot, as the JSON of the HTTP API. */
    public JsonNode tables(String archive) {
        return requests.get(path(archive, "/tables"), JsonNode.class);
    }

    /** Ends the alerts about a gap and about a stale copy. The client does not repeat this request. */
    public SinkInfo acceptGap(String sink) {
        return post(sink, "/accept-gap", false);
    }

    /** Deletes the sink with its group and all unsent messages. The destination keeps what it has. */
    public void delete(String sink) {
        requests.delete(path(sink, ""));
    }

    private SinkInfo post(String sink, String action, boolean repeatable) {
        return requests.call("POST", path(sink, action), Json.EMPTY_OBJECT, repeatable, SinkInfo.class);
    }

    private static byte[] body(GroupSpec group, String type, Map<String, ?> settings) {
        Map<String, Object> body = new LinkedHashMap<>(group.toJson());
        body.put("type", type);
        body.putAll(settings);
        return Json.write(body);
    }

    private static String path(String sink, String action) {
        return PATH + "/" + Requests.encoded(sink) + action;
    }
}

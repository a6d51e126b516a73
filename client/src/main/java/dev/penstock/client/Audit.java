package dev.penstock.client;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A search of the audit trail, which has administrative changes, new tokens and denied requests. Immutable. */
public final class Audit {

    /**
     * @param at time in RFC 3339, by the clock of {@code node}
     * @param outcome {@code allowed} or {@code denied}
     * @param reason why the request was denied; null if it was allowed
     * @param status of the response, because a change that was allowed can still have failed
     * @param key its id; empty if there never was such a key
     * @param leftOut number of earlier denials or tokens that have no entry of their own; null if there are none
     */
    public record Entry(
            String at,
            String node,
            String outcome,
            @Nullable String reason,
            int status,
            String key,
            String operation,
            String object,
            String address,
            String requestId,
            @Nullable Integer leftOut) {}

    /**
     * @param entries newest first
     * @param unanswered nodes whose entries are missing
     * @param next cursor for {@link #after}; null if there are no older entries
     */
    public record Page(
            List<Entry> entries,
            List<String> unanswered,
            @Nullable String next) {}

    private final Requests requests;
    private final Map<String, String> parameters;

    Audit(Requests requests, Map<String, String> parameters) {
        this.requests = requests;
        this.parameters = parameters;
    }

    /** Selects the entries of one key. */
    public Audit key(String id) {
        return with("key", id);
    }

    /** @param outcome {@code allowed} or {@code denied} */
    public Audit outcome(String outcome) {
        return with("outcome", outcome);
    }

    /** Selects the changes by keys with the scope admin. */
    public Audit administrative() {
        return with("administrative", "true");
    }

    /** Selects the entries from this time on. */
    public Audit since(Instant time) {
        return with("since", time.toString());
    }

    /** Selects the entries before this time. */
    public Audit until(Instant time) {
        return with("until", time.toString());
    }

    /** Continues with the entries that are older than those of a page. */
    public Audit after(String cursor) {
        return with("cursor", cursor);
    }

    /** @param limit 1 to 1,000 */
    public Page list(int limit) {
        String query = with("limit", Integer.toString(limit)).parameters.entrySet().stream()
                .map(parameter -> parameter.getKey() + "=" + Requests.encoded(parameter.getValue()))
                .collect(Collectors.joining("&"));
        return requests.call("GET", "/v1/audit?" + query, null, true, Page.class);
    }

    private Audit with(String name, String value) {
        Map<String, String> more = new TreeMap<>(parameters);
        more.put(name, value);
        return new Audit(requests, more);
    }
}

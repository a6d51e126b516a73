package dev.penstock.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Searches the events of one stream. Needs the scope {@code read}, and changes nothing. Thread-safe. */
public final class EventSearch {

    private static final int MAX_PAGE_ITEMS = 1_000;

    /**
     * The offsets that a request has covered, and those that the stream has.
     *
     * @param to exclusive
     * @param complete true if nothing is left in the direction of the search
     */
    public record Scan(String from, String to, boolean complete, String earliest, String end) {}

    /**
     * The result of one request, which stops after about half a second. So it may have no events, although more follow.
     *
     * @param next the offset at which the search continues; null if there is nothing to continue with
     * @param transaction null unless the page is of a transaction
     * @param warnings about the gaps that lie ahead, if the search begins at a time or an LSN
     */
    public record Page(
            List<Event> events,
            @Nullable String next,
            Scan scan,
            @Nullable Transaction transaction,
            List<String> warnings) {

        public Page {
            events = List.copyOf(events);
            warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }
    }

    /**
     * What is stored of a transaction.
     *
     * @param whole false if retention has deleted its first events, or its last ones are not stored yet or were lost in a gap
     */
    public record Transaction(String commitLsn, long events, boolean whole) {}

    /** One response about a row. */
    record Versions(
            String table,
            List<ObjectNode> versions,
            List<ObjectNode> revised,
            List<ObjectNode> similarKeys,
            @Nullable String next,
            Scan scan) {}

    private final Requests requests;
    private final String streamPath;
    private final Transform transform;

    EventSearch(Requests requests, String stream) {
        this(requests, "/v1/streams/" + Requests.encoded(stream), Transform.none());
    }

    private EventSearch(Requests requests, String streamPath, Transform transform) {
        this.requests = requests;
        this.streamPath = streamPath;
        this.transform = transform;
    }

    /** Returns a search whose lists, events and transactions are as this transform leaves them. It gives no histories. */
    public EventSearch transformedBy(Transform given) {
        return new EventSearch(requests, streamPath, given);
    }

    /** Returns the offset before which a replay up to this position ends, once the stream has all earlier changes. */
    public String end(StartAt until) {
        return call("/end", Map.of("until", EventQuery.text(until)), ObjectNode.class)
                .path("offset")
                .asText();
    }

    /** @param limit 1 to 1,000 */
    public Page list(EventQuery query, int limit) {
        Map<String, String> parameters = query.parameters();
        parameters.put("limit", Integer.toString(limit));
        return get("/events", parameters, Page.class);
    }

    /** @param event its id as ULID or UUID, or its offset */
    public Event event(String event) {
        return get(eventPath(event), Map.of(), Event.class);
    }

    /**
     * Returns all events that were committed together with this one, oldest first, and waits for those that are not stored yet. Read
     * a transaction that may not fit into memory {@linkplain #transaction(String, String, int) in pages}.
     *
     * @throws PenstockException with the code {@link PenstockException#TRANSACTION_INCOMPLETE} if some of them are missing
     */
    public List<Event> transaction(String event) {
        Page page = transaction(event, null, MAX_PAGE_ITEMS);
        List<Event> events = new ArrayList<>(page.events());
        while (page.next() != null) {
            page = transaction(event, page.next(), MAX_PAGE_ITEMS);
            events.addAll(page.events());
        }
        Transaction stored = page.transaction();
        if (stored == null || !stored.whole()) {
            throw new PenstockException(
                    410,
                    PenstockException.TRANSACTION_INCOMPLETE,
                    "the stream has only a part of the transaction of event " + event
                            + ", as after retention or a gap; read the rows from the database",
                    "",
                    null);
        }
        return List.copyOf(events);
    }

    /**
     * Lists the events that were committed together with this one, oldest first. On the last page, {@link Transaction#whole}
     * says whether these were all.
     *
     * @param offset {@link Page#next} of the previous page; null for the first one
     * @param limit 1 to 1,000
     */
    public Page transaction(String event, @Nullable String offset, int limit) {
        return get(
                eventPath(event) + "/transaction",
                Map.of("offset", Objects.requireNonNullElse(offset, ""), "limit", Integer.toString(limit)),
                Page.class);
    }

    /**
     * Returns the state of an event in some groups.
     *
     * @param group null for all
     * @param states such as {@code dead}; empty for all
     */
    public EventTrace trace(String event, @Nullable String group, List<String> states) {
        return call(
                eventPath(event) + "/trace",
                Map.of("group", Objects.requireNonNullElse(group, ""), "state", String.join(",", states)),
                EventTrace.class);
    }

    /**
     * Returns the newest events of a row. It sends as many requests as the stream needs.
     *
     * @param key such as {@code 42}, or for several columns {@code 7,42} or {@code tenant=7,id=42}
     * @param progress gets what each request has covered
     */
    public RowHistory history(String table, String key, int limit, Consumer<Scan> progress) {
        if (!transform.isNone()) {
            throw new IllegalStateException(
                    "expected a search without a transform, because a history shows whole rows");
        }
        Map<String, ObjectNode> byOffset = new LinkedHashMap<>();
        Set<ObjectNode> similarKeys = new LinkedHashSet<>();
        // Not among the other parameters, because the empty text is a key too.
        String path = "/rows?key=" + Requests.encoded(key);
        String cursor = "";
        while (true) {
            String left = Integer.toString(Math.min(MAX_PAGE_ITEMS, limit - byOffset.size()));
            Versions page = call(path, Map.of("table", table, "limit", left, "cursor", cursor), Versions.class);
            page.versions()
                    .forEach(version -> byOffset.put(version.at("/event/offset").asText(), version));
            for (ObjectNode update : page.revised()) {
                byOffset.computeIfPresent(
                        update.remove("offset").asText(), (offset, version) -> version.setAll(update));
            }
            similarKeys.addAll(page.similarKeys());
            progress.accept(page.scan());
            String next = page.next();
            if (next == null || byOffset.size() >= limit) {
                return new RowHistory(
                        page.table(),
                        byOffset.values().stream().map(RowHistory.Version::new).toList(),
                        List.copyOf(similarKeys),
                        next == null);
            }
            cursor = next;
        }
    }

    private static String eventPath(String event) {
        return "/events/" + Requests.encoded(event);
    }

    private <T> T get(String path, Map<String, String> parameters, Class<T> type) {
        Map<String, String> all = new TreeMap<>(parameters);
        all.put("transform", transform.isNone() ? "" : Json.text(transform));
        return call(path, all, type);
    }

    /** Leaves out the parameters that are empty. */
    private <T> T call(String path, Map<String, String> parameters, Class<T> type) {
        StringBuilder target = new StringBuilder(streamPath).append(path);
        new TreeMap<>(parameters).forEach((name, value) -> {
            if (!value.isEmpty()) {
                target.append(target.indexOf("?") < 0 ? '?' : '&')
                        .append(name)
                        .append('=')
                        .append(Requests.encoded(value));
            }
        });
        return requests.call("GET", target.toString(), null, true, type);
    }
}

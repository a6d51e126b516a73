package dev.penstock.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Fills streams from archives. A new fill needs the scope {@code admin}, and the list needs {@code monitor}. Thread-safe. */
public final class Fills {

    private static final String PATH = "/v1/fills";
    private static final Duration PLAN_TIME = Duration.ofSeconds(90);

    /**
     * The progress of a fill. Its {@code toString} is its JSON.
     *
     * @param state filling or done
     * @param until the offset after its last event, at which a reader returns to the live stream
     * @param failure why the fill gets no further; null while it does
     */
    public record Fill(
            String stream,
            String state,
            String start,
            String until,
            long events,
            long totalEvents,
            @Nullable String failure) {

        public boolean done() {
            return state.equals("done");
        }

        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    private final Requests requests;

    Fills(Requests requests) {
        this.requests = requests;
    }

    /**
     * Creates a stream, and begins to fill it. Returns an existing one with the same range.
     *
     * @param name follows the name of the archived stream and a dot
     * @param origin {@code sink} or {@code archive}, and perhaps {@code history}, as the HTTP API has them
     */
    public Fill begin(String name, Map<String, ?> origin, StartAt start, StartAt until) {
        Map<String, Object> body = new LinkedHashMap<>(origin);
        body.put("name", name);
        body.put("start", start.toJson());
        body.put("until", until.toJson());
        return requests.call("POST", PATH, Json.write(body), PLAN_TIME, true, Fill.class);
    }

    public List<Fill> list() {
        return requests.list(PATH, "fills", Fill.class);
    }
}

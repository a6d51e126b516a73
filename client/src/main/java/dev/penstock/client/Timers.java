package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Defines timers, which send a row when its time has come. Changes and checks need the scope {@code admin}. Thread-safe. */
public final class Timers {
    private static final String PATH = "/v1/timers";
    private static final Duration DATABASE_TIME = Duration.ofSeconds(90);

    /**
     * Which rows fire, and when. A component that is null has its default, or keeps its value in an update.
     *
     * @param due a column and perhaps an offset, such as {@code created_at + 30m}
     * @param fireOverdue is not kept by an update
     * @param maxOverdue a duration such as {@code 1d}, or empty for no limit. A row that is more overdue when it is written is late. The default is
     *     seven days.
     * @param lateRows {@code hold}, which is the default, or {@code skip}
     * @param accept the limitations to accept, for which the timer is otherwise refused, such as {@code time_zone}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Rule(
            @Nullable String table,
            @Nullable String due,
            @Nullable String where,
            @Nullable String timeZone,
            @Nullable Boolean fireOverdue,
            @Nullable List<String> columns,
            @Nullable List<String> with,
            @Nullable String maxOverdue,
            @Nullable String lateRows,
            @Nullable List<String> accept) {

        public Rule(
                @Nullable String table,
                @Nullable String due,
                @Nullable String where,
                @Nullable String timeZone,
                @Nullable Boolean fireOverdue,
                @Nullable List<String> columns,
                @Nullable List<String> with,
                @Nullable String maxOverdue) {
            this(table, due, where, timeZone, fireOverdue, columns, with, maxOverdue, null, null);
        }

        /** Late rows then never fire, instead of being held back. */
        public Rule skippingLateRows() {
            return new Rule(table, due, where, timeZone, fireOverdue, columns, with, maxOverdue, "skip", accept);
        }

        public Rule accepting(String... risks) {
            return new Rule(
                    table, due, where, timeZone, fireOverdue, columns, with, maxOverdue, lateRows, List.of(risks));
        }

        public Rule withMaxOverdue(Duration limit) {
            return new Rule(
                    table, due, where, timeZone, fireOverdue, columns, with, limit.toMillis() + "ms", lateRows, accept);
        }

        /** @param where empty for all rows */
        public static Rule of(String table, String due, String where, String... with) {
            return new Rule(table, due, where, null, null, null, List.of(with), null);
        }
    }

    /**
     * A timer with its progress. Its {@code toString} is its JSON.
     *
     * @param firings the derived table, which a reader must name
     * @param state starting, live, late, broken or paused
     * @param overdue the number of overdue rows, if the timer is new
     * @param held the number of rows that {@code maxOverdue} holds back
     * @param heldKeys those of up to ten of them
     * @param lateRows whether late rows are held back or skipped, as in {@link Rule}
     * @param readers the groups, webhooks and sinks that read it; null unless it comes from {@link #describe}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Timer(
            String name,
            String stream,
            String table,
            String firings,
            String where,
            String due,
            String timeZone,
            boolean fireOverdue,
            List<String> columns,
            List<String> with,
            String state,
            String horizon,
            double lagSeconds,
            @Nullable String problem,
            List<String> oversized,
            @Nullable Long overdue,
            List<String> warnings,
            String maxOverdue,
            long held,
            List<String> heldKeys,
            String lateRows,
            @Nullable List<String> readers) {
        public Timer {
            oversized = Objects.requireNonNullElse(oversized, List.of());
            warnings = Objects.requireNonNullElse(warnings, List.of());
            maxOverdue = Objects.requireNonNullElse(maxOverdue, "");
            heldKeys = Objects.requireNonNullElse(heldKeys, List.of());
            lateRows = Objects.requireNonNullElse(lateRows, "hold");
        }

        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    /** @param key the text of each column */
    public record Pending(Map<String, String> key, String dueAt) {}

    /**
     * Its {@code toString} is its JSON.
     *
     * @param overdue null for a stored timer
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Check(
            List<Documents.Finding> findings, @Nullable Long overdue, List<Pending> next) {
        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    private final Requests requests;

    Timers(Requests requests) {
        this.requests = requests;
    }

    public List<Timer> list() {
        return requests.list(PATH, "timers", Timer.class);
    }

    public Timer describe(String name) {
        return requests.get(path(name), Timer.class);
    }

    /**
     * Stores a timer, and waits up to 20 seconds until it has started. Repeating it is no error.
     *
     * @param stream null for the default
     */
    public Timer add(String name, @Nullable String stream, Rule rule) {
        return send("POST", PATH, Json.object(rule).put("name", name).put("stream", stream), Timer.class);
    }

    /** Does the same with any settings, by their names in the HTTP API. */
    public Timer add(String name, @Nullable String stream, Map<String, ?> settings) {
        return send("POST", PATH, Json.object(settings).put("name", name).put("stream", stream), Timer.class);
    }

    public Timer update(String name, Rule change) {
        return send("PATCH", path(name), change, Timer.class);
    }

    /** Does the same with any settings, by their names in the HTTP API. */
    public Timer update(String name, Map<String, ?> changes) {
        return send("PATCH", path(name), changes, Timer.class);
    }

    public Timer pause(String name) {
        return control(name, "pause", true);
    }

    /** The rows that have become due meanwhile fire. */
    public Timer resume(String name) {
        return control(name, "resume", true);
    }

    /** Fires the rows that are held back at this moment. */
    public Timer fireHeld(String name) {
        return control(name, "fire", false);
    }

    /** The rows that are held back at this moment never fire for their present times. */
    public Timer dismissHeld(String name) {
        return control(name, "dismiss", false);
    }

    private Timer control(String name, String verb, boolean isRepeatable) {
        return requests.call("POST", path(name) + "/" + verb, null, DATABASE_TIME, isRepeatable, Timer.class);
    }

    /** The firings stay in the stream. */
    public void delete(String name) {
        requests.delete(path(name));
    }

    /** Checks the database and reads the next rows, without storing anything. */
    public Check check(@Nullable String stream, Rule rule) {
        return send("POST", PATH + "/check", Json.object(rule).put("stream", stream), Check.class);
    }

    /** Does the same with any settings, by their names in the HTTP API. */
    public Check check(@Nullable String stream, Map<String, ?> settings) {
        return send("POST", PATH + "/check", Json.object(settings).put("stream", stream), Check.class);
    }

    /** Does the same for a stored timer. */
    public Check check(String name) {
        return requests.call("GET", path(name) + "/check", null, DATABASE_TIME, true, Check.class);
    }

    private <T> T send(String method, String path, Object body, Class<T> type) {
        return requests.call(method, path, Json.write(body), DATABASE_TIME, true, type);
    }

    private static String path(String name) {
        return PATH + "/" + Requests.encoded(name);
    }
}

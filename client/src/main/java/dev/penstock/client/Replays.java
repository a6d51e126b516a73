package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Gives a group or a webhook a range of events again, beside its live messages. All but {@link #list} need the scope {@code admin}.
 * Thread-safe.
 *
 * <pre>{@code
 * client.replays("billing").begin(Replays.Range.from(StartAt.time(monday)).until(StartAt.time(tuesday)));
 * }</pre>
 */
public final class Replays {

    /** The leader reads the range and all that follows it before it responds. */
    private static final Duration PLAN_TIME = Duration.ofMinutes(30);

    /** What a replay does about rows of its range that have changed since. */
    public enum ChangedRows {
        /** Repeat the range and nothing else. A consumer that keeps rows ends with old states. */
        RANGE_ONLY,
        /** Also repeat the later changes of these rows, so that such a consumer ends with the present. */
        TO_PRESENT
    }

    /** The events to replay. Immutable. */
    public static final class Range {

        private final Map<String, Object> members;

        private Range(Map<String, Object> members) {
            this.members = members;
        }

        /** The range begins at this position, and ends with what is stored now. */
        public static Range from(StartAt start) {
            return new Range(Map.of("start", start.toJson()));
        }

        /** The range ends before this position. */
        public Range until(StartAt position) {
            return with("until", position.toJson());
        }

        /** Repeats only the events that this filter selects too. Its parts are those of a group's filter, and an empty one does not narrow it. */
        public Range matching(List<String> tables, List<String> actions, String where) {
            return with("filter", filter(tables, actions, where));
        }

        /** Names the archive sink that has the range. By default the stream's archive serves what the log has lost. */
        public Range inArchive(String sink) {
            return with("archive", sink);
        }

        /** Without this choice, a range whose rows have changed since is refused with {@code ROWS_CHANGED}. */
        public Range changedRows(ChangedRows way) {
            return with("changed_rows", way.name().toLowerCase(Locale.ROOT));
        }

        private Range with(String member, Object value) {
            Map<String, Object> all = new LinkedHashMap<>(members);
            all.put(member, value);
            return new Range(all);
        }
    }

    /**
     * A replay with its progress. Its {@code toString} is its JSON.
     *
     * @param id null for a dry run
     * @param state filling, running, done, cancelled or failed, and planned for a dry run
     * @param until the offset after the range
     * @param events the number of events in the range that the group's filter and that of the range select
     * @param changedRows the number of rows of the range that had a later change when the replay began
     * @param changedRowsPartial whether that is only a lower bound, because retention has deleted some of the later changes
     * @param toPresent whether it also repeats these later changes, so that {@code sent} can exceed {@code events}
     * @param settled the number of sent messages that are acknowledged, dead letters or discarded
     * @param startedAt ISO 8601; null for a dry run
     * @param failure why it has failed, or why it gets no further with the archive
     * @param acknowledged the settled messages that a consumer has acknowledged; null like the next two if it began below feature level 12
     * @param deadLetters those that have become dead letters
     * @param discarded those that an operator has discarded, or that a changed filter has excluded
     * @param warnings about rows that it can have left in old states, with the command that corrects them
     */
    public record Replay(
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long id,

            String state,
            String start,
            String until,
            long events,
            long changedRows,
            boolean changedRowsPartial,
            boolean toPresent,
            long sent,
            long settled,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            String startedAt,

            @Nullable String failure,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long acknowledged,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long deadLetters,

            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable
            Long discarded,

            @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

        public Replay {
            warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }

        /** Returns the number of settled messages that are known to be dead letters or discarded. A replay with some is still {@code done}. */
        public long unacknowledged() {
            return acknowledged == null ? 0 : settled - acknowledged;
        }

        /** True from its beginning until it is done, is cancelled or has failed. */
        public boolean active() {
            return state.equals("filling") || state.equals("running");
        }

        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    private final Requests requests;
    private final String path;

    Replays(Requests requests, String group) {
        this.requests = requests;
        this.path = Requests.groupPath(group, "/replays");
    }

    static Map<String, Object> filter(List<String> tables, List<String> actions, String where) {
        return Map.of("tables", List.copyOf(tables), "actions", List.copyOf(actions), "where", where);
    }

    /** Counts the events and the changed rows, and changes nothing. */
    public Replay plan(Range range) {
        return requests.call(
                "POST", path, Json.write(range.with("dry_run", true).members), PLAN_TIME, true, Replay.class);
    }

    /** Begins a replay, and returns without waiting for the consumers. If the same one is running, it returns that. */
    public Replay begin(Range range) {
        return requests.call("POST", path, Json.write(range.members), PLAN_TIME, true, Replay.class);
    }

    /** Returns the last replays, the newest first. */
    public List<Replay> list() {
        return requests.list(path, "replays", Replay.class);
    }

    /** Ends a replay. One that has ended already stays as it is. */
    public Replay cancel(long id) {
        return requests.call("DELETE", path + "/" + id, null, true, Replay.class);
    }
}

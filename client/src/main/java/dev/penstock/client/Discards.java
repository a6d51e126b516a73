package dev.penstock.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Removes the unacknowledged messages of a group or a webhook that a filter and a range select. Needs the scope {@code admin}. Thread-safe.
 *
 * <pre>{@code
 * client.discards("mails").discard(Discards.Messages.matching(List.of(), List.of(), "metadata.xid == 7421"));
 * }</pre>
 */
public final class Discards {

    /** The leader reads the group's backlog before it responds. */
    private static final Duration PLAN_TIME = Duration.ofMinutes(30);

    /** The messages to discard. Immutable. */
    public static final class Messages {

        private final Map<String, Object> members;

        private Messages(Map<String, Object> members) {
            this.members = members;
        }

        /** The parts are those of a group's filter. An empty one does not narrow the selection, and if all are empty a range is needed. */
        public static Messages matching(List<String> tables, List<String> actions, String where) {
            return new Messages(Map.of("filter", Replays.filter(tables, actions, where)));
        }

        /** The range begins at this position. */
        public Messages from(StartAt position) {
            return with("start", position.toJson());
        }

        /** The range ends before this position. By default it ends with what is stored now. */
        public Messages until(StartAt position) {
            return with("until", position.toJson());
        }

        private Messages with(String member, Object value) {
            Map<String, Object> all = new LinkedHashMap<>(members);
            all.put(member, value);
            return new Messages(all);
        }
    }

    /**
     * The result of a discard or of its dry run. Its {@code toString} is its JSON.
     *
     * @param inFlight the number of further messages that consumers have, which are removed if they are not acknowledged
     * @param until the offset after the range
     * @param warnings what the consumer is left with
     */
    public record Discarded(long discarded, long inFlight, String until, List<String> warnings) {

        public Discarded(long discarded, long inFlight, String until, @Nullable List<String> warnings) {
            this.discarded = discarded;
            this.inFlight = inFlight;
            this.until = until;
            this.warnings = warnings == null ? List.of() : List.copyOf(warnings);
        }

        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    private final Requests requests;
    private final String path;

    Discards(Requests requests, String group) {
        this.requests = requests;
        this.path = Requests.groupPath(group, "/discard");
    }

    /** Counts the messages, and changes nothing. */
    public Discarded plan(Messages messages) {
        return call(messages.with("dry_run", true));
    }

    /** Counts first, so that a request which is repeated after a change of the leader removes no event that has arrived since. */
    public Discarded discard(Messages messages) {
        return discard(messages, plan(messages));
    }

    /** Removes no event that has arrived since the plan. */
    public Discarded discard(Messages messages, Discarded plan) {
        return call(messages.until(StartAt.at(plan.until())));
    }

    private Discarded call(Messages messages) {
        return requests.call("POST", path, Json.write(messages.members), PLAN_TIME, true, Discarded.class);
    }
}

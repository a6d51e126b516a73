package dev.penstock.broker.sim;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a reader of the log can see of an event, taken from its text: {@code (position) action schema.table key=… record
 * was=…}, or {@code (position) message prefix record}.
 *
 * @param place its table, or {@code queue} and the name of a queue; empty of other messages
 * @param key of the row after it, of a message to a queue its group; empty = none
 * @param oldKey of the row before a change of its key
 * @param queue name, without the suffix of ordered ones; empty of all that is no message to a queue
 * @param orderedOnly sent by the name of an ordered queue
 * @param delaySeconds as its sender said, or -1
 * @param repetition by what its repetitions are known; empty = by nothing
 * @param chosen to groups that are ordered by a column
 */
record SeenEvent(
        String line,
        String action,
        String place,
        String key,
        String oldKey,
        String queue,
        boolean orderedOnly,
        int delaySeconds,
        String repetition,
        Chosen chosen) {

    /**
     * What a group that is ordered by a column sees of it: its value; of an event that does not tell it,
     * that all of the table has to wait.
     */
    record Chosen(String value, boolean barrier) {
        static final Chosen NOTHING = new Chosen("", false);
    }

    private static final Pattern LINE = Pattern.compile("\\(.*?\\) (\\w+) (\\S+)(.*)");
    private static final Pattern KEY = Pattern.compile(" key=(\\{\\S*?\\})");
    private static final Pattern OLD_KEY = Pattern.compile(" was=(\\{\\S*?\\})");
    private static final Pattern CONTENT = Pattern.compile("\"content\":\"(.*)\",\"transactional\"");
    private static final Pattern DELAY = Pattern.compile("\"delay\":(\\d+)");
    private static final Pattern GROUP = Pattern.compile("\"group\":\"(\\w+)\"");
    private static final Pattern DEDUP = Pattern.compile("\"dedup\":\"(\\w+)\"");

    private static final String ENVELOPE_PREFIX = "penstock:m:";
    private static final String RAW_PREFIX = "penstock:q:";
    private static final String SUFFIX = ".fifo";

    static SeenEvent of(String line) {
        Matcher parts = LINE.matcher(line);
        if (!parts.matches()) {
            throw new IllegalArgumentException("expected an event's line, but got " + line);
        }
        String action = parts.group(1);
        String name = parts.group(2);
        if (action.equals("message")) {
            return message(line, name, parts.group(3));
        }
        String key = found(KEY, line, "");
        return new SeenEvent(line, action, name, key, found(OLD_KEY, line, ""), "", false, -1, "", Chosen.NOTHING);
    }

    private static SeenEvent message(String line, String prefix, String rest) {
        boolean enveloped = prefix.startsWith(ENVELOPE_PREFIX);
        if (!enveloped && !prefix.startsWith(RAW_PREFIX)) {
            return new SeenEvent(line, "message", "", "", "", "", false, -1, "", Chosen.NOTHING);
        }
        String content = enveloped ? found(CONTENT, rest, "").replace("\\\"", "\"") : "";
        String name = prefix.substring(ENVELOPE_PREFIX.length());
        String queue = name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
        String dedup = found(DEDUP, content, "");
        return new SeenEvent(
                line,
                "message",
                "queue " + queue,
                found(GROUP, content, "default"),
                "",
                queue,
                name.endsWith(SUFFIX),
                Integer.parseInt(found(DELAY, content, "-1")),
                dedup.isEmpty() ? "" : queue + " " + dedup,
                Chosen.NOTHING);
    }

    private static String found(Pattern pattern, String text, String otherwise) {
        Matcher matcher = pattern.matcher(text);
        return matcher.find() ? Objects.requireNonNull(matcher.group(1)) : otherwise;
    }

    /** As a group sees it that is ordered by this column, which tells where it stands beside the key of its row. */
    SeenEvent orderedBy(String column) {
        Matcher value =
                Pattern.compile(" key=\\S+ \\{.*\"" + column + "\":\"(\\w+)\"").matcher(line);
        boolean tells = value.find();
        return new SeenEvent(
                line,
                action,
                place,
                key,
                oldKey,
                queue,
                orderedOnly,
                delaySeconds,
                repetition,
                tells ? new Chosen(column + "=" + value.group(1), false) : new Chosen("", true));
    }

    /** All of its table waits for it, and it for all of its table. */
    boolean isBarrier() {
        return action.equals("truncate") || chosen.barrier;
    }

    boolean isForQueue() {
        return !queue.isEmpty();
    }

    /** Whether the later of two events has to wait for the earlier one in an ordered group. */
    boolean holdsBack(SeenEvent later) {
        if (place.isEmpty() || !place.equals(later.place)) {
            return false;
        }
        return isBarrier()
                || later.isBarrier()
                || keys().stream()
                        .anyMatch(one -> !one.isEmpty() && later.keys().contains(one));
    }

    private List<String> keys() {
        return List.of(key, oldKey, chosen.value);
    }

    /** Both say how a row is, and it is the same one. The older of the two has no other key to tell of. */
    boolean isVersionOf(SeenEvent older) {
        return isVersion()
                && older.isVersion()
                && older.oldKey.isEmpty()
                && place.equals(older.place)
                && key.equals(older.key);
    }

    private boolean isVersion() {
        return Set.of("insert", "update", "read").contains(action) && !key.isEmpty();
    }
}

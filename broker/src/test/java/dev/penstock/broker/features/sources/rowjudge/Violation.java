package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.regex.Pattern;

/**
 * One case in which a law does not hold.
 *
 * @param kind the same for all cases that may have one cause
 * @param lines what somebody needs to understand this case
 */
record Violation(long seed, Law law, String kind, String lines) {
    private static final Pattern LARGE = Pattern.compile("([0-9a-f]{6})[0-9a-f]{100,}");

    enum Law {
        /** The story could not be played to its end, or the stream does not have the changes of the trigger. */
        STORY,
        /** No statement of the application fails because of what Penstock has done or advised. */
        APPLICATION,
        VALUES,
        SELECTION,
        RECIPIENTS,
        COPIES
    }

    /** Returns the JSON with only the beginning of each large value. */
    static String brief(JsonNode value) {
        return value.isMissingNode()
                ? "nothing"
                : LARGE.matcher(value.toString()).replaceAll("$1…");
    }
}

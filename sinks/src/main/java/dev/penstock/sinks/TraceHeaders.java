package dev.penstock.sinks;

import dev.penstock.storage.json.JsonSlice;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Finds W3C's {@code traceparent} and {@code tracestate} in the context of an event. Any role can write a context, so a value is
 * passed on only if it has the form that the standard gives it. Stateless.
 */
public final class TraceHeaders {

    public static final String PARENT = "traceparent";
    private static final String STATE = "tracestate";

    private static final Pattern PARENT_FORM =
            Pattern.compile("(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}");
    private static final Pattern STATE_MEMBER = Pattern.compile(" *([a-z0-9][a-z0-9_*/@-]*=[ -~&&[^=]]+)?");
    private static final int MAX_STATE_CHARACTERS = 512;

    private TraceHeaders() {}

    /** @param event the native JSON, in which a transform may have hidden the context */
    public static Map<String, String> of(byte[] event) {
        // A context is the last member of the metadata, so most events need no scan.
        if (event.length < 3 || event[event.length - 3] != '}') {
            return Map.of();
        }
        JsonSlice context = JsonSlice.of(event).member("metadata").member("context");
        String parent = text(context.member(PARENT));
        if (!PARENT_FORM.matcher(parent).matches()) {
            return Map.of();
        }
        Map<String, String> headers = new TreeMap<>(Map.of(PARENT, parent));
        String state = text(context.member(STATE)).strip();
        if (isState(state)) {
            headers.put(STATE, state);
        }
        return headers;
    }

    /** A request has only one parent, so it gets the headers only if all its events have the same. */
    public static Map<String, String> ofAll(List<SinkEvent> events) {
        Map<String, String> first = of(events.get(0).json());
        return first.isEmpty()
                        || events.stream()
                                .skip(1)
                                .allMatch(event -> of(event.json()).equals(first))
                ? first
                : Map.of();
    }

    private static boolean isState(String state) {
        return !state.isEmpty()
                && state.length() <= MAX_STATE_CHARACTERS
                && Arrays.stream(state.split(",", -1)).allMatch(STATE_MEMBER.asMatchPredicate());
    }

    private static String text(JsonSlice value) {
        return value.isString() ? value.text() : "";
    }
}

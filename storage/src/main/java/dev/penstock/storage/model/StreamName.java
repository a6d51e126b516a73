package dev.penstock.storage.model;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of a stream, which is that of a source, or that with a dot and a label.
 *
 * @param origin the stream of the source that the events come from. Events and permissions name this one.
 */
public record StreamName(String origin, Optional<String> label) {

    public static final String ORIGIN = "[A-Za-z0-9_-]{1,75}";
    public static final String LABEL = "[A-Za-z0-9_-]{1,40}";

    private static final Pattern WELL_FORMED = Pattern.compile(ORIGIN + "([.]" + LABEL + ")?");

    /** Takes any text, also one that no stream can have as its name. */
    public static StreamName parse(String text) {
        int dot = text.indexOf('.');
        return dot < 0
                ? new StreamName(text, Optional.empty())
                : filled(text.substring(0, dot), text.substring(dot + 1));
    }

    public static StreamName filled(String origin, String label) {
        return new StreamName(origin, Optional.of(label));
    }

    public String text() {
        return label.map(own -> origin + "." + own).orElse(origin);
    }

    public StreamKind kind() {
        return StreamKind.of(text());
    }

    /** Returns whether a client may use this name. */
    public boolean isValid() {
        return WELL_FORMED.matcher(text()).matches() && kind() != StreamKind.DEAD_LETTERS;
    }
}

package dev.penstock.storage.model;

import java.io.Serializable;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * What has gone wrong, with our sentence apart from foreign text. Text of Postgres, of a destination or of a library can quote a row, and
 * even the name of a topic can come from one. Programs decide by the code, and never by either text. Immutable.
 *
 * @param sentence only our own words, with names, numbers and codes that cannot come from a row
 * @param whole the sentence with the foreign text in its places, which only the scope {@code admin} may see
 */
public record Failure(Code code, String sentence, String whole) implements Serializable {

    /** The causes on which a decision depends, beyond the code of a source and the fault of an outcome. Nodes exchange the names. */
    public enum Code {
        OTHER,
        /** A change would fit into an event if its source left out large values. */
        VALUES_NOT_OMITTED,
        IAM_TOKEN_REFUSED,
        /** A sink of a restored cluster waits for an operator. */
        RESTORED,
        /** A destination has lost writes that it had confirmed. */
        WRITES_LOST,
        /** Another cluster has written a target of a sink. */
        OTHER_CLUSTER,
        /** A destination may drop what it has confirmed. */
        DROPS_MESSAGES,
        ENDPOINT_GONE,
        /** A search index cannot change the types of its fields. */
        FIELD_TYPES,
        /** A statement of a migration has failed at the destination. */
        MIGRATION_STATEMENT,
        /** A server that had taken the connection has not responded in time, so nothing is known of what it was asked. */
        TIMED_OUT
    }

    /** An exception that knows which part of its message is ours. */
    public interface Carrier {
        Failure failure();
    }

    public static final Failure NONE = of("");

    private static final String WITHHELD = "[details withheld]";

    /** Takes a text that is all ours. */
    public static Failure of(String sentence) {
        return new Failure(Code.OTHER, sentence, sentence);
    }

    /** Takes a text of which nothing is known to be ours. */
    public static Failure foreign(String text) {
        return new Failure(Code.OTHER, "", text);
    }

    /** Of an exception that is no {@link Carrier}, only the class is ours. */
    public static Failure thrown(@Nullable Throwable exception) {
        return exception instanceof Carrier known
                ? known.failure()
                : new Failure(
                        Code.OTHER,
                        exception == null ? "" : exception.getClass().getName(),
                        String.valueOf(exception));
    }

    public Failure coded(Code cause) {
        return new Failure(cause, sentence, whole);
    }

    /** Appends words of ours. */
    public Failure then(String words) {
        return then(of(words));
    }

    /** Appends another failure, whose code counts unless this one has its own. */
    public Failure then(Failure next) {
        return new Failure(code == Code.OTHER ? next.code : code, sentence + next.sentence, whole + next.whole);
    }

    /** Appends foreign text, which includes the punctuation that would make no sense without it. */
    public Failure quoting(String text) {
        return then(foreign(text));
    }

    /** Appends the evidence for the sentence, in parentheses. */
    public Failure citing(Failure evidence) {
        return evidence.sentence.isEmpty()
                ? quoting(" (" + evidence.whole + ")")
                : then(" (").then(evidence).then(")");
    }

    /** Edits both texts alike, for example to shorten them. */
    public Failure map(UnaryOperator<String> edit) {
        return new Failure(code, edit.apply(sentence), edit.apply(whole));
    }

    public boolean isTimeout() {
        return code == Code.TIMED_OUT;
    }

    public boolean isEmpty() {
        return whole.isEmpty();
    }

    public boolean hasForeignText() {
        return !sentence.equals(whole);
    }

    /** Returns the text for the log and for keys without the scope {@code admin}, which says if something is left out. */
    public String safe() {
        if (!hasForeignText()) {
            return sentence;
        }
        String end = sentence.endsWith(".") ? "." : "";
        return (sentence.substring(0, sentence.length() - end.length()).strip() + " " + WITHHELD + end).strip();
    }

    /** Is {@link #safe}, so that a failure that is logged or joined to a text shows no row. */
    @Override
    public String toString() {
        return safe();
    }
}

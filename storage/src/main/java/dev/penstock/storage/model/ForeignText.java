package dev.penstock.storage.model;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Takes the words of Postgres and of destinations out of a text, for the log and for keys without the scope {@code admin}.
 * They count as contents of rows, because they can quote one. Pure.
 */
public final class ForeignText {

    private static final String WITHHELD = "[details withheld]";

    /** The last two come before the bytes of a response that cannot be decoded. */
    private static final Pattern QUOTE =
            Pattern.compile("(SQLSTATE \\w{4,5}|\\w(?:Exception|Error)|not valid HTTP/1\\.1|SSL/TLS record): ");

    /** None of these has room for a value of a row. */
    private static final Pattern KNOWN_WORDS = Pattern.compile(String.join(
            "|",
            "SQLSTATE [0-9A-Z]{5}\\b",
            "responded with status [1-5]\\d\\d\\b",
            "^(?:[a-z0-9]+\\.)+[\\w$]*(?:Exception|Error)\\b",
            "^no request succeeded since [-0-9T:.]+Z",
            "^the cluster was restored from a backup",
            "cluster\\.master_key",
            "cannot connect",
            "correct the settings database and password",
            "the connection to Postgres failed",
            "the TLS handshake with Kafka failed",
            "Kafka (?:refused the login|refuses a setting|did not confirm|does not let this user (?:write|use the transactional id))",
            "has outlasted the timeout"));

    /** Ends a chain of causes that is a circle. */
    private static final int MAX_CAUSES = 10;

    private ForeignText() {}

    /**
     * Returns a sentence of ours up to its first quote. A quote must follow its SQLSTATE, or the class of its exception, and
     * a colon. All that comes after is dropped, because a quote can imitate its own end.
     */
    public static String beforeQuote(@Nullable String sentence) {
        String text = String.valueOf(sentence);
        Matcher quote = QUOTE.matcher(text);
        if (!quote.find()) {
            return text;
        }
        String ours = text.substring(0, quote.end(1));
        return ours + (ours.lastIndexOf('(') > ours.lastIndexOf(')') ? ") " : " ") + WITHHELD;
    }

    /**
     * Returns only the codes and fixed phrases of a text that can have a value anywhere. The reason of a sink is such a text,
     * because even the name of a topic or an index can come from a row.
     */
    public static String knownWords(String text) {
        String known = KNOWN_WORDS
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining(", "));
        return known.equals(text) ? text : (known + " " + WITHHELD).strip();
    }

    /** Returns a copy for the log, with the classes, the known words and the stacks of the failure and its causes. */
    public static Throwable forLog(Throwable failure) {
        return copy(failure, MAX_CAUSES);
    }

    private static Throwable copy(Throwable failure, int causes) {
        String message = failure.getMessage();
        Throwable cause = failure.getCause();
        Throwable copy = new Throwable(
                failure.getClass().getName() + (message == null ? "" : " " + knownWords(message)),
                cause == null || causes == 0 ? null : copy(cause, causes - 1));
        copy.setStackTrace(failure.getStackTrace());
        return copy;
    }
}

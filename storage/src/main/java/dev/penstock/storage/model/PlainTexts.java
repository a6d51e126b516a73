package dev.penstock.storage.model;

import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads failures that exist only as plain text, because they are stored. No other class takes our words
 * apart. The words here are a format: releases have written them, so they never change. What is not known is withheld. Pure.
 */
public final class PlainTexts {

    /** A note on which a decision depends begins with one of these four, which is how its code is stored. */
    public static final Failure RESTORED =
            Failure.of("the cluster was restored from a backup").coded(Failure.Code.RESTORED);

    public static final Failure WRITES_LOST =
            Failure.of("the destination has lost writes that it had confirmed").coded(Failure.Code.WRITES_LOST);

    public static final Failure OTHER_CLUSTER =
            Failure.of("another cluster has written a target of the sink").coded(Failure.Code.OTHER_CLUSTER);

    public static final Failure FIELD_TYPES =
            Failure.of("the index cannot give the fields").coded(Failure.Code.FIELD_TYPES);

    /** The note of a webhook that its endpoint has disabled. */
    public static final String ENDPOINT_GONE = "the endpoint answered 410 Gone";

    private static final Pattern QUOTE =
            Pattern.compile("(SQLSTATE \\w{4,5}|\\w(?:Exception|Error)|not valid HTTP/1\\.1|SSL/TLS record): ");

    /** None of these has room for a value of a row. */
    private static final Pattern KNOWN_WORDS = Pattern.compile(
            String.join(
                    "|",
                    "SQLSTATE [0-9A-Z]{5}\\b",
                    "responded with status [1-5]\\d\\d\\b",
                    "^(?:[a-z0-9]+\\.)+[\\w$]*(?:Exception|Error)\\b",
                    "^no request succeeded since [-0-9T:.]+Z",
                    "^" + RESTORED.sentence(),
                    "^" + WRITES_LOST.sentence(),
                    "^" + OTHER_CLUSTER.sentence(),
                    "^" + ENDPOINT_GONE,
                    "cluster\\.master_key",
                    "cannot connect",
                    "correct the settings database and password",
                    "the connection to Postgres failed",
                    "the TLS handshake with Kafka failed",
                    "Kafka (?:refused the login|refuses a setting|did not confirm|does not let this user (?:write|use the transactional id))"));

    /** The gaps whose cause quotes nothing, or only as {@link #ofPostgres} does. */
    private static final Set<String> KNOWN_GAPS = words("""
            system_changed wal_regressed timeline_diverged out_of_order publication_missing publication_recreated
            slot_missing slot_replaced slot_invalidated slot_advanced""");

    /** The stored reason for which a source has stopped. */
    public record Gap(String code, Failure cause) {
        public Failure stored() {
            return Failure.of(code + ": ").then(cause);
        }
    }

    private PlainTexts() {}

    /** Reads the stored reason of a sink, a copy, a backfill or documents, which can have a value anywhere. */
    public static Failure note(String text) {
        String known = KNOWN_WORDS
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .distinct()
                .collect(Collectors.joining(", "));
        return new Failure(codeOfNote(text), known, text);
    }

    private static Failure.Code codeOfNote(String text) {
        if (text.startsWith(RESTORED.whole())) {
            return RESTORED.code();
        }
        if (text.startsWith(WRITES_LOST.whole())) {
            return WRITES_LOST.code();
        }
        if (text.startsWith(OTHER_CLUSTER.whole())) {
            return OTHER_CLUSTER.code();
        }
        return text.contains(FIELD_TYPES.whole()) ? FIELD_TYPES.code() : Failure.Code.OTHER;
    }

    public static Gap gap(String stored) {
        String[] parts = stored.split(": ", 2);
        if (parts.length < 2 || !parts[0].matches("[a-z_]+")) {
            return new Gap("gap", note(stored));
        }
        return new Gap(parts[0], KNOWN_GAPS.contains(parts[0]) ? upToQuote(parts[1]) : note(parts[1]));
    }

    /** Returns a message of a source's database in the form by which it is found again in a plain text. */
    public static Failure ofPostgres(String state, String message) {
        return Failure.of("SQLSTATE " + state).quoting(": " + message);
    }

    /**
     * Reads a text that is known to be ours up to a part from {@link #ofPostgres} or {@link Failure#thrown}. All that comes after is
     * foreign, because a quote can imitate its own end.
     */
    public static Failure upToQuote(String text) {
        Matcher quote = QUOTE.matcher(text);
        if (!quote.find()) {
            return Failure.of(text);
        }
        String ours = text.substring(0, quote.end(1));
        return new Failure(Failure.Code.OTHER, ours + (ours.lastIndexOf('(') > ours.lastIndexOf(')') ? ")" : ""), text);
    }

    private static Set<String> words(String text) {
        return Set.of(text.split("\\s+", -1));
    }
}

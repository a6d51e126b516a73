package dev.penstock.base.text;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.format.DateTimeParseException;
import java.time.zone.ZoneRulesException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A position in a stream as a person types it, on the command line or in the console. Immutable. */
public sealed interface TypedPosition {

    record Earliest() implements TypedPosition {}

    record Latest() implements TypedPosition {}

    record AtOffset(String digits) implements TypedPosition {}

    record AtLsn(String lsn) implements TypedPosition {}

    /** @param isLocal true if the text names no zone */
    record AtTime(Instant time, boolean isLocal) implements TypedPosition {}

    /** @param saysPast false for a bare {@code 15m}, which has neither a minus nor the word ago */
    record Ago(Duration age, boolean saysPast) implements TypedPosition {}

    /** The text has the form of a time, but names none or two. Its message says why. */
    final class NoSuchTime extends IllegalArgumentException {
        private static final long serialVersionUID = 1;

        private NoSuchTime(String message) {
            super(message);
        }
    }

    /**
     * Throws {@link IllegalArgumentException} for a text that is no position.
     *
     * @param zone that of a time which names none
     * @param today gives a time of day its date, because lists print the times of today without one
     */
    static TypedPosition parse(String typed, ZoneId zone, InstantSource today) {
        String text = Pasted.stripped(typed).replaceAll("\\h+", " ");
        if (text.equalsIgnoreCase("earliest")) {
            return new Earliest();
        }
        if (text.equalsIgnoreCase("latest")) {
            return new Latest();
        }
        // The console prints an offset below a list with commas.
        if (text.matches("\\d{1,18}|[1-9]\\d{0,2}(,\\d{3}){1,5}")) {
            return new AtOffset(text.replace(",", ""));
        }
        if (text.matches("(@lsn:)?\\p{XDigit}{1,8}/\\p{XDigit}{1,8}")) {
            return new AtLsn(text.replace("@lsn:", ""));
        }
        return text.matches("\\d{4}-.*|\\d\\d?:.*") ? time(text, zone, today) : age(text);
    }

    private static Ago age(String text) {
        Matcher parts = Pattern.compile("(-)?(?:([\\d.]+) ?(ms|s|min|m|h|d)|(.+?))( ago)?")
                .matcher(text);
        boolean matches = parts.matches();
        boolean saysPast = matches && (parts.group(1) != null || parts.group(5) != null);
        // A number without a unit is one of seconds only after a minus, because 1.234 may be meant as an offset.
        if (!matches || (parts.group(4) != null && parts.group(1) == null)) {
            throw new IllegalArgumentException("not a position");
        }
        Duration age = DurationText.parse(
                parts.group(4) != null
                        ? parts.group(4)
                        : parts.group(2) + parts.group(3).replace("min", "m"));
        if (age.isNegative() || age.toDays() > 365_000) {
            throw new IllegalArgumentException("not an age");
        }
        return new Ago(age, saysPast);
    }

    private static AtTime time(String text, ZoneId zone, InstantSource today) {
        try {
            String dated = text.indexOf(':') > 0 && text.indexOf(':') <= 2 ? dated(text, zone, today) : text;
            return new AtTime(
                    TimeText.parse(dated, zone), TimeText.withZone(dated).isEmpty());
        } catch (ZoneRulesException e) {
            throw new NoSuchTime(String.valueOf(e.getMessage()));
        } catch (DateTimeParseException e) {
            // Only a text whose fields could be read has a cause, which names the field that is out of range.
            throw e.getCause() instanceof DateTimeException cause
                    ? new NoSuchTime("the time '" + Excerpt.of(text) + "' does not exist: " + reason(cause))
                    : new IllegalArgumentException("not a time", e);
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("not a time", e);
        }
    }

    private static String reason(DateTimeException cause) {
        return String.valueOf(cause.getMessage())
                .replaceAll("(Month|Day|Hour|Minute|Second)Of\\w+", "the $1")
                .toLowerCase(Locale.ROOT);
    }

    /** Today is that of the zone which the time names, if it names one. */
    private static String dated(String timeOfDay, ZoneId zone, InstantSource today) {
        String padded = timeOfDay.indexOf(':') == 1 ? "0" + timeOfDay : timeOfDay;
        String named = padded.replaceFirst("^[\\d:.]+ ?", "");
        if (!named.matches("|Z|UTC|GMT|[+-].+|.+/.+")) {
            throw new IllegalArgumentException("not a zone");
        }
        return today.instant().atZone(named.isEmpty() ? zone : ZoneId.of(named)).toLocalDate() + " " + padded;
    }
}

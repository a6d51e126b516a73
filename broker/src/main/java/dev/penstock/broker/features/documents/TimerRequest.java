package dev.penstock.broker.features.documents;

import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.text.DurationText;
import dev.penstock.broker.base.text.Excerpt;
import dev.penstock.broker.expressions.SqlCondition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * When the rows of a timer fire, as a user writes it. The methods that take a text throw {@link Refused} with what was expected.
 *
 * @param where empty for all rows
 */
public record TimerRequest(String where, Due due, String timeZone, boolean firesOverdue) {
    public static final String DEFAULT_ZONE = "UTC";

    /** A column and an offset, such as {@code created_at + 30m}. */
    public record Due(String column, Duration offset) {
        private static final int MAX_DAYS = 36_500;
        private static final int MAX_CHARACTERS = 200;
        private static final String PLAIN_NAME = "[\\p{L}_][\\p{L}\\w$]*+";
        private static final Pattern FORM = Pattern.compile("(" + PLAIN_NAME
                + "|(?:\"[^\"\\x00]*+\")++)(?:\\s*+([+-])\\s*+(\\d{1,13}ms|\\d{1,10}(?:\\.\\d{1,3})?[smhd]))?");

        public static Due parse(String text) {
            Matcher parts = FORM.matcher(text.strip());
            if (text.length() > MAX_CHARACTERS || !parts.matches()) {
                throw invalid(
                        "a column and perhaps an offset in ms, s, m, h or d as the due time, such as 'created_at + 90m' or 'ends_at - 3d'",
                        text);
            }
            Duration offset = parts.group(3) == null ? Duration.ZERO : DurationText.parse(parts.group(3));
            if (offset.compareTo(Duration.ofDays(MAX_DAYS)) > 0) {
                throw invalid("an offset of at most " + MAX_DAYS + "d", text);
            }
            String name = parts.group(1);
            return new Due(
                    name.startsWith("\"") ? name.substring(1, name.length() - 1).replace("\"\"", "\"") : name,
                    "-".equals(parts.group(2)) ? offset.negated() : offset);
        }

        /** Returns the one spelling that all equal due times have. */
        public String text() {
            String name = column.matches(PLAIN_NAME) ? column : TableName.quoted(column);
            long millis = offset.abs().toMillis();
            String unit = Stream.of("d", "h", "m", "s")
                    .filter(one -> millis % millisOf(one) == 0)
                    .findFirst()
                    .orElse("ms");
            return millis == 0 ? name : name + (offset.isNegative() ? " - " : " + ") + millis / millisOf(unit) + unit;
        }

        private static long millisOf(String unit) {
            return DurationText.parse("1" + unit).toMillis();
        }
    }

    public static TimerRequest parse(String where, String due, String timeZone, boolean firesOverdue) {
        return new TimerRequest(checkedWhere(where), Due.parse(due), checkedZone(timeZone), firesOverdue);
    }

    static TimerRequest of(String where, Timer timer) {
        return new TimerRequest(
                where,
                new Due(timer.column(), Duration.ofMillis(timer.offsetMillis())),
                timer.timeZone(),
                timer.firesOverdue());
    }

    public static String checkedWhere(String text) {
        return condition(text).isPresent() ? text.strip() : "";
    }

    /** Postgres gives an offset the opposite sign, and an abbreviation no summer time. */
    public static String checkedZone(String name) {
        if (!name.equals(DEFAULT_ZONE)
                && !(name.contains("/") && ZoneId.getAvailableZoneIds().contains(name))) {
            throw invalid("UTC or a name such as Europe/Berlin as the time zone", name);
        }
        return name;
    }

    /** The timer gets its start when it is stored. */
    DocumentTree appliedTo(DocumentTree root) {
        return root.timed(condition(where), new Timer(due.column, due.offset.toMillis(), timeZone, firesOverdue, 0));
    }

    private static Optional<DocumentTree.Condition> condition(String text) {
        try {
            return text.isBlank() ? Optional.empty() : Optional.of(SqlCondition.of(text));
        } catch (IllegalArgumentException e) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST, "in the condition '" + Excerpt.of(text) + "', " + e.getMessage());
        }
    }

    private static Refused invalid(String expected, String text) {
        return new Refused(ErrorCode.INVALID_REQUEST, "expected " + expected + ", but got '" + Excerpt.of(text) + "'");
    }
}

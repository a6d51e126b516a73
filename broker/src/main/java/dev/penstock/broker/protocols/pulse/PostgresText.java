package dev.penstock.broker.protocols.pulse;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads amounts and times as events have them. Throws {@link IllegalArgumentException} on other text. Pure. */
final class PostgresText {

    private static final Pattern MONEY = Pattern.compile("-?\\$[0-9,]+\\.[0-9]{2}");

    private static final Pattern TIME = Pattern.compile("(?:(?<year>\\d{4,7})-(?<month>\\d\\d)-(?<day>\\d\\d))?[T ]?"
            + "(?:(?<hour>\\d\\d):(?<minute>\\d\\d):(?<second>\\d\\d(?:\\.\\d{1,9})?))?"
            + "(?<offset>Z|[+-]\\d\\d(?::\\d\\d){0,2})?(?<era> BC)?");

    private PostgresText() {}

    /** A number, or an amount of type money. The latter is written in the locale C, which always has two decimals. */
    static BigDecimal number(String text, int moneyScale) {
        return MONEY.matcher(text).matches()
                ? new BigDecimal(new BigInteger(text.replaceAll("[$,.]", "")), moneyScale)
                : new BigDecimal(text);
    }

    /** A date, a time of day or both. What is missing is midnight, 1970-01-01 and UTC. */
    static OffsetDateTime time(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches() || (parts.group("year") == null && parts.group("hour") == null)) {
            throw new IllegalArgumentException("expected a date or a time");
        }
        try {
            LocalDateTime time = date(parts).atStartOfDay();
            if (parts.group("hour") != null) {
                // Postgres has the time 24:00:00.
                time = time.plusHours(Long.parseLong(parts.group("hour")))
                        .plusMinutes(Long.parseLong(parts.group("minute")))
                        .plusNanos(new BigDecimal(parts.group("second"))
                                .movePointRight(9)
                                .longValue());
            }
            return time.atOffset(ZoneOffset.of(Objects.requireNonNullElse(parts.group("offset"), "Z")));
        } catch (DateTimeException outOfRange) {
            throw new IllegalArgumentException("expected a date or a time", outOfRange);
        }
    }

    private static LocalDate date(Matcher parts) {
        if (parts.group("year") == null) {
            return LocalDate.EPOCH;
        }
        int year = Integer.parseInt(parts.group("year"));
        return LocalDate.of(
                parts.group("era") == null ? year : 1 - year,
                Integer.parseInt(parts.group("month")),
                Integer.parseInt(parts.group("day")));
    }
}

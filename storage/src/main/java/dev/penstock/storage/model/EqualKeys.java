package dev.penstock.storage.model;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives values of a key that are equal in Postgres one text. A {@link KeyHash} of it is stored, so it never changes. Pure. */
public final class EqualKeys {

    /** As Postgres writes it with the {@code IntervalStyle} postgres. */
    private static final Pattern INTERVAL =
            Pattern.compile("(?:([+-]?\\d{1,10}) years? ?)?(?:([+-]?\\d{1,10}) mons? ?)?(?:([+-]?\\d{1,10}) days? ?)?"
                    + "(?:([+-]?)(\\d{1,11}):(\\d\\d):(\\d\\d(?:\\.\\d{1,6})?))?");

    private static final Pattern TEXT_OR_FRACTION = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|\\.\\d++");

    private static final long DAY_SECONDS = 86_400;

    private EqualKeys() {}

    /** Returns the length of an interval, such as {@code 86400 s}; empty for any other text. Postgres compares a month as 30 days. */
    public static Optional<String> interval(String text) {
        Matcher parts = INTERVAL.matcher(text);
        if (text.isEmpty() || !parts.matches()) {
            return Optional.empty();
        }
        long days = (number(parts, 1) * 12 + number(parts, 2)) * 30 + number(parts, 3);
        BigDecimal seconds = BigDecimal.valueOf(days * DAY_SECONDS);
        if (parts.group(5) != null) {
            BigDecimal time = new BigDecimal(parts.group(7))
                    .add(BigDecimal.valueOf(number(parts, 5) * 3_600 + number(parts, 6) * 60));
            seconds = parts.group(4).equals("-") ? seconds.subtract(time) : seconds.add(time);
        }
        return Optional.of(seconds.stripTrailingZeros().toPlainString() + " s");
    }

    private static long number(Matcher parts, int group) {
        return parts.group(group) == null ? 0 : Long.parseLong(parts.group(group));
    }

    /** Takes the zeros of their scale from the numbers of a JSON text, an array or a range. What is in double quotes stays. */
    public static String withoutScales(String text) {
        return TEXT_OR_FRACTION.matcher(text).replaceAll(found -> {
            String part = found.group();
            int end = part.length();
            while (part.charAt(end - 1) == '0') {
                end--;
            }
            return end == 1 ? "" : Matcher.quoteReplacement(part.substring(0, end));
        });
    }
}

package dev.penstock.broker.features.history;

import dev.penstock.base.text.Pasted;
import dev.penstock.storage.model.EqualKeys;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The JSON forms that a value of a key may have in the log. The log does not know the types of columns, so each method returns
 * the forms of all types that the text could belong to. Pure.
 */
final class Spellings {

    /** The exponent is limited because the number is written out. */
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,200}(\\.\\d{0,200})?|\\.\\d{1,200})([eE][+-]?\\d{1,3})?");

    private static final Pattern UUID_DIGITS = Pattern.compile(
            "\\{?(\\p{XDigit}{8})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{4})-?(\\p{XDigit}{12})}?");

    private static final Pattern TIME = Pattern.compile(
            "(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d{1,6})?)?) ?(Z|[+-]\\d\\d(?::?\\d\\d)?)?");

    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private static final Pattern BYTES = Pattern.compile("\\\\x\\p{XDigit}++");

    private Spellings() {}

    /** Returns the forms in which an event shows this value. */
    static Set<String> shown(String typed) {
        Set<String> forms = new LinkedHashSet<>();
        forms.add(quoted(typed));
        // Only in a text do the spaces around a value belong to it.
        String text = Pasted.stripped(typed);
        if (NUMBER.matcher(text).matches() || text.startsWith("[") || text.startsWith("{")) {
            forms.add(text);
        }
        number(text).ifPresent(forms::add);
        switch (text.toLowerCase(Locale.ROOT)) {
            case "t", "true" -> forms.add("true");
            case "f", "false" -> forms.add("false");
            default -> {}
        }
        Matcher uuid = UUID_DIGITS.matcher(text);
        if (uuid.matches()) {
            forms.add(quoted(uuid.replaceFirst("$1-$2-$3-$4-$5").toLowerCase(Locale.ROOT)));
        }
        if (BYTES.matcher(text).matches()) {
            forms.add(quoted(text.toLowerCase(Locale.ROOT)));
        }
        if (DATE.matcher(text).matches()) {
            forms.add(quoted(text));
        }
        time(text).map(Spellings::quoted).ifPresent(forms::add);
        return forms;
    }

    /**
     * Returns the forms from which the replicator computes the hash where equal values can be written differently: citext in lower
     * case, char without its padding, an interval as its length, and numbers without the zeros of their scale.
     */
    static Set<String> compared(String typed) {
        Set<String> forms = comparedAsIs(typed);
        forms.addAll(comparedAsIs(Pasted.stripped(typed)));
        return forms;
    }

    private static Set<String> comparedAsIs(String text) {
        Set<String> forms = new LinkedHashSet<>();
        StringBuilder lower = new StringBuilder();
        text.codePoints().forEach(c -> lower.appendCodePoint(Character.toLowerCase(Character.toUpperCase(c))));
        forms.add(quoted(lower.toString()));
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        forms.add(quoted(text.substring(0, end)));
        number(text).ifPresent(number -> forms.addAll(List.of(number, quoted(number))));
        EqualKeys.interval(text).map(Spellings::quoted).ifPresent(forms::add);
        if (text.startsWith("[") || text.startsWith("{") || text.startsWith("(")) {
            String plain = EqualKeys.withoutScales(text);
            // The elements of an array of numeric are strings.
            String elements = EqualKeys.withoutScales(text.replace('"', '\'')).replace('\'', '"');
            forms.addAll(List.of(plain, quoted(plain), elements));
        }
        return forms;
    }

    static Set<String> all(String text) {
        Set<String> forms = shown(text);
        forms.addAll(compared(text));
        return forms;
    }

    private static Optional<String> number(String text) {
        return NUMBER.matcher(text).matches()
                ? Optional.of(new BigDecimal(text).stripTrailingZeros().toPlainString())
                : Optional.empty();
    }

    /** Events show a timestamp as {@code to_json} does, and one with a zone in UTC. */
    private static Optional<String> time(String text) {
        Matcher parts = TIME.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        try {
            LocalDateTime time = LocalDateTime.parse(parts.group(1) + "T" + parts.group(2));
            String zone = parts.group(3);
            return Optional.of(
                    zone == null
                            ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time)
                            : DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(time.minusSeconds(
                                            ZoneOffset.of(zone).getTotalSeconds()))
                                    + "+00:00");
        } catch (DateTimeException notATime) {
            return Optional.empty();
        }
    }

    /** Returns a JSON string with exactly the escapes of the replicator, because the hash covers its bytes. */
    static String quoted(String text) {
        StringBuilder json = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = "\"\\\b\f\n\r\t".indexOf(c);
            if (escape >= 0) {
                json.append('\\').append("\"\\bfnrt".charAt(escape));
            } else if (c < ' ') {
                json.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                json.append(c);
            }
        }
        return json.append('"').toString();
    }
}

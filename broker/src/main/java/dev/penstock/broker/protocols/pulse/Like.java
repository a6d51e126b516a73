package dev.penstock.broker.protocols.pulse;

import dev.penstock.broker.http.HttpFailure;
import java.util.stream.IntStream;

/** A pattern of SQL's LIKE. Prisma puts the text of a filter into one unescaped, so its % and _ are wildcards. Immutable. */
final class Like {

    private static final int ANY_TEXT = -1;
    private static final int ANY_CHARACTER = -2;

    /** Code points and wildcards. */
    private final int[] pattern;

    private Like(String text) {
        IntStream.Builder parts = IntStream.builder();
        boolean escaped = false;
        for (int point : text.codePoints().toArray()) {
            if (escaped || point != '\\') {
                parts.add(escaped ? point : point == '%' ? ANY_TEXT : point == '_' ? ANY_CHARACTER : point);
            }
            escaped = !escaped && point == '\\';
        }
        if (escaped) {
            throw HttpFailure.invalid("expected a backslash at the end of '" + HttpFailure.shown(text)
                    + "' to be doubled, because it escapes the next character");
        }
        this.pattern = parts.build().toArray();
    }

    static Like containing(String text) {
        return new Like("%" + text + "%");
    }

    static Like startingWith(String text) {
        return new Like(text + "%");
    }

    static Like endingWith(String text) {
        return new Like("%" + text);
    }

    /** After a mismatch only the last {@code %} needs to take one more character. */
    Truth test(String text, StoredRow budget) {
        int at = 0;
        int part = 0;
        int retryPart = -1;
        int retryAt = 0;
        while (at < text.length()) {
            int point = text.codePointAt(at);
            if (part < pattern.length && pattern[part] == ANY_TEXT) {
                retryPart = ++part;
                retryAt = at;
            } else if (part < pattern.length && (pattern[part] == point || pattern[part] == ANY_CHARACTER)) {
                part++;
                at += Character.charCount(point);
            } else if (retryPart < 0) {
                return Truth.FALSE;
            } else if (budget.spend(at - retryAt)) {
                retryAt += Character.charCount(text.codePointAt(retryAt));
                at = retryAt;
                part = retryPart;
            } else {
                return Truth.UNDECIDED;
            }
        }
        while (part < pattern.length && pattern[part] == ANY_TEXT) {
            part++;
        }
        return Truth.of(part == pattern.length);
    }
}

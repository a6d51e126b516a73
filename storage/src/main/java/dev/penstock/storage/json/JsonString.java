package dev.penstock.storage.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A well-formed JSON string in a buffer, valid as long as that is unchanged.
 *
 * @param escaped the bytes between its quotation marks
 * @param unescaped its text in UTF-8; the same bytes if it has nothing but plain ASCII
 */
public record JsonString(Range escaped, Range unescaped) {

    private static final Range NOTHING = new Range(new byte[0], 0, 0);

    public static final JsonString EMPTY = new JsonString(NOTHING, NOTHING);

    public record Range(byte[] bytes, int from, int to) {

        public int length() {
            return to - from;
        }
    }

    /** Compares without a copy. */
    public boolean is(String ascii) {
        if (unescaped.length() != ascii.length()) {
            return false;
        }
        for (int i = 0; i < ascii.length(); i++) {
            if (unescaped.bytes[unescaped.from + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public byte[] utf8() {
        return Arrays.copyOfRange(unescaped.bytes, unescaped.from, unescaped.to);
    }

    public String text() {
        return new String(unescaped.bytes, unescaped.from, unescaped.length(), StandardCharsets.UTF_8);
    }
}

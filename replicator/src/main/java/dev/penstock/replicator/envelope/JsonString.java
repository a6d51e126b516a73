package dev.penstock.replicator.envelope;

import dev.penstock.replicator.render.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * A well-formed JSON string in a buffer, between its quotation marks. It is copied only when it is asked for, and valid as long as
 * the buffer is unchanged.
 *
 * @param utf8Bytes size of its text; every escape is longer than its character
 */
public record JsonString(byte[] buffer, int from, int to, int utf8Bytes) {

    /** Length of an escape with four digits. */
    private static final int UNICODE_ESCAPE = 6;

    private boolean isEscaped() {
        return utf8Bytes != to - from;
    }

    /** Compares without a copy. */
    boolean is(String ascii) {
        if (isEscaped()) {
            return text().equals(ascii);
        }
        if (to - from != ascii.length()) {
            return false;
        }
        for (int i = 0; i < ascii.length(); i++) {
            if (buffer[from + i] != ascii.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    public byte[] utf8() {
        if (!isEscaped()) {
            return Arrays.copyOfRange(buffer, from, to);
        }
        byte[] text = new byte[utf8Bytes];
        int at = from;
        int length = 0;
        // The rest has no escape if it is as long as what the text lacks.
        while (to - at > utf8Bytes - length) {
            int escape = Utf8.endOfPlainAscii(buffer, at, to);
            while (buffer[escape] != '\\') {
                escape = Utf8.endOfPlainAscii(buffer, escape + 1, to);
            }
            System.arraycopy(buffer, at, text, length, escape - at);
            length += escape - at;
            if (buffer[escape + 1] == 'u') {
                int codePoint = codePointAt(escape);
                byte[] character = Character.toString(codePoint).getBytes(StandardCharsets.UTF_8);
                System.arraycopy(character, 0, text, length, character.length);
                length += character.length;
                at = escape + UNICODE_ESCAPE * Character.charCount(codePoint);
            } else {
                text[length++] = (byte) unescaped((char) buffer[escape + 1]);
                at = escape + 2;
            }
        }
        System.arraycopy(buffer, at, text, length, to - at);
        return text;
    }

    private int codePointAt(int escape) {
        char first = (char) hex(buffer, escape + 2);
        return Character.isHighSurrogate(first)
                ? Character.toCodePoint(first, (char) hex(buffer, escape + UNICODE_ESCAPE + 2))
                : first;
    }

    public String text() {
        return isEscaped()
                ? new String(utf8(), StandardCharsets.UTF_8)
                : new String(buffer, from, to - from, StandardCharsets.UTF_8);
    }

    /** The character that a letter after a backslash stands for; 0 if there is none. */
    static char unescaped(char escape) {
        return switch (escape) {
            case '"', '\\', '/' -> escape;
            case 'b' -> '\b';
            case 'f' -> '\f';
            case 'n' -> '\n';
            case 'r' -> '\r';
            case 't' -> '\t';
            default -> 0;
        };
    }

    /** The value of four hexadecimal digits; negative if one of them is none. */
    static int hex(byte[] buffer, int at) {
        int value = 0;
        for (int i = at; i < at + 4; i++) {
            int digit = Character.digit(buffer[i], 16);
            if (digit < 0) {
                return -1;
            }
            value = value << 4 | digit;
        }
        return value;
    }
}

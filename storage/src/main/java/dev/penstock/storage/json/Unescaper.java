package dev.penstock.storage.json;

import java.nio.charset.StandardCharsets;

/**
 * Checks and unescapes strings of one JSON text, in one pass and in their order. Their texts share a buffer, which has room for
 * all of them: every escape is longer than its character. One thread.
 */
final class Unescaper {

    /** The character that a letter after a backslash stands for; 0 if there is none. */
    private static final byte[] CHARACTERS = new byte[256];

    static {
        String letters = "\"\\/bfnrt";
        for (int i = 0; i < letters.length(); i++) {
            CHARACTERS[letters.charAt(i)] = (byte) "\"\\/\b\f\n\r\t".charAt(i);
        }
    }

    private final byte[] json;
    private final int end;
    private final byte[] texts;
    private int at;
    private int written;

    /** @param start of the first string */
    Unescaper(byte[] json, int start, int end) {
        this.json = json;
        this.end = end;
        this.texts = new byte[end - start];
    }

    /** @param from behind the opening quotation mark */
    JsonString read(int from) {
        int textFrom = written;
        at = from;
        while (true) {
            readByEights();
            int next = next();
            if (next == '"') {
                return new JsonString(
                        new JsonString.Range(json, from, at - 1), new JsonString.Range(texts, textFrom, written));
            } else if (next == '\\') {
                readEscape();
            } else if (next >= 0x20) {
                texts[written++] = (byte) next;
            } else {
                throw new MalformedJsonException();
            }
        }
    }

    /** Stops near the end, and at all that is neither plain nor an escape of two characters. */
    private void readByEights() {
        int from = at;
        int to = written;
        while (from < end - Long.BYTES) {
            long eight = EightBytes.get(json, from);
            EightBytes.put(texts, to, eight);
            long marks = EightBytes.escaped(eight);
            if (marks == 0) {
                from += Long.BYTES;
                to += Long.BYTES;
                continue;
            }
            from += EightBytes.before(marks);
            to += EightBytes.before(marks);
            byte character = CHARACTERS[json[from + 1] & 0xff];
            if (json[from] != '\\' || character == 0) {
                break;
            }
            texts[to++] = character;
            from += 2;
        }
        at = from;
        written = to;
    }

    private void readEscape() {
        int letter = next();
        if (letter == 'u') {
            byte[] character = Character.toString(codePoint()).getBytes(StandardCharsets.UTF_8);
            System.arraycopy(character, 0, texts, written, character.length);
            written += character.length;
        } else if (CHARACTERS[letter] != 0) {
            texts[written++] = CHARACTERS[letter];
        } else {
            throw new MalformedJsonException();
        }
    }

    private int codePoint() {
        char first = fourDigits();
        if (!Character.isSurrogate(first)) {
            return first;
        }
        char second = next() == '\\' && next() == 'u' ? fourDigits() : 0;
        if (!Character.isSurrogatePair(first, second)) {
            throw new MalformedJsonException(true);
        }
        return Character.toCodePoint(first, second);
    }

    private char fourDigits() {
        int value = 0;
        for (int i = 0; i < 4; i++) {
            int digit = Character.digit(next(), 16);
            if (digit < 0) {
                throw new MalformedJsonException();
            }
            value = value << 4 | digit;
        }
        return (char) value;
    }

    /** 0 at the end. */
    private int next() {
        return at < end ? json[at++] & 0xff : 0;
    }
}

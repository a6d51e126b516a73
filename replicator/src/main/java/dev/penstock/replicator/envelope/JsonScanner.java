package dev.penstock.replicator.envelope;

import dev.penstock.replicator.render.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads JSON (RFC 8259) from UTF-8, strictly: no object has a member twice, no string an unpaired surrogate. One thread; one use. */
final class JsonScanner {

    static final String NO_OBJECT = "expected a JSON object";

    private static final int MAX_DEPTH = 32;

    private final byte[] bytes;
    private final int end;
    private int at;

    JsonScanner(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.at = start;
        this.end = end;
    }

    /** The next byte that is no white space; negative at the end. */
    int peek() {
        while (at < end && (bytes[at] == ' ' || bytes[at] == '\n' || bytes[at] == '\r' || bytes[at] == '\t')) {
            at++;
        }
        return at < end ? bytes[at] & 0xff : -1;
    }

    /** Begins an object or an array; false if it is empty, and so over. */
    boolean begin(char opening, char closing) throws MalformedEnvelopeException {
        expect(opening);
        if (peek() != closing) {
            return true;
        }
        at++;
        return false;
    }

    /** Goes on after a value of an object or an array; false if it was the last. */
    boolean next(char closing) throws MalformedEnvelopeException {
        int next = peek();
        if (next != ',' && next != closing) {
            throw malformed();
        }
        at++;
        return next == ',';
    }

    /** The name of a member, up to its value. */
    JsonString name() throws MalformedEnvelopeException {
        JsonString name = string();
        expect(':');
        return name;
    }

    JsonString string() throws MalformedEnvelopeException {
        expect('"');
        int from = at;
        int savedBytes = 0;
        while (true) {
            at = endOfPlainText(at);
            if (at >= end || (bytes[at] >= 0 && bytes[at] < 0x20)) {
                throw malformed();
            }
            if (bytes[at++] == '"') {
                return new JsonString(bytes, from, at - 1, at - 1 - from - savedBytes);
            }
            savedBytes += skipEscape();
        }
    }

    /** The next quotation mark, backslash or control character. */
    private int endOfPlainText(int from) {
        int i = Utf8.endOfPlainAscii(bytes, from, end);
        while (i < end && bytes[i] < 0) {
            i = Utf8.endOfPlainAscii(bytes, i + 1, end);
        }
        return i;
    }

    /** Returns by how many bytes the escape is longer than its character in UTF-8. */
    private int skipEscape() throws MalformedEnvelopeException {
        char escape = at < end ? (char) bytes[at++] : 0;
        if (escape != 'u') {
            if (JsonString.unescaped(escape) == 0) {
                throw malformed();
            }
            return 1;
        }
        char first = unicode();
        if (!Character.isSurrogate(first)) {
            return 6 - (first < 0x80 ? 1 : first < 0x800 ? 2 : 3);
        }
        boolean second = at + 1 < end && bytes[at] == '\\' && bytes[at + 1] == 'u';
        at += 2;
        if (!second || !Character.isSurrogatePair(first, unicode())) {
            throw new MalformedEnvelopeException("expected text without unpaired surrogates");
        }
        return 12 - 4;
    }

    private char unicode() throws MalformedEnvelopeException {
        int value = at + 4 <= end ? JsonString.hex(bytes, at) : -1;
        if (value < 0) {
            throw malformed();
        }
        at += 4;
        return (char) value;
    }

    /** The number at this place as it is written; "" if there is none. */
    String number() {
        int from = at;
        while (at < end && "+-.0123456789eE".indexOf(bytes[at]) >= 0) {
            at++;
        }
        return new String(bytes, from, at - from, StandardCharsets.US_ASCII);
    }

    /** @param depth of the object or array that the value is in */
    void skipValue(int depth) throws MalformedEnvelopeException {
        if (depth > MAX_DEPTH) {
            throw malformed();
        }
        switch (peek()) {
            case '{' -> {
                MemberNames names = new MemberNames(List.of());
                for (boolean more = begin('{', '}'); more; more = next('}')) {
                    names.next(name());
                    skipValue(depth + 1);
                }
            }
            case '[' -> {
                for (boolean more = begin('[', ']'); more; more = next(']')) {
                    skipValue(depth + 1);
                }
            }
            case '"' -> string();
            case 't' -> skipWord("true");
            case 'f' -> skipWord("false");
            case 'n' -> skipWord("null");
            default -> {
                if (!number().matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?")) {
                    throw malformed();
                }
            }
        }
    }

    /** Skips null, if that is the value; SQL that builds JSON writes it for what is absent. */
    boolean skipNull() throws MalformedEnvelopeException {
        if (peek() != 'n') {
            return false;
        }
        skipWord("null");
        return true;
    }

    private void skipWord(String word) throws MalformedEnvelopeException {
        for (int i = 0; i < word.length(); i++) {
            if (at >= end || bytes[at++] != word.charAt(i)) {
                throw malformed();
            }
        }
    }

    private void expect(char mark) throws MalformedEnvelopeException {
        if (peek() != mark) {
            throw malformed();
        }
        at++;
    }

    void expectEnd() throws MalformedEnvelopeException {
        if (peek() >= 0) {
            throw malformed();
        }
    }

    private static MalformedEnvelopeException malformed() {
        return new MalformedEnvelopeException(NO_OBJECT);
    }
}

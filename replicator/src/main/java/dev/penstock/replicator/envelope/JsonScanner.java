package dev.penstock.replicator.envelope;

import dev.penstock.replicator.render.Utf8;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads JSON (RFC 8259) from UTF-8, strictly: no object has a member twice, no string an unpaired surrogate. One thread; one use. */
final class JsonScanner {

    private static final int MAX_DEPTH = 32;

    private final byte[] bytes;
    private final int end;
    private int at;
    private @Nullable Unescaper unescaper;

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
            throw MalformedEnvelopeException.notJson();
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
        at = Utf8.endOfPlainAscii(bytes, from, end);
        if (at < end && bytes[at] == '"') {
            JsonString.Range plain = new JsonString.Range(bytes, from, at++);
            return new JsonString(plain, plain);
        }
        if (unescaper == null) {
            unescaper = new Unescaper(bytes, from, end);
        }
        JsonString string = unescaper.read(from);
        at = string.escaped().to() + 1;
        return string;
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
            throw MalformedEnvelopeException.notJson();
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
                    throw MalformedEnvelopeException.notJson();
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
                throw MalformedEnvelopeException.notJson();
            }
        }
    }

    private void expect(char mark) throws MalformedEnvelopeException {
        if (peek() != mark) {
            throw MalformedEnvelopeException.notJson();
        }
        at++;
    }

    void expectEnd() throws MalformedEnvelopeException {
        if (peek() >= 0) {
            throw MalformedEnvelopeException.notJson();
        }
    }
}

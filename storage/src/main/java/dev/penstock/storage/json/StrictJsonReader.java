package dev.penstock.storage.json;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Reads JSON (RFC 8259) that comes from outside, and throws {@link MalformedJsonException} at the first fault. A string that is read
 * must have no unpaired surrogate, and the caller checks that it is {@link Utf8#isValid UTF-8}. It is for one thread and one use.
 */
public final class StrictJsonReader {

    private final byte[] bytes;
    private final int end;
    private int at;
    private @Nullable Unescaper unescaper;

    public StrictJsonReader(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.at = start;
        this.end = end;
    }

    /** The next byte that is no white space; negative at the end. */
    public int peek() {
        while (at < end && JsonScan.isSpace(bytes[at])) {
            at++;
        }
        return at < end ? bytes[at] & 0xff : -1;
    }

    /** Begins an object or an array; false if it is empty, and so over. */
    public boolean begin(char opening, char closing) {
        expect(opening);
        if (peek() != closing) {
            return true;
        }
        at++;
        return false;
    }

    /** Goes on after a value of an object or an array; false if it was the last. */
    public boolean next(char closing) {
        int next = peek();
        require(next == ',' || next == closing);
        at++;
        return next == ',';
    }

    /** The name of a member, up to its value. */
    public JsonString name() {
        JsonString name = string();
        expect(':');
        return name;
    }

    public JsonString string() {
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
    public String number() {
        int from = at;
        while (at < end && "+-.0123456789eE".indexOf(bytes[at]) >= 0) {
            at++;
        }
        return new String(bytes, from, at - from, StandardCharsets.US_ASCII);
    }

    /** Skips a value that is neither an object nor an array. */
    public void skipScalar() {
        switch (peek()) {
            case '"' -> skipString();
            case 't' -> skipWord("true");
            case 'f' -> skipWord("false");
            case 'n' -> skipWord("null");
            default -> {
                at = JsonSyntax.numberEnd(bytes, at, end);
                require(at >= 0);
            }
        }
    }

    void skipName() {
        skipString();
        expect(':');
    }

    private void skipString() {
        expect('"');
        while (true) {
            at = Utf8.endOfPlainAscii(bytes, at, end);
            require(at < end);
            if (bytes[at] == '"') {
                at++;
                return;
            }
            int width = bytes[at] == '\\' ? widthOfEscape() : Utf8.width(bytes, at, end);
            require(width > 0);
            at += width;
        }
    }

    private int widthOfEscape() {
        require(at + 1 < end);
        if (bytes[at + 1] != 'u') {
            require("\"\\/bfnrt".indexOf(bytes[at + 1]) >= 0);
            return 2;
        }
        for (int digit = at + 2; digit < at + 6; digit++) {
            require(digit < end && HexFormat.isHexDigit(bytes[digit]));
        }
        return 6;
    }

    /** Skips null, if that is the value; SQL that builds JSON writes it for what is absent. */
    public boolean skipNull() {
        if (peek() != 'n') {
            return false;
        }
        skipWord("null");
        return true;
    }

    private void skipWord(String word) {
        for (int i = 0; i < word.length(); i++) {
            require(at < end && bytes[at++] == word.charAt(i));
        }
    }

    private void expect(char mark) {
        require(peek() == mark);
        at++;
    }

    public void expectEnd() {
        require(peek() < 0);
    }

    private static void require(boolean isWellFormed) {
        if (!isWellFormed) {
            throw new MalformedJsonException();
        }
    }
}

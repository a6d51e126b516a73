package dev.penstock.storage.json;

import java.util.BitSet;

/** Checks bytes against the grammar of JSON (RFC 8259), without building anything and without recursion. It is stateless. */
public final class JsonSyntax {

    /** Postgres' own parser fails at about this depth, if max_stack_depth is 2 MB. */
    private static final int MAX_DEPTH = 8192;

    private JsonSyntax() {}

    /** Returns whether the bytes are one JSON value in UTF-8. Like Postgres' type json, it allows a name to repeat. */
    public static boolean isValue(byte[] text, int from, int to) {
        try {
            StrictJsonReader json = new StrictJsonReader(text, from, to);
            skipValue(json);
            json.expectEnd();
            return true;
        } catch (MalformedJsonException e) {
            return false;
        }
    }

    /** Skips the next value of the reader. */
    public static void skipValue(StrictJsonReader json) {
        BitSet isObject = new BitSet();
        int depth = 0;
        do {
            if (depth > 0 && isObject.get(depth - 1)) {
                json.skipName();
            }
            int first = json.peek();
            if (first != '{' && first != '[') {
                json.skipScalar();
            } else if (depth == MAX_DEPTH) {
                throw new MalformedJsonException();
            } else if (json.begin((char) first, first == '{' ? '}' : ']')) {
                isObject.set(depth++, first == '{');
                continue;
            }
            while (depth > 0 && !json.next(isObject.get(depth - 1) ? '}' : ']')) {
                depth--;
            }
        } while (depth > 0);
    }

    /** Returns the end of the digits that begin at {@code from}, or {@code from} if there are none. */
    public static int digitsEnd(byte[] text, int from, int to) {
        int at = from;
        while (at < to && text[at] >= '0' && text[at] <= '9') {
            at++;
        }
        return at;
    }

    /** Returns the end of the JSON number that begins at {@code from}, or -1 if none does. */
    public static int numberEnd(byte[] text, int from, int to) {
        int at = from < to && text[from] == '-' ? from + 1 : from;
        int digits = digitsEnd(text, at, to);
        if (digits == at || (text[at] == '0' && digits > at + 1)) {
            return -1;
        }
        at = digits;
        if (at < to && text[at] == '.') {
            digits = digitsEnd(text, at + 1, to);
            if (digits == at + 1) {
                return -1;
            }
            at = digits;
        }
        if (at < to && (text[at] == 'e' || text[at] == 'E')) {
            int exponent = at + 1 < to && (text[at + 1] == '+' || text[at + 1] == '-') ? at + 2 : at + 1;
            digits = digitsEnd(text, exponent, to);
            return digits == exponent ? -1 : digits;
        }
        return at;
    }
}

package dev.penstock.storage.json;

/**
 * Finds the ends of values in the JSON that the replicator has written, without parsing them. A parser would take several
 * times as long, and copies the names and numbers that it skips. All methods throw {@link MalformedJsonException} rather than
 * read beyond {@code to}. Stateless.
 */
public final class JsonScan {

    private JsonScan() {}

    /** Returns the index of the first quote or backslash. */
    public static int quoteOrBackslash(byte[] json, int from, int to) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long found = EightBytes.quotesAndBackslashes(EightBytes.get(json, at));
            if (found != 0) {
                return at + EightBytes.before(found);
            }
        }
        for (; at < to; at++) {
            if (json[at] == '"' || json[at] == '\\') {
                return at;
            }
        }
        throw new MalformedJsonException();
    }

    /** Returns the index after the closing quote of the string in which {@code from} lies. */
    public static int endOfString(byte[] json, int from, int to) {
        int at = quoteOrBackslash(json, from, to);
        while (json[at] != '"') {
            at = quoteOrBackslash(json, at + 2, to);
        }
        return at + 1;
    }

    /** Returns the index of the comma or the closing brace or bracket after a value. */
    public static int endOfValue(byte[] json, int from, int to) {
        int depth = 0;
        int at = from;
        while (at < to) {
            byte b = json[at];
            if (depth == 0 && (b == ',' || b == '}' || b == ']')) {
                return at;
            }
            if (b == '{' || b == '[') {
                depth++;
            } else if (b == '}' || b == ']') {
                depth--;
            }
            at = b == '"' ? endOfString(json, at + 1, to) : at + 1;
        }
        throw new MalformedJsonException();
    }

    public static void expect(char expected, byte[] json, int at, int to) {
        if (at >= to || json[at] != expected) {
            throw new MalformedJsonException();
        }
    }

    /** Returns the index after the string that begins here, or else the next index. */
    public static int after(byte[] json, int at, int to) {
        return json[at] == '"' ? endOfString(json, at + 1, to) : at + 1;
    }

    static boolean isSpace(byte b) {
        return b == ' ' || b == '\n' || b == '\r' || b == '\t';
    }
}

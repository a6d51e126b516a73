package dev.penstock.broker.expressions;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Finds the ends of values in the JSON that the replicator has written, without parsing them. A parser would take several
 * times as long, and copies the names and numbers that it skips. All methods throw {@link ExpressionFailed} rather than
 * read beyond {@code to}. Stateless.
 */
public final class JsonScan {

    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long ONES = 0x0101010101010101L;
    private static final long HIGH_BITS = 0x8080808080808080L;

    private JsonScan() {}

    /** Returns the index of the first quote or backslash. */
    public static int quoteOrBackslash(byte[] json, int from, int to) {
        int at = from;
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            long eight = (long) LONGS.get(json, at);
            long found = zeroBytes(eight ^ (ONES * '"')) | zeroBytes(eight ^ (ONES * '\\'));
            if (found != 0) {
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        for (; at < to; at++) {
            if (json[at] == '"' || json[at] == '\\') {
                return at;
            }
        }
        throw unreadable();
    }

    /** Sets the high bit of the lowest byte that is 0, and of no byte below it (Hacker's Delight, section 6-1). */
    private static long zeroBytes(long eight) {
        return (eight - ONES) & ~eight & HIGH_BITS;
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
        throw unreadable();
    }

    public static void expect(char expected, byte[] json, int at, int to) {
        if (at >= to || json[at] != expected) {
            throw unreadable();
        }
    }

    public static ExpressionFailed unreadable() {
        return new ExpressionFailed(Evaluation.UNREADABLE);
    }
}

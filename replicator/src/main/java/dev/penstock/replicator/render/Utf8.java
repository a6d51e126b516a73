package dev.penstock.replicator.render;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Well-formed UTF-8, by table 3-7 of the Unicode standard. */
public final class Utf8 {

    private static final VarHandle EIGHT_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private static final long NOT_ASCII = 0x8080808080808080L;
    private static final long EACH_BYTE = 0x0101010101010101L;

    private Utf8() {}

    /** Bytes of the non-ASCII character that begins at {@code at}, or 0 if there is no well-formed one. */
    static int width(byte[] bytes, int at, int to) {
        int first = bytes[at] & 0xff;
        if (first >= 0xc2 && first <= 0xdf) {
            return follows(bytes, at + 1, to, 0x80, 0xbf) ? 2 : 0;
        }
        if (first >= 0xe0 && first <= 0xef) {
            int low = first == 0xe0 ? 0xa0 : 0x80;
            int high = first == 0xed ? 0x9f : 0xbf;
            return follows(bytes, at + 1, to, low, high) && follows(bytes, at + 2, to, 0x80, 0xbf) ? 3 : 0;
        }
        if (first >= 0xf0 && first <= 0xf4) {
            int low = first == 0xf0 ? 0x90 : 0x80;
            int high = first == 0xf4 ? 0x8f : 0xbf;
            return follows(bytes, at + 1, to, low, high)
                            && follows(bytes, at + 2, to, 0x80, 0xbf)
                            && follows(bytes, at + 3, to, 0x80, 0xbf)
                    ? 4
                    : 0;
        }
        return 0;
    }

    /** Place of the first byte that is not ASCII, or that JSON escapes; {@code to} if there is none. */
    public static int endOfPlainAscii(byte[] bytes, int from, int to) {
        int at = from;
        for (; to - at >= Long.BYTES; at += Long.BYTES) {
            // A subtraction sets the high bit of each byte that is smaller; exclusive or makes a zero of an equal one.
            long eight = (long) EIGHT_BYTES.get(bytes, at);
            long controls = eight - EACH_BYTE * 0x20;
            long quotes = (eight ^ (EACH_BYTE * '"')) - EACH_BYTE;
            long backslashes = (eight ^ (EACH_BYTE * '\\')) - EACH_BYTE;
            long found = (eight | controls | quotes | backslashes) & NOT_ASCII;
            if (found != 0) {
                // A borrow marks further bytes, but only behind a true find.
                return at + Long.numberOfTrailingZeros(found) / Byte.SIZE;
            }
        }
        while (at < to && bytes[at] >= 0x20 && bytes[at] != '"' && bytes[at] != '\\') {
            at++;
        }
        return at;
    }

    public static boolean isValid(byte[] bytes, int from, int to) {
        int at = from;
        while (at < to) {
            if (to - at >= Long.BYTES && ((long) EIGHT_BYTES.get(bytes, at) & NOT_ASCII) == 0) {
                at += Long.BYTES;
                continue;
            }
            int width = bytes[at] >= 0 ? 1 : width(bytes, at, to);
            if (width == 0) {
                return false;
            }
            at += width;
        }
        return true;
    }

    private static boolean follows(byte[] bytes, int at, int to, int low, int high) {
        return at < to && (bytes[at] & 0xff) >= low && (bytes[at] & 0xff) <= high;
    }
}

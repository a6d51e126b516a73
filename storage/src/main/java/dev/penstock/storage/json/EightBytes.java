package dev.penstock.storage.json;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/**
 * Eight bytes of text in a number, the first one lowest. JSON within a string has an escape every few bytes: to copy eight
 * and go on behind the first escape takes half as long as to search and then copy.
 */
final class EightBytes {

    /** The bit that bytes of ASCII lack. */
    static final long HIGH_BITS = 0x8080808080808080L;

    private static final long EACH_BYTE = 0x0101010101010101L;
    private static final VarHandle LONGS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    private EightBytes() {}

    static long get(byte[] bytes, int at) {
        return (long) LONGS.get(bytes, at);
    }

    static void put(byte[] bytes, int at, long eight) {
        LONGS.set(bytes, at, eight);
    }

    /** Marks the first byte that JSON escapes by its high bit; 0 if there is none. Later bytes may be marked wrongly. */
    static long escaped(long eight) {
        // A subtraction sets the high bit of each byte that is smaller; exclusive or makes a zero of an equal one.
        long controls = eight - EACH_BYTE * 0x20;
        long quotes = (eight ^ (EACH_BYTE * '"')) - EACH_BYTE;
        long backslashes = (eight ^ (EACH_BYTE * '\\')) - EACH_BYTE;
        return (controls | quotes | backslashes) & ~eight & HIGH_BITS;
    }

    /** Number of bytes before the first marked one. */
    static int before(long marks) {
        return Long.numberOfTrailingZeros(marks) >>> 3;
    }

    /** Marks the first quote or backslash in the same way as {@link #escaped}. */
    static long quotesAndBackslashes(long eight) {
        long quotes = (eight ^ (EACH_BYTE * '"')) - EACH_BYTE;
        long backslashes = (eight ^ (EACH_BYTE * '\\')) - EACH_BYTE;
        return (quotes | backslashes) & ~eight & HIGH_BITS;
    }
}

package dev.penstock.storage.kv;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;

/** Order of keys. */
final class Keys {
    private static final VarHandle EIGHT_BYTES =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private Keys() {}

    /** As {@link Arrays#compareUnsigned(byte[], byte[])}, which is made for longer arrays. */
    static int compare(byte[] one, byte[] other) {
        int length = Math.min(one.length, other.length);
        if (length < Long.BYTES) {
            return Arrays.compareUnsigned(one, other);
        }
        for (int next = 0; next < length; next += Long.BYTES) {
            int at = Math.min(next, length - Long.BYTES);
            long mine = (long) EIGHT_BYTES.get(one, at);
            long theirs = (long) EIGHT_BYTES.get(other, at);
            if (mine != theirs) {
                return Long.compareUnsigned(mine, theirs);
            }
        }
        return one.length - other.length;
    }
}

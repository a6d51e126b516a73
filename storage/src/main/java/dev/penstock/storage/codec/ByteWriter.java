package dev.penstock.storage.codec;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.UUID;

/** Growing byte buffer. Fixed-width integers are big-endian, so that keys sort by value. Not thread-safe. */
public final class ByteWriter {

    /** Beyond this size, a buffer that doubles or that is kept for reuse would waste a large part of the heap. */
    private static final int LARGE_BYTES = 2 << 20;

    private byte[] bytes;
    private int size;

    public ByteWriter(int expectedBytes) {
        bytes = new byte[Math.max(16, expectedBytes)];
    }

    public int size() {
        return size;
    }

    public byte[] toBytes() {
        return size == bytes.length ? bytes : Arrays.copyOf(bytes, size);
    }

    /** A copy of the bytes; the writer is empty again. */
    public byte[] take() {
        byte[] taken = Arrays.copyOf(bytes, size);
        size = 0;
        if (bytes.length > LARGE_BYTES) {
            bytes = new byte[16];
        }
        return taken;
    }

    public ByteWriter u8(int value) {
        ensure(1);
        bytes[size++] = (byte) value;
        return this;
    }

    public ByteWriter u16(int value) {
        ensure(2);
        bytes[size] = (byte) (value >>> 8);
        bytes[size + 1] = (byte) value;
        size += 2;
        return this;
    }

    public ByteWriter i32(int value) {
        ensure(4);
        putInt(size, value);
        size += 4;
        return this;
    }

    public ByteWriter i64(long value) {
        ensure(8);
        putInt(size, (int) (value >>> 32));
        putInt(size + 4, (int) value);
        size += 8;
        return this;
    }

    /** Unsigned integer, 7 bits per byte, lowest first; the high bit marks that more follow. */
    public ByteWriter varint(long value) {
        ensure(10);
        long rest = value;
        while ((rest & ~0x7fL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
        return this;
    }

    /** Signed integer: small values of either sign are short. */
    public ByteWriter zigzag(long value) {
        return varint((value << 1) ^ (value >> 63));
    }

    /** Byte 0 or 1. */
    public ByteWriter flag(boolean value) {
        return u8(value ? 1 : 0);
    }

    /** Count, then the differences: short for rising numbers, correct for any. */
    public ByteWriter rising(long[] offsets, long from) {
        varint(offsets.length);
        long before = from;
        for (long offset : offsets) {
            zigzag(offset - before);
            before = offset;
        }
        return this;
    }

    public ByteWriter raw(byte[] source) {
        return raw(source, 0, source.length);
    }

    public ByteWriter raw(byte[] source, int from, int length) {
        ensure(length);
        System.arraycopy(source, from, bytes, size, length);
        size += length;
        return this;
    }

    /** Length as varint, then the bytes. */
    public ByteWriter sized(byte[] source) {
        varint(source.length);
        return raw(source);
    }

    /** Length in bytes as varint, then the text in UTF-8. */
    public ByteWriter text(String text) {
        return sized(text.getBytes(StandardCharsets.UTF_8));
    }

    public ByteWriter uuid(UUID id) {
        return i64(id.getMostSignificantBits()).i64(id.getLeastSignificantBits());
    }

    /** Overwrites four bytes written before. */
    public ByteWriter setI32(int at, int value) {
        if (at < 0 || at > size - 4) {
            throw new IllegalArgumentException("expected a place below " + (size - 4) + ", but got " + at);
        }
        putInt(at, value);
        return this;
    }

    /** All bytes, with {@link Checksums#around} in the four bytes reserved for it. */
    public byte[] withChecksum(int checksumAt) {
        bytes = toBytes();
        return setI32(checksumAt, Checksums.around(bytes, checksumAt)).bytes;
    }

    private void putInt(int at, int value) {
        bytes[at] = (byte) (value >>> 24);
        bytes[at + 1] = (byte) (value >>> 16);
        bytes[at + 2] = (byte) (value >>> 8);
        bytes[at + 3] = (byte) value;
    }

    /** Makes room for so many more bytes. */
    public void ensure(int more) {
        if (bytes.length - size < more) {
            int needed = size + more;
            bytes = Arrays.copyOf(
                    bytes,
                    needed > LARGE_BYTES
                            ? Math.max(needed + needed / 256, bytes.length + bytes.length / 4)
                            : Math.max(needed, bytes.length * 2));
        }
    }
}

package dev.penstock.broker.http;

import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Collects a body in small arrays, so that a large one is not copied as it grows and needs no contiguous memory. One use. */
public final class Pieces extends OutputStream {

    /** The body would exceed its limit. */
    public static final class TooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooLarge(long maxBytes) {
            super("the message would exceed the limit of " + (maxBytes >> 20) + " MiB", null, false, false);
        }
    }

    private static final int MAX_PIECE_BYTES = 64 << 10;

    private final List<byte[]> pieces = new ArrayList<>();
    private final long maxBytes;
    private long size;

    public Pieces(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    @Override
    public void write(int b) {
        write(new byte[] {(byte) b}, 0, 1);
    }

    /** Each call makes a piece, so the caller should have a buffer. Throws {@link TooLarge}. */
    @Override
    public void write(byte[] bytes, int from, int length) {
        grow(length);
        for (int at = from; at < from + length; at += MAX_PIECE_BYTES) {
            pieces.add(Arrays.copyOfRange(bytes, at, Math.min(from + length, at + MAX_PIECE_BYTES)));
        }
    }

    /** Adds an array that nobody changes any more, without copying it. Throws {@link TooLarge}. */
    public void share(byte[] bytes) {
        grow(bytes.length);
        pieces.add(bytes);
    }

    private void grow(int bytes) {
        size += bytes;
        if (size > maxBytes) {
            throw new TooLarge(maxBytes);
        }
    }

    public List<byte[]> list() {
        return pieces;
    }

    public static long bytes(List<byte[]> pieces) {
        long bytes = 0;
        for (byte[] piece : pieces) {
            bytes += piece.length;
        }
        return bytes;
    }

    public static byte[] joined(List<byte[]> pieces) {
        if (pieces.size() == 1) {
            return pieces.get(0);
        }
        ByteBuffer all = ByteBuffer.allocate(Math.toIntExact(bytes(pieces)));
        pieces.forEach(all::put);
        return all.array();
    }
}

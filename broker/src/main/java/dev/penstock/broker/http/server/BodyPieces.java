package dev.penstock.broker.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.Unpooled;
import java.util.List;

/** The bytes of a body that are not written yet. They are copied once, into the buffers that the socket takes. One thread. */
final class BodyPieces {

    private final List<byte[]> pieces;
    private int piece;
    private int at;
    private long remaining;

    BodyPieces(List<byte[]> pieces) {
        this.pieces = pieces;
        for (byte[] each : pieces) {
            remaining += each.length;
        }
    }

    long remaining() {
        return remaining;
    }

    /** The next bytes, in a buffer that the caller owns. */
    ByteBuf take(ByteBufAllocator allocator, int maxBytes) {
        int length = (int) Math.min(maxBytes, remaining);
        ByteBuf taken = length == 0 ? Unpooled.EMPTY_BUFFER : allocator.ioBuffer(length, length);
        while (taken.isWritable()) {
            byte[] bytes = pieces.get(piece);
            int part = Math.min(taken.writableBytes(), bytes.length - at);
            taken.writeBytes(bytes, at, part);
            at += part;
            if (at == bytes.length) {
                piece++;
                at = 0;
            }
        }
        remaining -= length;
        return taken;
    }
}

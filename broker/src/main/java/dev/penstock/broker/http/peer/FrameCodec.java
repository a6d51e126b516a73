package dev.penstock.broker.http.peer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageCodec;
import io.netty.handler.flush.FlushConsolidationHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Bytes to frames and back, sealed. A frame that does not check closes the connection. One per channel, on its loop. */
final class FrameCodec extends ByteToMessageCodec<Frame> {

    private static final int HEAD_BYTES = 1 + Long.BYTES;
    private static final int MIN_BYTES = HEAD_BYTES + PeerKeys.MAC_BYTES;

    private static final int FRAMES_PER_WRITE = 16;

    private final FrameSeal outbound;
    private final FrameSeal inbound;
    private boolean trusted;
    private boolean broken;

    FrameCodec(FrameSeal outbound, FrameSeal inbound) {
        super(Frame.class);
        this.outbound = outbound;
        this.inbound = inbound;
    }

    /** Frames that are ready together leave by one write. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        super.handlerAdded(context);
        context.pipeline().addBefore(context.name(), null, new FlushConsolidationHandler(FRAMES_PER_WRITE, true));
    }

    @Override
    protected void encode(ChannelHandlerContext context, Frame frame, ByteBuf out) {
        byte[] path = frame.path().getBytes(StandardCharsets.UTF_8);
        int pathBytes = frame.kind() == Frame.Type.CALL ? Short.BYTES + path.length : 0;
        int length = MIN_BYTES + pathBytes + frame.payload().length;
        out.ensureWritable(Integer.BYTES + length);
        out.writeInt(length);
        int start = out.writerIndex();
        out.writeByte(frame.kind().code());
        out.writeLong(frame.id());
        if (pathBytes > 0) {
            out.writeShort(path.length).writeBytes(path);
        }
        out.writeBytes(frame.payload());
        out.writeBytes(outbound.next(out.nioBuffer(start, out.writerIndex() - start)));
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (broken) {
            in.skipBytes(in.readableBytes());
            return;
        }
        try {
            decodeFrame(in, out);
        } catch (IllegalArgumentException notAFrame) {
            // The channel is closed for it; what still comes is not looked at.
            broken = true;
            throw notAFrame;
        }
    }

    private void decodeFrame(ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Integer.BYTES) {
            return;
        }
        int length = in.getInt(in.readerIndex());
        // A peer that is not authenticated may send a HELLO and no more.
        int bound = trusted ? Frame.MAX_BYTES : 1024;
        if (length < MIN_BYTES || length > bound) {
            throw new IllegalArgumentException(
                    "expected a frame of " + MIN_BYTES + " to " + bound + " bytes, but got " + length);
        }
        int missing = Integer.BYTES + length - in.readableBytes();
        if (missing > 0) {
            // Netty would copy a large frame again for each 4 MiB of it.
            in.ensureWritable(missing, false);
            return;
        }
        in.skipBytes(Integer.BYTES);
        int sealed = length - PeerKeys.MAC_BYTES;
        byte[] code = new byte[PeerKeys.MAC_BYTES];
        in.getBytes(in.readerIndex() + sealed, code);
        if (!inbound.matchesNext(in.nioBuffer(in.readerIndex(), sealed), code)) {
            throw new IllegalArgumentException(
                    "a frame is not sealed with this cluster's secret; is the peer of another cluster?");
        }
        trusted = true;
        Frame.Type kind = Frame.Type.ofCode(in.readByte());
        long id = in.readLong();
        ByteBuf rest = in.readSlice(sealed - HEAD_BYTES);
        in.skipBytes(PeerKeys.MAC_BYTES);
        String path = kind == Frame.Type.CALL ? readPath(rest) : "";
        out.add(new Frame(kind, id, path, ByteBufUtil.getBytes(rest)));
    }

    private static String readPath(ByteBuf call) {
        int length = call.readableBytes() < Short.BYTES ? Integer.MAX_VALUE : call.readUnsignedShort();
        if (length > call.readableBytes()) {
            throw new IllegalArgumentException("expected a path and a body in a call");
        }
        return call.readCharSequence(length, StandardCharsets.UTF_8).toString();
    }
}

package dev.penstock.broker.http.peer;

import dev.penstock.base.net.Ignored;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundBuffer;
import java.util.concurrent.TimeUnit;

/**
 * Notices that a peer has gone without closing its channel. Each byte that arrives or leaves is a sign of life: a frame may
 * take long, and the pings behind it wait. One per channel, on its event loop.
 */
final class SilenceWatch extends ChannelInboundHandlerAdapter {

    /** Time between two looks. No caller has a longer time between two pings. */
    static final long INTERVAL_MILLIS = 5_000;

    private final int intervals;
    private final Runnable whenSilent;
    private int silentLooks;
    private int sendingHash;
    private long sentOfIt;

    /**
     * @param intervals after which a peer counts as gone. They are counted, not measured: a loop that was busy finds what arrived
     *     meanwhile before it looks again
     */
    SilenceWatch(int intervals, Runnable whenSilent) {
        this.intervals = intervals;
        this.whenSilent = whenSilent;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        schedule(context);
    }

    private void schedule(ChannelHandlerContext context) {
        Ignored.outcome(context.executor().schedule(() -> look(context), INTERVAL_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void look(ChannelHandlerContext context) {
        if (!context.channel().isOpen()) {
            return;
        }
        silentLooks = hasSent(context) ? 0 : silentLooks + 1;
        // The first look may come right after the last byte.
        if (silentLooks <= intervals) {
            schedule(context);
        } else {
            whenSilent.run();
        }
    }

    /** Whether the socket has taken a part of what is first in line since the last look. */
    private boolean hasSent(ChannelHandlerContext context) {
        ChannelOutboundBuffer out = context.channel().unsafe().outboundBuffer();
        Object first = out == null ? null : out.current();
        int hash = System.identityHashCode(first);
        long sent = first == null ? 0 : out.currentProgress();
        boolean moved = first != null && (hash != sendingHash || sent != sentOfIt);
        sendingHash = hash;
        sentOfIt = sent;
        return moved;
    }

    /** Comes after each read from the socket, whether or not that completed a frame. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        silentLooks = 0;
        context.fireChannelReadComplete();
    }
}

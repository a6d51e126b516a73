package dev.penstock.broker.http.server;

import dev.penstock.base.net.Ignored;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;

/**
 * Stops accepting while too many sockets are open. A crowd of clients can be accepted more quickly than the {@link ConnectionGate} refuses it,
 * and would take the files that the store needs. It waits in the kernel's backlog meanwhile. Used by the event loop of the listening channel.
 */
final class AcceptLimit extends ChannelInboundHandlerAdapter {

    private final int most;
    private int open;

    AcceptLimit(int most) {
        this.most = most;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object accepted) {
        if (++open == most) {
            context.channel().config().setAutoRead(false);
        }
        context.fireChannelRead(accepted);
        Ignored.outcome(((Channel) accepted).closeFuture().addListener(closed -> {
            if (!context.executor().isShuttingDown()) {
                context.executor().execute(() -> closed(context));
            }
        }));
    }

    private void closed(ChannelHandlerContext context) {
        if (open-- == most) {
            context.channel().config().setAutoRead(true);
        }
    }
}

package dev.penstock.broker.http.peer;

import dev.penstock.base.net.Ignored;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.http.LineLimit;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the calls of one peer on one channel. On its event loop, but for what handlers do. */
final class PeerServing extends SimpleChannelInboundHandler<Frame> {

    private static final Logger LOG = LoggerFactory.getLogger(PeerServing.class);

    /** More than the long polls that a node keeps open for its clients. */
    static final int MAX_CALLS = 4_096;

    static final int MAX_MISSED_PINGS = 3;

    /** A peer proves itself at once. */
    private static final long HELLO_MILLIS = 5_000;

    private final String nodeId;
    private final PeerHandlers handlers;
    private final ResponseMemory responseMemory;
    private final LineLimit deniedPeers;
    private final LargeResponses large;
    private final Map<Long, PeerCall> calls = new HashMap<>();
    private final RecentResponses recent = new RecentResponses();
    private @Nullable String caller;
    private boolean countsPings;
    private int missedPings;

    /** @param deniedPeers limits log lines about clients that failed to authenticate as a peer, over all channels */
    PeerServing(String nodeId, PeerHandlers handlers, ResponseMemory responseMemory, LineLimit deniedPeers) {
        super(Frame.class);
        this.nodeId = nodeId;
        this.handlers = handlers;
        this.responseMemory = responseMemory;
        this.deniedPeers = deniedPeers;
        this.large = new LargeResponses(responseMemory);
    }

    @Override
    public void handlerAdded(ChannelHandlerContext context) {
        Ignored.outcome(context.channel()
                .eventLoop()
                .schedule(() -> closeIfUnknown(context), HELLO_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void closeIfUnknown(ChannelHandlerContext context) {
        if (caller == null) {
            Ignored.outcome(context.close());
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        if (caller == null && frame.kind() != Frame.Type.HELLO) {
            throw new IllegalArgumentException("expected HELLO first, but got " + frame.kind());
        }
        switch (frame.kind()) {
            case HELLO -> {
                caller = new String(frame.payload(), StandardCharsets.UTF_8);
                send(context, new Frame(Frame.Type.HELLO, 0, nodeId.getBytes(StandardCharsets.UTF_8)));
            }
            case CALL -> call(context, frame);
            case CANCEL -> cancel(frame.id());
            case PING -> pong(context, frame.id());
            case ANSWER, REFUSAL, PONG ->
                throw new IllegalArgumentException("expected calls from the connecting side, but got " + frame.kind());
        }
    }

    private void pong(ChannelHandlerContext context, long intervalMillis) {
        send(context, Frame.of(Frame.Type.PONG, 0));
        if (intervalMillis > 0 && !countsPings) {
            countsPings = true;
            countPings(context, intervalMillis);
        }
    }

    /** Counts instead of measuring, so that a pause of this process is not taken for the caller's silence. */
    private void countPings(ChannelHandlerContext context, long intervalMillis) {
        if (!context.channel().isOpen()) {
            return;
        }
        if (++missedPings > MAX_MISSED_PINGS) {
            Map.copyOf(calls).forEach((id, call) -> {
                if (call.endsWithSilence()) {
                    cancel(id);
                    refuse(context, id, "the caller was silent");
                }
            });
        }
        Ignored.outcome(context.executor()
                .schedule(() -> countPings(context, intervalMillis), intervalMillis, TimeUnit.MILLISECONDS));
    }

    /** Any bytes count, because a ping can wait behind a large frame. */
    @Override
    public void channelReadComplete(ChannelHandlerContext context) {
        missedPings = 0;
        context.fireChannelReadComplete();
    }

    private void call(ChannelHandlerContext context, Frame frame) {
        Optional<PeerHandlers.Handler> handler = handlers.find(frame.path());
        if (handler.isEmpty() || calls.size() >= MAX_CALLS) {
            refuse(context, frame.id(), handler.isEmpty() ? "nothing at " + frame.path() : "too many calls");
            return;
        }
        String from = caller == null ? "" : caller;
        PeerCall call = new PeerCall(from, frame.payload(), context.channel().eventLoop());
        calls.put(frame.id(), call);
        CompletableFuture<byte[]> response;
        try {
            response = handler.get().call(call);
        } catch (RuntimeException fault) {
            response = CompletableFuture.failedFuture(fault);
        }
        Ignored.outcome(response.whenComplete((bytes, failure) -> onLoop(context, frame.id(), call, bytes, failure)));
    }

    private void onLoop(
            ChannelHandlerContext context,
            long id,
            PeerCall call,
            byte @Nullable [] bytes,
            @Nullable Throwable failure) {
        if (context.channel().eventLoop().inEventLoop()) {
            respond(context, id, call, bytes, failure);
            return;
        }
        try {
            responseMemory.handOver(
                    bytes == null ? 0 : bytes.length,
                    context.channel().eventLoop(),
                    () -> respond(context, id, call, bytes, failure));
        } catch (RejectedExecutionException shutDown) {
            runUnused(call);
        }
    }

    private void respond(
            ChannelHandlerContext context,
            long id,
            PeerCall call,
            byte @Nullable [] bytes,
            @Nullable Throwable failure) {
        if (calls.remove(id) == null) {
            // Cancelled meanwhile, or the channel is closed.
            runUnused(call);
            return;
        }
        if (bytes == null) {
            LOG.warn("a call of {} failed", caller, failure);
            refuse(context, id, failure == null ? "no answer" : "the handler failed: " + failure.getMessage());
            return;
        }
        if (bytes.length >= LargeResponses.LARGE_BYTES) {
            large.add(context, id, bytes, () -> runUnused(call));
        } else {
            // The whole frame is in the channel's buffers until the peer has taken it.
            responseMemory.add(bytes.length);
            Ignored.outcome(context.writeAndFlush(new Frame(Frame.Type.ANSWER, id, bytes))
                    .addListener(sent -> {
                        responseMemory.add(-bytes.length);
                        if (!sent.isSuccess()) {
                            runUnused(call);
                        }
                    }));
        }
        remember(id, call, bytes.length);
    }

    private void remember(long id, PeerCall call, int bytes) {
        Runnable unused = call.takeUnused();
        if (unused == null) {
            return;
        }
        call.onUnused(() -> recent.unused(id));
        recent.add(id, bytes, unused);
    }

    private void cancel(long id) {
        large.drop(id);
        PeerCall call = calls.remove(id);
        if (call != null) {
            call.cancel();
        }
        recent.unused(id);
    }

    private static void runUnused(PeerCall call) {
        Runnable unused = call.takeUnused();
        if (unused != null) {
            unused.run();
        }
    }

    private void refuse(ChannelHandlerContext context, long id, String why) {
        send(context, new Frame(Frame.Type.REFUSAL, id, why.getBytes(StandardCharsets.UTF_8)));
    }

    private static void send(ChannelHandlerContext context, Frame frame) {
        Ignored.outcome(context.writeAndFlush(frame));
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        List<PeerCall> open = List.copyOf(calls.values());
        calls.clear();
        large.close();
        recent.clear();
        open.forEach(PeerCall::cancel);
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        if (caller != null) {
            LOG.warn("the channel from peer {} is closed: {}", caller, String.valueOf(cause.getMessage()));
        } else {
            SocketAddress remote = context.channel().remoteAddress();
            String address = remote instanceof InetSocketAddress inet ? inet.getHostString() : String.valueOf(remote);
            deniedPeers
                    .next(address)
                    .ifPresent(leftOut -> LOG.warn(
                            "a channel from {}, which failed to authenticate as a peer, is closed: {}{}",
                            remote,
                            cause.getMessage(),
                            LineLimit.note(leftOut)));
        }
        Ignored.outcome(context.close());
    }
}

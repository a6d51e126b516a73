package dev.penstock.broker.http.peer;

import dev.penstock.base.net.Ignored;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.SimpleChannelInboundHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The connecting side of one channel to a peer: calls on their way, by id. Opens at once; calls made before the channel is
 * up wait for it. State belongs to the channel's event loop.
 */
final class PeerLink extends SimpleChannelInboundHandler<Frame> {

    private static final long HANDSHAKE_MILLIS = 2_000;

    /** Intervals of {@link SilenceWatch}. */
    private static final int MAX_SILENT = 2;

    /** Time between two pings. The peer ends some calls after {@link PeerServing#MAX_MISSED_PINGS} of them are missing. */
    private static final long PING_MILLIS = 500;

    /** Bytes waiting in one channel, above which further calls are refused: a peer that takes none is of no use. */
    private static final long MAX_PENDING_BYTES = 64L << 20;

    private record Call(CompletableFuture<PeerResponse> response, Frame frame) {}

    private final String peer;
    private final String nodeId;
    private final Map<Long, Call> calls = new HashMap<>();
    /** Known to the caller and to the event loop before either uses it, whichever comes first. */
    private volatile @Nullable Channel channel;

    private boolean switched;
    private boolean up;
    private volatile boolean closed;
    private long nextId = 1;

    private PeerLink(String peer, String nodeId) {
        super(Frame.class);
        this.peer = peer;
        this.nodeId = nodeId;
    }

    static PeerLink open(
            Bootstrap bootstrap, String host, int port, Optional<PeerTls> tls, PeerKeys keys, String nodeId) {
        PeerLink link = new PeerLink(host + ":" + port, nodeId);
        ChannelFuture connecting = bootstrap
                .clone()
                .handler(new ChannelInitializer<Channel>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        link.channel = channel;
                        tls.ifPresent(own -> channel.pipeline().addLast(own.newHandler(channel.alloc())));
                        channel.pipeline()
                                .addLast(
                                        new PeerHandshake(keys, link.peer),
                                        new SilenceWatch(MAX_SILENT, link::silent),
                                        link);
                    }
                })
                .connect(host, port);
        Channel opened = connecting.channel();
        link.channel = opened;
        Ignored.outcome(connecting.addListener(connected -> {
            if (!connected.isSuccess()) {
                link.fail("cannot connect: " + connected.cause().getMessage());
            }
        }));
        Ignored.outcome(opened.eventLoop().schedule(link::checkUp, HANDSHAKE_MILLIS, TimeUnit.MILLISECONDS));
        return link;
    }

    private Channel channel() {
        Channel opened = channel;
        if (opened == null) {
            throw new IllegalStateException("the channel is set when the link is made");
        }
        return opened;
    }

    boolean closed() {
        return closed;
    }

    void close() {
        closed = true;
        Ignored.outcome(channel().close());
    }

    void call(String path, byte[] body, CompletableFuture<PeerResponse> response, Duration timeout) {
        channel().eventLoop().execute(() -> begin(path, body, response, timeout));
    }

    private void begin(String path, byte[] body, CompletableFuture<PeerResponse> response, Duration timeout) {
        if (closed) {
            response.completeExceptionally(notSent("the channel is closed"));
            return;
        }
        var out = channel().unsafe().outboundBuffer();
        boolean full = out != null && out.totalPendingWriteBytes() > MAX_PENDING_BYTES;
        if (full || calls.size() >= PeerServing.MAX_CALLS) {
            response.completeExceptionally(notSent("too much is waiting for it"));
            return;
        }
        long id = nextId++;
        Call call = new Call(response, new Frame(Frame.Type.CALL, id, path, body));
        calls.put(id, call);
        var timer = channel()
                .eventLoop()
                .schedule(
                        () -> giveUp(id, "no answer within " + timeout.toMillis() + " ms"),
                        Math.max(1, timeout.toMillis()),
                        TimeUnit.MILLISECONDS);
        Ignored.outcome(response.whenComplete((bytes, failure) -> {
            timer.cancel(false);
            if (response.isCancelled()) {
                channel().eventLoop().execute(() -> giveUp(id, "cancelled"));
            }
        }));
        if (up) {
            transmit(call);
        }
    }

    private void transmit(Call call) {
        Ignored.outcome(channel().writeAndFlush(call.frame()));
    }

    private void giveUp(long id, String why) {
        Call call = calls.remove(id);
        if (call == null) {
            return;
        }
        if (up) {
            Ignored.outcome(channel().writeAndFlush(Frame.of(Frame.Type.CANCEL, id)));
        }
        call.response().completeExceptionally(up ? unknown(why) : notSent(why));
    }

    private void checkUp() {
        if (!up && !closed) {
            fail("no proof of the cluster's secret within " + HANDSHAKE_MILLIS + " ms");
        }
    }

    /** Called once the other side has agreed to switch protocols. */
    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof PeerHandshake.Switched) {
            switched = true;
            Ignored.outcome(
                    context.writeAndFlush(new Frame(Frame.Type.HELLO, 0, nodeId.getBytes(StandardCharsets.UTF_8))));
        } else {
            context.fireUserEventTriggered(event);
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, Frame frame) {
        switch (frame.kind()) {
            case HELLO -> {
                up = true;
                ping();
                calls.values().forEach(this::transmit);
            }
            case ANSWER, REFUSAL -> complete(frame);
            case PONG -> {}
            case CALL, CANCEL, PING ->
                throw new IllegalArgumentException("expected answers from the accepting side, but got " + frame.kind());
        }
    }

    private void complete(Frame frame) {
        // Copies the id, so that the callback does not keep the payload.
        long id = frame.id();
        Call call = calls.remove(id);
        boolean refused = frame.kind() == Frame.Type.REFUSAL;
        PeerResponse response = new PeerResponse(frame.payload(), () -> reportUnused(id));
        boolean taken = call != null
                && (refused
                        ? call.response()
                                .completeExceptionally(new PeerFailure(
                                        PeerFailure.Cause.REFUSED,
                                        peer + " refused: " + new String(frame.payload(), StandardCharsets.UTF_8)))
                        : call.response().complete(response));
        if (!taken && !refused) {
            reportUnused(id);
        }
    }

    private void reportUnused(long id) {
        channel().eventLoop().execute(() -> Ignored.outcome(channel().writeAndFlush(Frame.of(Frame.Type.CANCEL, id))));
    }

    private void ping() {
        if (closed) {
            return;
        }
        Ignored.outcome(channel().writeAndFlush(Frame.of(Frame.Type.PING, PING_MILLIS)));
        Ignored.outcome(channel().eventLoop().schedule(this::ping, PING_MILLIS, TimeUnit.MILLISECONDS));
    }

    private void silent() {
        fail("nothing heard for " + MAX_SILENT * SilenceWatch.INTERVAL_MILLIS + " ms");
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        // A node closes the channel if it cannot verify the first frame.
        fail(
                switched && !up
                        ? "the channel was closed by the peer, which seems to belong to another cluster or to have another cluster.secret"
                        : "the channel was closed by the peer");
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        fail(String.valueOf(cause.getMessage()));
    }

    private void fail(String why) {
        closed = true;
        Ignored.outcome(channel().close());
        List<Call> open = List.copyOf(calls.values());
        calls.clear();
        for (Call call : open) {
            call.response().completeExceptionally(up ? unknown(why) : notSent(why));
        }
    }

    private PeerFailure notSent(String why) {
        return new PeerFailure(PeerFailure.Cause.NOT_SENT, "not sent to " + peer + ": " + why);
    }

    private PeerFailure unknown(String why) {
        return new PeerFailure(PeerFailure.Cause.UNKNOWN, "no answer from " + peer + ": " + why);
    }
}

package dev.penstock.base.httpclient;

import dev.penstock.base.net.Ignored;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpClientCodec;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.timeout.IdleStateEvent;
import io.netty.handler.timeout.IdleStateHandler;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** A connection to an endpoint: one request at a time. Belongs to its event loop. */
final class Connection extends SimpleChannelInboundHandler<HttpObject> {

    private static final int IDLE_SECONDS = 30;
    private static final int MAX_STATUS_LINE_BYTES = 4 * 1024;
    private static final int MAX_HEADER_BYTES = 16 * 1024;

    private final ConnectionPool pool;
    private final Channel channel;
    private final long openedNanos;
    private @Nullable PendingRequest request;
    private @Nullable ResponseHead head;
    private boolean written;
    private boolean reused;

    private Connection(ConnectionPool pool, Channel channel, long openedNanos) {
        super(HttpObject.class);
        this.pool = pool;
        this.channel = channel;
        this.openedNanos = openedNanos;
    }

    static Connection over(Channel channel, ConnectionPool pool, long nowNanos) {
        Connection connection = new Connection(pool, channel, nowNanos);
        // RFC 9112, 9.5: a server may respond and close before it has read the body. The response must still be read.
        channel.config().setAutoClose(false);
        channel.pipeline()
                .addLast(
                        new HttpClientCodec(decoding(), false, false),
                        new IdleStateHandler(0, 0, IDLE_SECONDS),
                        connection);
        return connection;
    }

    static HttpDecoderConfig decoding() {
        return new HttpDecoderConfig()
                .setMaxInitialLineLength(MAX_STATUS_LINE_BYTES)
                .setMaxHeaderSize(MAX_HEADER_BYTES);
    }

    long openedNanos() {
        return openedNanos;
    }

    void send(PendingRequest next) {
        if (next.hasEnded()) {
            close();
            return;
        }
        Optional<CompletableFuture<?>> hold = next.hold();
        if (hold.isEmpty()) {
            write(next);
        } else {
            next.await("the permission to send", channel);
            Ignored.outcome(hold.get().thenRunAsync(() -> send(next), channel.eventLoop()));
        }
    }

    private void write(PendingRequest next) {
        request = next;
        head = null;
        written = false;
        next.await("a response", channel);
        Ignored.outcome(channel.writeAndFlush(next.message()).addListener(writing -> {
            written = writing.isSuccess();
            // On an open channel the response, or the reason why there is none, is still to be read.
            if (!written && !channel.isActive()) {
                channel.eventLoop().execute(() -> lose(writing.cause()));
            }
        }));
    }

    @Override
    protected void channelRead0(ChannelHandlerContext context, HttpObject part) throws IOException {
        PendingRequest open = request;
        if (open == null) {
            close();
            return;
        }
        if (part.decoderResult().isFailure()) {
            request = null;
            close();
            open.end(
                    "the response is not valid HTTP/1.1: ", part.decoderResult().cause());
            return;
        }
        if (part instanceof HttpResponse response && !ResponseHead.isInterim(response)) {
            head = ResponseHead.of(response, System.currentTimeMillis());
            open.headArrived(head, channel);
        }
        if (head != null && part instanceof HttpContent content) {
            boolean fits = open.append(content.content());
            if (!fits || content instanceof LastHttpContent) {
                complete(open, head, fits);
            }
        }
    }

    private void complete(PendingRequest done, ResponseHead response, boolean whole) {
        request = null;
        if (whole && written && channel.isActive() && response.keepsConnection() && !done.mayBeUnread(response)) {
            reused = true;
            pool.keep(this);
        } else {
            close();
        }
        done.end(whole ? "" : "the body is longer than " + done.maxBodyBytes() + " bytes, and the rest was not read");
    }

    void close() {
        pool.remove(this);
        Ignored.outcome(channel.close());
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext context, Object event) {
        if (event instanceof IdleStateEvent && request == null) {
            close();
        }
        context.fireUserEventTriggered(event);
    }

    @Override
    public void channelInactive(ChannelHandlerContext context) {
        lose(new IOException("the endpoint closed the connection before the end of a response"));
        context.fireChannelInactive();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        lose(cause);
    }

    /** A server may close a kept connection while a request is in flight: the request is sent again, over a new one. */
    private void lose(Throwable cause) {
        PendingRequest open = request;
        request = null;
        close();
        if (open == null || open.hasEnded()) {
            return;
        }
        if (reused && head == null) {
            pool.connect(open);
        } else {
            open.end("", cause);
        }
    }
}

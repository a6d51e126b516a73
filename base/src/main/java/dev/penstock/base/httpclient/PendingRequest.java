package dev.penstock.base.httpclient;

import dev.penstock.base.net.Ignored;
import dev.penstock.storage.model.Failure;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.DecoderException;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.EmptyHttpHeaders;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A request until its response has ended. Belongs to the event loop of its destination. */
final class PendingRequest {

    static final String USER_AGENT = "penstock";

    /** How long the result waits for a body that cannot change it. */
    private static final long BODY_MILLIS = 1_000;

    /** A server usually reads a body up to this size together with its head. */
    private static final int BUFFERED_BYTES = 8 * 1024;

    private static final int UNCOUNTED_BYTES = 32 * 1024;

    private final EndpointRequest request;
    private final String target;
    private final HttpHeaders headers;
    private final Semaphore openBodies;
    private final long startNanos = System.nanoTime();
    private final CompletableFuture<EndpointResponse> response = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private String awaited = "an address";
    private @Nullable Channel channel;
    private @Nullable ResponseHead head;

    /**
     * Throws {@link IllegalArgumentException} for header fields that cannot be sent.
     *
     * @param openBodies has a permit for each request that may keep its connection after it has reported its result
     */
    PendingRequest(EndpointRequest request, EndpointAddress address, Destination destination, Semaphore openBodies) {
        this.request = request;
        this.openBodies = openBodies;
        this.headers = headers(request, address);
        // RFC 9112, 3.2.2: a proxy gets the whole URL.
        this.target = (destination.forwardingProxy().isPresent() ? address.origin() : "") + address.path();
        destination
                .forwardingProxy()
                .filter(proxy -> !proxy.authorization().isEmpty())
                .ifPresent(proxy -> headers.set(HttpHeaderNames.PROXY_AUTHORIZATION, proxy.authorization()));
    }

    private static HttpHeaders headers(EndpointRequest request, EndpointAddress address) {
        HttpHeaders given = new DefaultHttpHeaders().set(HttpHeaderNames.USER_AGENT, USER_AGENT);
        request.headers().forEach((name, value) -> {
            try {
                given.set(name, value);
            } catch (IllegalArgumentException e) {
                // Without the cause: the value may be secret.
                throw new IllegalArgumentException("expected a valid header field, but got '" + name + "'");
            }
        });
        given.remove(HttpHeaderNames.HOST)
                .remove(HttpHeaderNames.TRANSFER_ENCODING)
                .remove(HttpHeaderNames.CONNECTION)
                .remove(HttpHeaderNames.EXPECT)
                .remove(HttpHeaderNames.UPGRADE);
        // RFC 9110, 7.2: Host comes first. 12.5.3: without Accept-Encoding a server may use any coding.
        return new DefaultHttpHeaders()
                .set(HttpHeaderNames.HOST, address.authority())
                .add(given)
                .set(HttpHeaderNames.ACCEPT_ENCODING, HttpHeaderValues.IDENTITY)
                .set(HttpHeaderNames.CONTENT_LENGTH, request.body().length);
    }

    CompletableFuture<EndpointResponse> response() {
        return response;
    }

    /** From now on the timeout and the sender can end the request. */
    void start(EventLoop loop) {
        unlessEnded(loop, request.timeoutMillis(), this::timeOut);
        Ignored.outcome(request.gate().abort().thenRunAsync(() -> abort("the request was aborted"), loop));
    }

    Optional<CompletableFuture<?>> hold() {
        return request.gate().hold().get();
    }

    private void unlessEnded(EventLoop loop, long delayMillis, Runnable task) {
        var timer = loop.schedule(task, delayMillis, TimeUnit.MILLISECONDS);
        Ignored.outcome(ended.thenRun(() -> timer.cancel(false)));
    }

    private void timeOut() {
        abort("waited for " + awaited + " until the timeout of " + request.timeoutMillis() + " ms");
    }

    /** After an orderly close the kernel would go on sending the request, which could then arrive after later ones. */
    private void abort(String failure) {
        if (hasEnded()) {
            return;
        }
        end(failure);
        if (channel != null && channel.isOpen()) {
            channel.config().setOption(ChannelOption.SO_LINGER, 0);
            Ignored.outcome(channel.close());
        }
    }

    /** @param what for the message of a timeout */
    void await(String what, @Nullable Channel over) {
        awaited = what;
        channel = over;
    }

    /** The message to write; a new one each time, as Netty releases it. */
    FullHttpRequest message() {
        return new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1,
                HttpMethod.valueOf(request.method()),
                target,
                Unpooled.wrappedBuffer(request.body()),
                headers,
                EmptyHttpHeaders.INSTANCE);
    }

    /**
     * Returns true if the server may have refused this request without reading all of it. Some servers, such as Meilisearch,
     * then keep the connection open but answer no further request on it.
     */
    boolean mayBeUnread(ResponseHead answer) {
        return answer.status() == 413 || (answer.status() >= 300 && request.body().length > BUFFERED_BYTES);
    }

    /** From here on the result has this status, whatever happens to the body. */
    void headArrived(ResponseHead arrived, Channel over) {
        head = arrived;
        await("the end of the body", over);
        if (!request.batch() || arrived.status() / 100 != 2) {
            unlessEnded(over.eventLoop(), BODY_MILLIS, this::reportEarly);
        }
    }

    /**
     * The connection stays open until the timeout, because many servers cancel their work when it closes. A large request is not
     * reported early, because its memory is counted only until then.
     */
    private void reportEarly() {
        if (request.body().length <= UNCOUNTED_BYTES && openBodies.tryAcquire()) {
            Ignored.outcome(ended.thenRun(openBodies::release));
            report(Failure.of("the body had not ended " + BODY_MILLIS + " ms after the status"));
        }
    }

    int maxBodyBytes() {
        return request.maxBodyBytes();
    }

    /** Returns false if the body has become too long. */
    boolean append(ByteBuf content) throws IOException {
        content.readBytes(body, Math.min(content.readableBytes(), maxBodyBytes() - body.size()));
        return !content.isReadable();
    }

    boolean hasEnded() {
        return ended.isDone();
    }

    /** @param failure why there is no response, or not all of its body; or empty */
    void end(String failure) {
        end(Failure.of(failure));
    }

    private void end(Failure failure) {
        ended.complete(true);
        report(failure);
    }

    /** Exceptions about closed channels have no message. */
    void end(String before, Throwable failure) {
        boolean wraps = failure instanceof DecoderException || failure instanceof CompletionException;
        String message = (wraps && failure.getCause() != null ? failure.getCause() : failure).getMessage();
        Failure ours = Failure.of(before);
        end(message == null ? ours.then("the connection was closed") : ours.quoting(message + hint(message)));
    }

    /** The alerts of TLS by which a server refuses a client. */
    private String hint(String message) {
        if (!message.matches("(?s).*Received fatal alert: (certificate_.*|bad_certificate|unknown_ca)")) {
            return "";
        }
        return request.transport().clientCertificate().isPresent()
                ? "; the endpoint does not accept the webhook's client certificate"
                : "; the endpoint requires a client certificate, and the webhook has none";
    }

    /** The result has no status, because a 410 of the proxy, for example, says nothing about the endpoint. */
    void refusedBy(EndpointProxy.Through proxy, ResponseHead refusal) {
        ended.complete(true);
        String failure = "the proxy " + proxy + " answered CONNECT with " + refusal.status()
                + (refusal.status() == 407 ? "; check the user and password in its URL" : "");
        response.complete(new EndpointResponse(
                0, Failure.of(failure), OptionalLong.empty(), refusal.headers(), new byte[0], millis()));
    }

    private void report(Failure failure) {
        response.complete(
                head == null
                        ? EndpointResponse.failed(failure, millis())
                        : head.with(failure, body.toByteArray(), millis()));
    }

    private long millis() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
    }
}

package dev.penstock.broker.http;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * A response. Immutable; the server adds Date, Content-Length and Connection.
 *
 * @param body its pieces in order; never changed
 * @param sendDeadline present if it delivers messages: they are released if it cannot be sent by then
 * @param feed present if more follows the body; its end closes the connection
 * @param listener present if the connection becomes a WebSocket, whose messages come from the feed
 */
public record Response(
        int status,
        List<Headers.Header> headers,
        List<byte[]> body,
        Optional<SendDeadline> sendDeadline,
        Optional<Feed> feed,
        Optional<Listener> listener) {

    public static final String JSON = "application/json";

    /** Server-sent events. */
    public static final String EVENT_STREAM = "text/event-stream";

    private static final String LOG_INDEX = "penstock-log-index";

    /** Pieces that follow a body. */
    public interface Feed {
        /** Asked for when the client has taken what came before; no bytes, or a failure, are the end. */
        CompletableFuture<List<byte[]>> next();

        /** As {@link #next}; what that throws is a failure too. */
        default CompletableFuture<List<byte[]>> ask() {
            return CompletableFuture.completedFuture(this).thenCompose(Feed::next);
        }
    }

    /** Hears the client of a WebSocket, on its event loop: never blocks. */
    public interface Listener {
        void received(String text);

        /** Called for each frame of the client, which shows that it is alive. */
        default void heard() {}

        /** Called once, also if there never was a WebSocket. */
        void closed();

        /** Code for the client when the feed has ended. */
        int closeCode();

        /**
         * Returns whether the client sends requests. Its messages may be larger then, and the pieces that the feed returns together
         * are one binary message.
         */
        default boolean isPipeline() {
            return false;
        }

        /** Returns whether a message that is being written, or waits for that, has become too old to be finished. */
        default boolean isOverdue() {
            return false;
        }

        /** Returns whether this is a pipeline that only waits for the next request. */
        default boolean isIdle() {
            return false;
        }

        /** Asks a pipeline to take no more requests, and to end its feed after the responses to those that it has. */
        default void drain() {}
    }

    /**
     * Messages in a response, and how long it may be sent.
     *
     * @param clock the node's {@link dev.penstock.broker.engine.delivery.LeaseClock}
     * @param grantedNanos the clock's time at or before the grant
     * @param sendWithinNanos a response that is not written by then is not sent; {@link Long#MAX_VALUE} = no bound
     * @param releaseMessages run once if the response was not written in full
     */
    public record SendDeadline(LongSupplier clock, long grantedNanos, long sendWithinNanos, Runnable releaseMessages) {
        public long ageNanos() {
            return clock.getAsLong() - grantedNanos;
        }

        public boolean tooLate() {
            return ageNanos() > sendWithinNanos;
        }
    }

    public Response(int status, List<Headers.Header> headers, List<byte[]> body, Optional<SendDeadline> sendDeadline) {
        this(status, headers, body, sendDeadline, Optional.empty(), Optional.empty());
    }

    public Response {
        headers = List.copyOf(headers);
        body = List.copyOf(body);
    }

    public static Response empty(int status) {
        return new Response(status, List.of(), List.of(), Optional.empty());
    }

    public static Response of(int status, String contentType, byte[] body) {
        return of(status, contentType, List.of(body));
    }

    public static Response of(int status, String contentType, List<byte[]> body) {
        return new Response(status, List.of(new Headers.Header("Content-Type", contentType)), body, Optional.empty());
    }

    public static Response text(int status, String contentType, String body) {
        return of(status, contentType, body.getBytes(StandardCharsets.UTF_8));
    }

    public Response with(String name, String value) {
        return with(List.of(new Headers.Header(name, value)));
    }

    public Response with(List<Headers.Header> fields) {
        List<Headers.Header> more = new ArrayList<>(headers.size() + fields.size());
        more.addAll(headers);
        more.addAll(fields);
        return new Response(status, more, body, sendDeadline, feed, listener);
    }

    /** Adds the Raft index of the command, which every response to a group operation has. */
    public Response withLogIndex(long logIndex) {
        return with(LOG_INDEX, Long.toString(logIndex));
    }

    /** Raft index of the command; -1 if there was none. */
    public long logIndex() {
        return new Headers(headers).first(LOG_INDEX).map(Long::parseLong).orElse(-1L);
    }

    public Response carrying(SendDeadline messages) {
        return new Response(status, headers, body, Optional.of(messages));
    }

    public Response followedBy(Feed more) {
        return new Response(status, headers, body, sendDeadline, Optional.of(more), listener);
    }

    public Response heardBy(Listener client) {
        return new Response(status, headers, body, sendDeadline, feed, Optional.of(client));
    }

    /** Whether it carries messages that have waited too long to be sent. */
    public boolean tooLate() {
        return sendDeadline.filter(SendDeadline::tooLate).isPresent();
    }

    /** Releases its messages. For a response that is not sent, or not in full. */
    public void releaseMessages(HttpCounters counters) {
        sendDeadline.ifPresent(messages -> {
            counters.responseReleased();
            messages.releaseMessages().run();
        });
        listener.ifPresent(Listener::closed);
    }

    public long bodyBytes() {
        return Pieces.bytes(body);
    }

    public Response withoutBody() {
        return new Response(status, headers, List.of(), sendDeadline, feed, listener);
    }
}

package dev.penstock.broker.http.route;

import dev.penstock.base.net.Ignored;
import dev.penstock.broker.http.RequestHead;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.WebSocketHandshake;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Requests for server-sent events, or a WebSocket, while a node cannot serve them. A browser's {@code EventSource} ends for
 * good at any status but 200, and Prisma Pulse's client at any but 101. So the request is retried here, and finally gets that
 * without events, after which the client reconnects. Thread-safe.
 */
final class EventSources {

    private static final long AGAIN_MILLIS = 100;

    private final Duration patience;
    private final LeaderContact contact;

    /** @param patience how long a request is held */
    EventSources(Duration patience, LeaderContact contact) {
        this.patience = patience;
        this.contact = contact;
    }

    private static boolean isOne(RequestHead head) {
        return head.method().equals("GET")
                && (head.asksFor(Response.EVENT_STREAM) || ("&" + head.rawQuery() + "&").contains("&live=sse&"));
    }

    /** Whether the response would end a browser's stream for good without need. */
    static boolean isLostBy(RequestHead head, Response response) {
        return response.status() == 503 && (isOne(head) || WebSocketHandshake.isAsked(head));
    }

    /** Tries again after a moment; false if the request was held long enough, or if the client should try another node. */
    boolean holds(Exchange exchange, Runnable again) {
        boolean mustMove = isOne(exchange.request().head()) ? contact.isLost() : contact.isStopping();
        if (mustMove || exchange.abandoned() || System.nanoTime() - exchange.startNanos() > patience.toNanos()) {
            return false;
        }
        Ignored.outcome(exchange.executor().schedule(again, AGAIN_MILLIS, TimeUnit.MILLISECONDS));
        return true;
    }

    static Response comeAgain(RequestHead head) {
        return WebSocketHandshake.isAsked(head)
                ? WebSocketHandshake.closing(head)
                : Response.text(200, Response.EVENT_STREAM, "retry: 1000\n\n").with("Cache-Control", "no-store");
    }
}

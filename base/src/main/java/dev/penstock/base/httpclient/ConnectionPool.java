package dev.penstock.base.httpclient;

import io.netty.channel.EventLoop;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Connections to one destination, all on one event loop, to which everything here belongs. As many as there are requests at
 * once; they are kept for the next ones.
 */
final class ConnectionPool {

    /** An older connection gets no further request, so that a busy webhook looks its name up again. */
    static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final EventLoop loop;
    private final Connector connector;
    private final LongSupplier nanoClock;
    private final Deque<Connection> idle = new ArrayDeque<>();
    private final Semaphore idlePlaces;
    private volatile long usedNanos;

    /** @param idlePlaces all pools share them */
    ConnectionPool(EventLoop loop, Connector connector, LongSupplier nanoClock, Semaphore idlePlaces) {
        this.idlePlaces = idlePlaces;
        this.loop = loop;
        this.connector = connector;
        this.nanoClock = nanoClock;
        this.usedNanos = nanoClock.getAsLong();
    }

    /** From any thread. */
    void send(PendingRequest request) {
        usedNanos = nanoClock.getAsLong();
        loop.execute(() -> {
            request.start(loop);
            Connection kept = take();
            while (kept != null && isOld(kept.openedNanos())) {
                kept.close();
                kept = take();
            }
            if (kept == null) {
                connect(request);
            } else {
                kept.send(request);
            }
        });
    }

    private @Nullable Connection take() {
        Connection kept = idle.peekFirst();
        if (kept != null) {
            remove(kept);
        }
        return kept;
    }

    /** True if it got no request for the maximum age of a connection. From any thread. */
    boolean isUnused() {
        return isOld(usedNanos);
    }

    private boolean isOld(long sinceNanos) {
        return nanoClock.getAsLong() - sinceNanos >= MAX_AGE_NANOS;
    }

    /** The connection last used is the next: the others can end. */
    void keep(Connection connection) {
        if (isOld(connection.openedNanos()) || !idlePlaces.tryAcquire()) {
            connection.close();
        } else {
            idle.addFirst(connection);
        }
    }

    void remove(Connection connection) {
        if (idle.remove(connection)) {
            idlePlaces.release();
        }
    }

    /** Sends the request over a new connection. */
    void connect(PendingRequest request) {
        connector.open(
                request,
                channel -> Connection.over(channel, this, nanoClock.getAsLong()).send(request));
    }
}

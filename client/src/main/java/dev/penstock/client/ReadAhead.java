package dev.penstock.client;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams the receives of a busy consumer with quick handlers, together with its acknowledgements. With a backlog, the next batch
 * is asked for before this one is handled, unless one large receive does better. When messages stop coming, the consumer makes an ordinary request, which waits for long,
 * finds the leader and reports faults. One thread at a time, but any thread may close it.
 */
final class ReadAhead {

    /** Without a backlog, the socket is used while messages come less than this time apart. */
    private static final long RECENT_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** The wait of a receive without a backlog. It is short, because a consumer that stops awaits the response. */
    private static final Duration WAIT = Duration.ofMillis(250);

    /** Pause after a handshake has failed, as it does with a proxy that has no WebSockets. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Shortest time between two connections. A group at its in-flight limit would end one after the other. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private record Pending(int size, CompletableFuture<Received> response) {}

    private final Supplier<ReceiveSocket> connect;
    private final Leases leases;
    private final LastDeliveries lastDeliveries;
    private final Queue<Pending> pending = new ArrayDeque<>();
    private volatile @Nullable ReceiveSocket socket;
    private long connectedNanos;
    private boolean hasBacklog;
    private boolean isQuick;
    private boolean isInstant;

    /** Whether the last messages have filled a batch, or have come soon after those before. */
    private boolean isBusy;

    /** When the last messages have come. */
    private OptionalLong receivedNanos = OptionalLong.empty();

    ReadAhead(Supplier<ReceiveSocket> connect, Leases leases, LastDeliveries lastDeliveries) {
        this.lastDeliveries = lastDeliveries;
        this.connect = connect;
        this.leases = leases;
    }

    /** Reports the batch that the handlers get next, wherever it came from. */
    void received(int messages, int asked, long nowNanos) {
        hasBacklog = messages == asked && asked > 1;
        if (messages > 0) {
            isBusy = hasBacklog || isRecent(nowNanos);
            receivedNanos = OptionalLong.of(nowNanos);
        }
        if (isQuick) {
            leases.expectReceive(isInstant);
        }
    }

    /**
     * After a full batch, sends as many receives as the credit allows. They do not wait, because a follower lets others pass one that
     * does. The exception is a receive that leaves beside acknowledgements of lanes, because these may free its messages.
     */
    void ask(int size, int credit, boolean areHandlersQuick, long nowNanos) {
        isInstant = false;
        boolean waits = leases.flushInOrder() || !hasBacklog;
        // Whoever asks for single messages wants none to wait.
        isQuick = size > 1 && areHandlersQuick && (hasBacklog || isRecent(nowNanos));
        ReceiveSocket open = isQuick && isBusy && !lastDeliveries.isAlone() ? openSocket(nowNanos) : null;
        while (open != null && pending.size() < (hasBacklog ? credit : 1)) {
            ReceiveOptions wanted = leases.options(size, waits ? WAIT : Duration.ZERO);
            waits = false;
            pending.add(new Pending(size, leases.carry(open, lastDeliveries.withholding(wanted))));
        }
    }

    /**
     * Returns the largest size of a receive that takes the place of several, or 0 if the consumer needs them or has no such socket. They
     * cost more, in an ordered group they would block each other, and without a backlog there is only one anyway.
     */
    int largestSingle(int batch, long nowNanos) {
        ReceiveSocket open =
                batch > 1 && isBusy && isRecent(nowNanos) && !lastDeliveries.isAlone() ? openSocket(nowNanos) : null;
        if (open == null) {
            return 0;
        }
        boolean merges = batch == ConsumeOptions.MAX_BATCH && open.largestMax() > batch;
        return merges ? open.largestMax() : hasBacklog ? 0 : batch;
    }

    /** Sends one receive with all acknowledgements, if {@link #largestSingle} has allowed it. */
    void askOnce(int size, boolean areHandlersIdle) {
        isQuick = true;
        isInstant = true;
        ReceiveOptions wanted = leases.options(size, WAIT);
        pending.add(new Pending(
                size,
                leases.carryAll(Objects.requireNonNull(socket), lastDeliveries.withholding(wanted), areHandlersIdle)));
    }

    private boolean isRecent(long nowNanos) {
        return receivedNanos.isPresent() && nowNanos - receivedNanos.getAsLong() < RECENT_NANOS;
    }

    /** Returns null while there is none, and connects in the background. */
    private @Nullable ReceiveSocket openSocket(long nowNanos) {
        ReceiveSocket last = socket;
        if (last != null && !last.isOver()) {
            return last.wasOpened() ? last : null;
        }
        if (last == null
                || (pending.isEmpty()
                        && nowNanos - connectedNanos > (last.wasOpened() ? RECONNECT_NANOS : REFUSED_NANOS))) {
            close();
            socket = connect.get();
            connectedNanos = nowNanos;
        }
        return null;
    }

    boolean hasNext() {
        return !pending.isEmpty();
    }

    /** Returns how many messages the oldest receive has asked for. */
    int nextSize() {
        return pending.element().size;
    }

    /** Waits for the oldest receive. Returns no messages if it has failed. */
    Received next() {
        Received received = pending.remove().response.join();
        lastDeliveries.received(received, false);
        if (received.withheld() > 0 && received.messages().isEmpty()) {
            // The next receive would return at once too, and only an ordinary request pauses before that.
            receivedNanos = OptionalLong.empty();
        }
        return received;
    }

    void close() {
        ReceiveSocket last = socket;
        if (last != null) {
            last.close();
        }
    }
}

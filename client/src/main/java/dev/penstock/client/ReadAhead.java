package dev.penstock.client;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Streams the receives of a consumer that has a backlog and quick handlers: the next batch is asked for before this one is
 * handled, and acknowledgements travel with the receives. Whenever that yields nothing, the consumer makes an ordinary request,
 * which waits, finds the leader and reports faults. One thread at a time, but any thread may close it.
 */
final class ReadAhead {

    /** Receives that are in flight or wait for the handlers. */
    private static final int CREDIT = 2;

    /** A consumer that takes longer for a batch gains little, and would keep messages from other consumers. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** Pause after a handshake has failed, as it does with an older node or with a proxy that has no WebSockets. */
    private static final long REFUSED_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Shortest time between two connections. A group at its in-flight limit would end one after the other. */
    private static final long RECONNECT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<ReceiveSocket> connect;
    private final Leases leases;
    private final boolean isAllowed;
    private final ReceiveOptions wanted;
    private final LastDeliveries lastDeliveries;
    private final Queue<CompletableFuture<List<Message>>> pending = new ArrayDeque<>();
    private volatile @Nullable ReceiveSocket socket;
    private long connectedNanos;
    private int lastBatch;
    private boolean isQuick;

    /** Whether the leader may have withheld a message, which only the response to an ordinary request tells the consumer. */
    private boolean needsPoll;

    private long receivedNanos;

    ReadAhead(Supplier<ReceiveSocket> connect, Leases leases, int batch, LastDeliveries lastDeliveries) {
        // Whoever asks for single messages wants none to wait.
        this.isAllowed = batch > 1;
        this.lastDeliveries = lastDeliveries;
        this.connect = connect;
        this.leases = leases;
        this.wanted = ReceiveOptions.upTo(batch).visibleAfter(leases.length());
    }

    /** Reports the batch that the handlers get next, wherever it came from. */
    void received(int messages, long nowNanos) {
        lastBatch = messages;
        receivedNanos = nowNanos;
        if (isQuick) {
            leases.expectReceive();
        }
    }

    /** Sends as many receives as the credit allows, if the last batch was full and was handled quickly. */
    void ask(long nowNanos) {
        isQuick = isAllowed && lastBatch > 0 && nowNanos - receivedNanos < QUICK_NANOS;
        ReceiveSocket open = isQuick && !needsPoll && lastBatch == wanted.max() ? openSocket(nowNanos) : null;
        while (open != null && pending.size() < CREDIT) {
            pending.add(leases.carry(open, lastDeliveries.withholding(wanted)));
        }
        needsPoll &= hasNext();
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

    /** Waits for the oldest receive. Returns no messages if it has failed. */
    List<Message> next() {
        List<Message> messages = pending.remove().join();
        needsPoll |= messages.size() < wanted.max();
        lastDeliveries.begin(messages.size());
        return messages;
    }

    void close() {
        ReceiveSocket last = socket;
        if (last != null) {
            last.close();
        }
    }
}

package dev.penstock.client;

import java.io.IOException;
import java.net.http.WebSocket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A WebSocket that carries receives, several at a time, and their responses in the same order. After any fault it stays closed,
 * and the receives without a response are repeated as ordinary requests, in their order. Thread-safe, never blocks.
 */
final class ReceiveSocket implements WebSocket.Listener {

    /** Repeats a receive until it has a response. Returns nothing if the consumer stops first. */
    interface Repeater {
        Optional<Received> repeat(ReceiveAttempt attempt);
    }

    /** A node limits the connections from one address, and a consumer without a backlog needs no socket. */
    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Duration timeout;
    private final Duration idle;
    private final BooleanSupplier isAtLeader;
    private final Runnable onTimeout;
    private final NodeWatch watch;
    private final Repeater repeater;
    private final Runnable abandon = this::close;
    private final String id = ReceiveAttempt.newId();
    private final Queue<CompletableFuture<Received>> pending = new ConcurrentLinkedQueue<>();
    private final CompletableFuture<WebSocket> opened = new CompletableFuture<>();
    private volatile boolean closed;
    private volatile int largestMax = ConsumeOptions.MAX_BATCH;

    /** The JDK takes one message at a time, so each waits for the one before. Guarded by this. */
    private CompletableFuture<WebSocket> sent = opened;

    /** The number of receives so far, and the end of the last one. Guarded by this. */
    private long count;

    private CompletableFuture<?> previous = CompletableFuture.completedFuture(null);

    /** When the socket was opened, or last had a response. */
    private volatile long usedNanos;

    /** The response that is arriving. The JDK calls a listener's methods one after the other. */
    private byte[] response = new byte[0];

    private int length;

    /**
     * @param isAtLeader whether receives still belong to the URL of this socket
     * @param onTimeout called when a receive has no response within the timeout
     */
    ReceiveSocket(
            Duration timeout, BooleanSupplier isAtLeader, Runnable onTimeout, NodeWatch watch, Repeater repeater) {
        this(timeout, IDLE, isAtLeader, onTimeout, watch, repeater);
    }

    /** @param idle the socket closes when it has had no receive for this long */
    ReceiveSocket(
            Duration timeout,
            Duration idle,
            BooleanSupplier isAtLeader,
            Runnable onTimeout,
            NodeWatch watch,
            Repeater repeater) {
        this.timeout = timeout;
        this.idle = idle;
        this.isAtLeader = isAtLeader;
        this.onTimeout = onTimeout;
        this.watch = watch;
        this.repeater = repeater;
        watch.begin(abandon);
    }

    /** Returns the id for the handshake, from which the node derives the attempt of each receive. */
    String id() {
        return id;
    }

    /** Returns how many messages one receive may ask for, and acknowledge. */
    int largestMax() {
        return largestMax;
    }

    boolean wasOpened() {
        return opened.isDone();
    }

    /** Returns whether another socket has to take its place. */
    boolean isOver() {
        return closed || !isAtLeader.getAsBoolean();
    }

    /** The result fails only after a permanent fault, or if the consumer stops first. */
    CompletableFuture<Received> receive(ReceiveOptions options) {
        String request = Json.text(options.toJson());
        CompletableFuture<Received> messages = new CompletableFuture<>();
        CompletableFuture<Received> result;
        synchronized (this) {
            pending.add(messages);
            // If this fails, earlier responses may still be unread. The listener learns of the fault after them.
            sent = sent.thenCompose(socket -> socket.sendText(request, true));
            long number = ++count;
            CompletableFuture<?> before = previous;
            result = messages.orTimeout(timeout.plus(options.waitTime()).toNanos(), TimeUnit.NANOSECONDS)
                    .exceptionallyCompose(
                            failure -> repeat(ReceiveAttempt.ofSocket(id, number, options), failure, before));
            previous = result;
        }
        if (closed) {
            close();
        }
        return result;
    }

    private CompletableFuture<Received> repeat(ReceiveAttempt attempt, Throwable failure, CompletableFuture<?> before) {
        if (failure instanceof TimeoutException) {
            onTimeout.run();
            close();
        }
        return before.handleAsync(
                (received, earlierFailure) -> repeater.repeat(attempt).orElseThrow(), Transport.OWN_THREADS);
    }

    @Override
    public void onOpen(WebSocket socket) {
        socket.request(Long.MAX_VALUE);
        watch.heard();
        usedNanos = System.nanoTime();
        opened.complete(socket);
        closeWhenIdle();
    }

    /** Holds the lock, because the messages of a receive that left during the close would stay leased. */
    private synchronized void closeWhenIdle() {
        long leftNanos = idle.toNanos() - (pending.isEmpty() ? System.nanoTime() - usedNanos : 0);
        if (leftNanos <= 0) {
            close();
        } else if (!closed) {
            CompletableFuture.delayedExecutor(leftNanos, TimeUnit.NANOSECONDS, Transport.OWN_THREADS)
                    .execute(this::closeWhenIdle);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onBinary(WebSocket socket, ByteBuffer part, boolean last) {
        int end = length + part.remaining();
        if (end > response.length) {
            response = Arrays.copyOf(response, end + end / 2);
        }
        part.get(response, length, part.remaining());
        length = last ? 0 : end;
        watch.heard();
        usedNanos = System.nanoTime();
        CompletableFuture<Received> oldest = last ? pending.poll() : null;
        if (oldest != null) {
            complete(oldest, end);
        }
        return null;
    }

    private void complete(CompletableFuture<Received> receive, int bytes) {
        try {
            JsonBody.Streamed body = Json.read(response, bytes, JsonBody.Streamed.class);
            Received received = body.received();
            largestMax = Math.max(ConsumeOptions.MAX_BATCH, body.largestMax());
            receive.complete(received);
        } catch (IOException e) {
            receive.completeExceptionally(e);
        }
    }

    @Override
    public @Nullable CompletionStage<?> onClose(WebSocket socket, int code, String reason) {
        close();
        return null;
    }

    @Override
    public void onError(WebSocket socket, Throwable error) {
        close();
    }

    void close() {
        closed = true;
        watch.end(abandon);
        CompletableFuture<Void> unused = opened.thenAccept(WebSocket::abort);
        for (var receive = pending.poll(); receive != null; receive = pending.poll()) {
            receive.completeExceptionally(new IOException("the connection is closed"));
        }
    }
}

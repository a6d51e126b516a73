package dev.penstock.client;

import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Body of an endless response, read while it arrives. The next piece is requested when the last one was read, so that a
 * slow reader slows the server. Unlike the JDK's stream, it fails when the connection or its node is silent.
 */
final class LiveBody extends InputStream implements BodySubscriber<byte[]> {

    /** Three times the interval in which the server sends something. */
    private static final long SILENCE_SECONDS = 45;

    private static final List<ByteBuffer> END = List.of();

    private final BlockingQueue<List<ByteBuffer>> arrived = new LinkedBlockingQueue<>();
    private final CompletableFuture<Flow.Subscription> subscription = new CompletableFuture<>();
    private final NodeWatch watch;
    private final Runnable abandon = this::abandon;
    private volatile boolean isAbandoned;
    private Iterator<ByteBuffer> piece = Collections.emptyIterator();
    private ByteBuffer current = ByteBuffer.allocate(0);

    /** @param watch of the node that sends the body */
    LiveBody(NodeWatch watch) {
        this.watch = watch;
    }

    /** Completes the response as soon as its header has arrived. */
    @Override
    public CompletionStage<byte[]> getBody() {
        return CompletableFuture.completedStage(new byte[0]);
    }

    @Override
    public void onSubscribe(Flow.Subscription connection) {
        subscription.complete(connection);
        connection.request(1);
    }

    @Override
    public void onNext(List<ByteBuffer> buffers) {
        arrived.add(buffers);
    }

    @Override
    public void onError(Throwable failure) {
        arrived.add(END);
    }

    @Override
    public void onComplete() {
        arrived.add(END);
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        while (!current.hasRemaining()) {
            if (!piece.hasNext()) {
                List<ByteBuffer> next = next();
                if (next.isEmpty()) {
                    arrived.add(END);
                    return -1;
                }
                piece = next.iterator();
                subscription.join().request(1);
            }
            current = piece.next();
        }
        int count = Math.min(length, current.remaining());
        current.get(target, offset, count);
        return count;
    }

    private List<ByteBuffer> next() throws IOException {
        watch.begin(abandon);
        try {
            List<ByteBuffer> next = arrived.poll(SILENCE_SECONDS, TimeUnit.SECONDS);
            if (next == null) {
                throw new IOException("silent for " + SILENCE_SECONDS + " s");
            }
            if (next.isEmpty() && isAbandoned) {
                throw new NodeWatch.SilentException();
            }
            return next;
        } catch (InterruptedException e) {
            throw Requests.interrupted(e);
        } finally {
            watch.end(abandon);
        }
    }

    private void abandon() {
        isAbandoned = true;
        close();
    }

    /** Ends a waiting read. Any thread. */
    @Override
    public void close() {
        CompletableFuture<Void> unused = subscription.thenAccept(Flow.Subscription::cancel);
        arrived.add(END);
    }
}

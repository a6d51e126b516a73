package dev.penstock.replicator.postgres.connection;

import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Buffers and counts what a socket receives. A call reads from the socket at most once, and before it hands out anything, so a timeout loses
 * nothing. {@code BufferedInputStream} reads again while bytes are available, and on Java 25 even that read times out if its thread is
 * preempted. Thread-safe.
 */
final class SocketInput extends InputStream {

    private static final int BUFFER_BYTES = 32 << 10;

    private final InputStream socket;
    private final byte[] buffer = new byte[BUFFER_BYTES];
    private final AtomicLong received = new AtomicLong();
    private int next;
    private int end;

    SocketInput(InputStream socket) {
        this.socket = socket;
    }

    /** Does not wait for a read that is in progress. */
    long receivedBytes() {
        return received.get();
    }

    @Override
    public synchronized int read() throws IOException {
        return fill() ? buffer[next++] & 0xff : -1;
    }

    @Override
    public synchronized int read(byte[] into, int from, int length) throws IOException {
        if (length > 0 && !fill()) {
            return -1;
        }
        int count = Math.min(length, end - next);
        System.arraycopy(buffer, next, into, from, count);
        next += count;
        return count;
    }

    /** Returns false at the end of the stream. */
    private boolean fill() throws IOException {
        if (next == end) {
            end = Math.max(0, socket.read(buffer, 0, buffer.length));
            next = 0;
            received.addAndGet(end);
        }
        return next < end;
    }

    @Override
    public synchronized int available() throws IOException {
        return next < end ? end - next : socket.available();
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}

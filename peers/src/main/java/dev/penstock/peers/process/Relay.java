package dev.penstock.peers.process;

import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Puts ports of loopback at a distance, and notices connections that avoid it or TLS. Thread-safe.
 *
 * <p>It shares the cores with what is measured, so one thread does all the work. A selector cannot wait for less than a
 * millisecond. For shorter times the thread naps, and dates what has arrived meanwhile to the middle of the nap.
 */
public final class Relay implements AutoCloseable {
    private static final long NAP_NANOS = 250_000;
    private static final int WINDOW_BYTES = 4 << 20;
    private static final int TLS_HANDSHAKE = 22;
    private static final long POSTGRES_SSL_REQUEST = (8L << 32) | 80_877_103;
    private static final String ESTABLISHED = "01";

    private final Selector selector = Selector.open();
    private final Thread thread = new Thread(this::run, "relay");
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(256 << 10);
    private final Queue<Segment> inFlight =
            new PriorityQueue<>(Comparator.comparingLong(Segment::dueNanos).thenComparingLong(Segment::number));
    private final Set<Integer> targets = ConcurrentHashMap.newKeySet();
    private final Set<Integer> ownPorts = ConcurrentHashMap.newKeySet();
    private final Set<String> faults = ConcurrentHashMap.newKeySet();
    private final AtomicLong passed = new AtomicLong();
    private final AtomicLong lateNanos = new AtomicLong();
    private long reads;
    private volatile boolean closed;

    /** Sums since the start. A segment is late if the thread has had to wait for a core. */
    public record Totals(long cpuNanos, long segments, long lateNanos) {}

    private record Route(int target, long oneWayNanos) {}

    /** What one read has returned. It is empty at the end of the stream. */
    private record Segment(Direction direction, ByteBuffer bytes, long dueNanos, long number) {}

    public Relay() throws IOException {
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns a new port that leads to the target. */
    public int open(int target, Duration roundTrip) throws IOException {
        ServerSocketChannel server = ServerSocketChannel.open().bind(loopback(0));
        server.configureBlocking(false)
                .register(selector, SelectionKey.OP_ACCEPT, new Route(target, roundTrip.toNanos() / 2));
        targets.add(target);
        selector.wakeup();
        return server.socket().getLocalPort();
    }

    public Totals totals() {
        return new Totals(ThreadTime.nanos(thread.getName()), passed.get(), lateNanos.get());
    }

    /**
     * Fails if any connection has begun without TLS, or if an open one goes straight to a target.
     *
     * @param exempt the local ports of connections that may go straight
     */
    public void check(Set<Integer> exempt) throws IOException {
        for (Path table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
            for (String line : Files.exists(table) ? Files.readAllLines(table) : List.<String>of()) {
                // A number, the local address and port, the remote address and port, and the state
                String[] fields = line.strip().split("[ :]+", -1);
                if (fields[5].equals(ESTABLISHED)) {
                    int from = Integer.parseInt(fields[2], 16);
                    int to = Integer.parseInt(fields[4], 16);
                    if (targets.contains(to) && !ownPorts.contains(from) && !exempt.contains(from)) {
                        faults.add("a connection to port " + to + " bypasses the relay");
                    }
                }
            }
        }
        if (!faults.isEmpty()) {
            throw new IOException(String.join("; ", faults));
        }
    }

    private void run() {
        try (selector) {
            while (!closed) {
                long arrivalNanos = awaitWork();
                for (SelectionKey key : selector.selectedKeys()) {
                    if (key.attachment() instanceof Route route) {
                        connect(((ServerSocketChannel) key.channel()).accept(), route);
                    } else {
                        ((Direction) key.attachment()).ready(arrivalNanos);
                    }
                }
                selector.selectedKeys().clear();
                passDue();
            }
            for (SelectionKey key : selector.keys()) {
                key.channel().close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the time at which the selected keys count as having become ready. */
    private long awaitWork() throws IOException {
        long startNanos = System.nanoTime();
        long waitNanos = inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.element().dueNanos - startNanos;
        if (waitNanos >= 1_000_000) {
            selector.select(inFlight.isEmpty() ? 0 : waitNanos / 1_000_000);
            return System.nanoTime();
        }
        LockSupport.parkNanos(Math.min(waitNanos, NAP_NANOS));
        selector.selectNow();
        long now = System.nanoTime();
        return now - Math.min(now - startNanos, NAP_NANOS) / 2;
    }

    private void passDue() throws IOException {
        while (!inFlight.isEmpty() && inFlight.element().dueNanos <= System.nanoTime()) {
            Segment segment = inFlight.remove();
            passed.incrementAndGet();
            lateNanos.addAndGet(System.nanoTime() - segment.dueNanos);
            segment.direction.due.add(segment.bytes);
            segment.direction.write();
        }
    }

    private void connect(SocketChannel client, Route route) throws IOException {
        SocketChannel server = SocketChannel.open().bind(loopback(0));
        ownPorts.add(server.socket().getLocalPort());
        try {
            server.connect(loopback(route.target));
        } catch (IOException notListening) {
            client.close();
            return;
        }
        SelectionKey near = register(client);
        SelectionKey far = register(server);
        near.attach(new Direction(near, far, route, true));
        far.attach(new Direction(far, near, route, false));
    }

    private SelectionKey register(SocketChannel channel) throws IOException {
        channel.socket().setTcpNoDelay(true);
        return channel.configureBlocking(false).register(selector, SelectionKey.OP_READ);
    }

    private static InetSocketAddress loopback(int port) {
        return new InetSocketAddress("127.0.0.1", port);
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
    }

    /** One direction of a connection. It is attached to the key that it reads. */
    private final class Direction {
        private final SelectionKey from;
        private final SelectionKey to;
        private final Route route;
        private final Queue<ByteBuffer> due = new ArrayDeque<>();
        private boolean expectsHandshake;
        private boolean ended;
        private int heldBytes;

        Direction(SelectionKey from, SelectionKey to, Route route, boolean expectsHandshake) {
            this.from = from;
            this.to = to;
            this.route = route;
            this.expectsHandshake = expectsHandshake;
        }

        void ready(long arrivalNanos) throws IOException {
            if (from.isValid() && from.isWritable()) {
                ((Direction) to.attachment()).write();
            }
            if (from.isValid() && from.isReadable()) {
                read(arrivalNanos);
            }
        }

        private void read(long arrivalNanos) {
            try {
                ended = ((SocketChannel) from.channel()).read(buffer.clear()) < 0;
            } catch (IOException reset) {
                ended = true;
            }
            int length = buffer.flip().remaining();
            if (expectsHandshake && length > 0 && !(length == 8 && buffer.getLong(0) == POSTGRES_SSL_REQUEST)) {
                expectsHandshake = false;
                if (buffer.get(0) != TLS_HANDSHAKE) {
                    faults.add("a connection to port " + route.target + " has no TLS");
                }
            }
            if (ended || length > 0) {
                heldBytes += length;
                ByteBuffer bytes = ByteBuffer.allocate(length).put(buffer).flip();
                inFlight.add(new Segment(this, bytes, arrivalNanos + route.oneWayNanos, reads++));
                updateInterest();
            }
        }

        void write() throws IOException {
            try {
                for (ByteBuffer bytes = due.peek(); bytes != null; bytes = due.peek()) {
                    if (bytes.capacity() == 0) {
                        throw new EOFException();
                    }
                    heldBytes -= ((SocketChannel) to.channel()).write(bytes);
                    if (bytes.hasRemaining()) {
                        break;
                    }
                    due.remove();
                }
                updateInterest();
            } catch (IOException end) {
                from.channel().close();
                to.channel().close();
            }
        }

        private void updateInterest() {
            setInterest(from, SelectionKey.OP_READ, !ended && heldBytes < WINDOW_BYTES);
            setInterest(to, SelectionKey.OP_WRITE, !due.isEmpty());
        }

        private static void setInterest(SelectionKey key, int operation, boolean wanted) {
            key.interestOps(wanted ? (key.interestOps() | operation) : (key.interestOps() & ~operation));
        }
    }
}

package dev.penstock.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Puts a port of loopback at a distance, and counts round trips and bytes. It does not look at the bytes, so TLS passes.
 *
 * <p>Bytes of a client begin a new round trip if it has received a response to the previous one. So requests that are
 * sent together count once. A client that stalls for longer than the delay amid such requests gets a higher count.
 */
public final class DelayRelay implements AutoCloseable {

    private static final int READ_BYTES = 64 << 10;
    private static final int READS_IN_FLIGHT = 1_024;

    private final ServerSocket server = new ServerSocket(0, 256, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();
    private final List<AtomicInteger> roundTrips = new CopyOnWriteArrayList<>();
    private final List<Socket> forgotten = new CopyOnWriteArrayList<>();
    private final AtomicLong bytes = new AtomicLong();
    private volatile long oneWayNanos;
    private volatile long nanosPerByte;
    private volatile boolean losesResponses;

    /** What one read has returned. It is empty at the end of the stream. */
    @SuppressWarnings("ArrayRecordComponent")
    private record Segment(byte[] bytes, long dueNanos, int roundTrip) {}

    /** One side of a connection, with the latest round trip of which it has received bytes. */
    private record Side(Socket socket, AtomicInteger received) {}

    private interface Work {
        void run() throws IOException, InterruptedException;
    }

    public DelayRelay(int targetPort, Duration roundTrip) throws IOException {
        setRoundTrip(roundTrip);
        inBackground(() -> {
            while (!server.isClosed()) {
                connect(server.accept(), targetPort);
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    /** Changes the distance, also for open connections. */
    public void setRoundTrip(Duration roundTrip) {
        oneWayNanos = roundTrip.toNanos() / 2;
    }

    /** Limits each direction of each connection, also of the open ones. */
    public void setRate(int bytesPerSecond) {
        nanosPerByte = Duration.ofSeconds(1).toNanos() / bytesPerSecond;
    }

    /** Passes neither the bytes nor the end of the open connections any more. New connections work. */
    public void forgetConnections() {
        forgotten.addAll(sockets);
    }

    /** Passes no more bytes to the clients, also on new connections. Their requests still reach the server. */
    public void loseResponses() {
        losesResponses = true;
    }

    /** Returns the number of bytes that have passed in both directions. */
    public long bytes() {
        return bytes.get();
    }

    /** Returns the number of round trips that have reached the server, summed over all connections. */
    public int roundTrips() {
        return roundTrips.stream().mapToInt(AtomicInteger::get).sum();
    }

    /** Returns the number of round trips of the first connection alone. */
    public int roundTripsOfFirstConnection() {
        return roundTrips.getFirst().get();
    }

    private void connect(Socket accepted, int targetPort) throws IOException {
        Side client = new Side(accepted, new AtomicInteger());
        Side target;
        try {
            target = new Side(new Socket(InetAddress.getLoopbackAddress(), targetPort), new AtomicInteger());
        } catch (IOException e) {
            accepted.close();
            return;
        }
        sockets.addAll(List.of(client.socket(), target.socket()));
        roundTrips.add(target.received());
        pass(client, target, 1);
        pass(target, client, 0);
    }

    private void pass(Side from, Side to, int begunRoundTrips) {
        BlockingQueue<Segment> line = new ArrayBlockingQueue<>(READS_IN_FLIGHT);
        inBackground(() -> {
            byte[] buffer = new byte[READ_BYTES];
            try {
                for (int length; (length = from.socket().getInputStream().read(buffer)) > 0; ) {
                    int roundTrip = from.received().get() + begunRoundTrips;
                    line.put(new Segment(Arrays.copyOf(buffer, length), System.nanoTime() + oneWayNanos, roundTrip));
                }
            } finally {
                line.put(new Segment(new byte[0], 0, 0));
            }
        });
        inBackground(() -> {
            try {
                to.socket().setTcpNoDelay(true);
                for (Segment next = line.take(); next.bytes().length > 0; next = line.take()) {
                    deliver(next, to);
                }
            } finally {
                line.clear();
                if (!forgotten.contains(to.socket())) {
                    to.socket().close();
                }
            }
        });
    }

    private void deliver(Segment segment, Side to) throws IOException {
        waitUntil(segment.dueNanos());
        waitUntil(System.nanoTime() + segment.bytes().length * nanosPerByte);
        boolean isLost = losesResponses && to.socket().getLocalPort() == port();
        if (!isLost && !forgotten.contains(to.socket())) {
            to.received().set(segment.roundTrip());
            bytes.addAndGet(segment.bytes().length);
            to.socket().getOutputStream().write(segment.bytes());
        }
    }

    private static void waitUntil(long dueNanos) {
        while (dueNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(dueNanos - System.nanoTime());
        }
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(
                () -> {
                    try {
                        work.run();
                    } catch (IOException | InterruptedException e) {
                        // Closing a socket is what ends each of these threads.
                    }
                },
                "delay-relay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        for (Socket socket : sockets) {
            socket.close();
        }
    }
}

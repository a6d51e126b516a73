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
import java.util.concurrent.locks.LockSupport;

/**
 * Puts a port of loopback at a distance, and counts round trips. It does not look at the bytes, so TLS passes.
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
    private volatile long oneWayNanos;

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

    /** Returns the number of round trips that have reached the server, summed over all connections. */
    public int roundTrips() {
        return roundTrips.stream().mapToInt(AtomicInteger::get).sum();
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
            try (Socket socket = to.socket()) {
                socket.setTcpNoDelay(true);
                for (Segment next = line.take(); next.bytes().length > 0; next = line.take()) {
                    while (next.dueNanos() - System.nanoTime() > 0) {
                        LockSupport.parkNanos(next.dueNanos() - System.nanoTime());
                    }
                    to.received().set(next.roundTrip());
                    socket.getOutputStream().write(next.bytes());
                }
            } finally {
                line.clear();
            }
        });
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

package dev.penstock.testkit;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Hands out ports on loopback that nobody takes before the test binds them. They lie below those that the system chooses by itself, and
 * each JVM owns whole blocks of them, because it keeps the first port of each block bound until it ends. The port 100 above each one
 * belongs to the caller too, because a node has its Raft port there. Thread-safe.
 */
public final class FreePorts {
    /** Browsers and the {@code fetch} of Node.js refuse to connect to some ports, of which 10080 is the highest. */
    private static final int LOWEST = 10_200;

    /** The tests of the console and the launcher's rehearsal take higher ones. */
    private static final int HIGHEST = 20_000;

    private static final int RAFT_DISTANCE = 100;
    private static final int BLOCK = 2 * RAFT_DISTANCE;

    private static final List<ServerSocket> OWNED_BLOCKS = new ArrayList<>();
    private static int block = LOWEST - BLOCK;
    private static int next = LOWEST;

    private FreePorts() {}

    public static int one() {
        return row(1);
    }

    public static List<Integer> several(int count) {
        return Stream.generate(FreePorts::one).limit(count).toList();
    }

    /** Returns the first of this many ports in a row. */
    public static synchronized int row(int count) {
        while (true) {
            if (next + count > block + RAFT_DISTANCE) {
                takeNextBlock();
            }
            int first = next;
            next += count;
            // A program that is no test may listen there.
            if (IntStream.range(first, next).allMatch(port -> isFree(port) && isFree(port + RAFT_DISTANCE))) {
                return first;
            }
        }
    }

    private static void takeNextBlock() {
        for (block += BLOCK; block < HIGHEST; block += BLOCK) {
            Optional<ServerSocket> first = bind(block);
            if (first.isPresent()) {
                OWNED_BLOCKS.add(first.get());
                next = block + 1;
                return;
            }
        }
        throw new IllegalStateException("all ports from " + LOWEST + " to " + HIGHEST + " are given out");
    }

    /**
     * Returns whether nobody listens on the port at this moment. The probe itself does not listen: a process that another thread is starting
     * keeps a copy of it for a moment, which would hold the port.
     */
    public static boolean isFree(int port) {
        try (Socket probe = new Socket()) {
            probe.setReuseAddress(true);
            probe.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            return true;
        } catch (IOException taken) {
            return false;
        }
    }

    private static Optional<ServerSocket> bind(int port) {
        try {
            return Optional.of(new ServerSocket(port, 1, InetAddress.getLoopbackAddress()));
        } catch (IOException taken) {
            return Optional.empty();
        }
    }
}

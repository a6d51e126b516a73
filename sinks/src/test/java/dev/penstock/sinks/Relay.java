package dev.penstock.sinks;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;

/** Passes connections on to a port of loopback, or ends them while it is cut. Thread-safe. */
public final class Relay implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private final int targetPort;
    private final Greeting greeting;
    private final Requests requests;
    private boolean cut;

    /** Passes on the first bytes that the server sends on a connection, and may change them. */
    public interface Greeting {
        void pass(Socket server, Socket client) throws IOException;
    }

    /** Passes on all that a client sends on a connection, and then closes both sockets. */
    public interface Requests {
        void pass(Socket client, Socket server) throws IOException;
    }

    private interface Work {
        void run() throws IOException;
    }

    public Relay(int targetPort) throws IOException {
        this(targetPort, (target, client) -> {});
    }

    public Relay(int targetPort, Greeting greeting) throws IOException {
        this(targetPort, greeting, Relay::copy);
    }

    public Relay(int targetPort, Greeting greeting, Requests requests) throws IOException {
        this.greeting = greeting;
        this.requests = requests;
        this.targetPort = targetPort;
        inBackground(() -> {
            while (!server.isClosed()) {
                relay(server.accept());
            }
        });
    }

    public int port() {
        return server.getLocalPort();
    }

    private synchronized void relay(Socket client) throws IOException {
        if (cut) {
            client.close();
            return;
        }
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        sockets.addAll(List.of(client, target));
        inBackground(() -> requests.pass(client, target));
        inBackground(() -> {
            greeting.pass(target, client);
            copy(target, client);
        });
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    public synchronized void setCut(boolean isCut) throws IOException {
        cut = isCut;
        if (cut) {
            for (Socket socket : sockets) {
                socket.close();
            }
            sockets.clear();
        }
    }

    private static void inBackground(Work work) {
        Thread thread = new Thread(() -> {
            try {
                work.run();
            } catch (IOException e) {
                // Closing a socket is what ends each of these threads.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        server.close();
        setCut(true);
    }
}

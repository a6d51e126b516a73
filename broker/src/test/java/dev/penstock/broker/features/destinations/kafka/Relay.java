package dev.penstock.broker.features.destinations.kafka;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageUtil;

/** Passes connections on to a port of loopback, or ends them while it is cut. Thread-safe. */
final class Relay implements AutoCloseable {

    private final ServerSocket server = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final List<Socket> sockets = new ArrayList<>();
    private final int targetPort;
    private final Set<ApiKeys> hidden;
    private boolean cut;

    private interface Work {
        void run() throws IOException;
    }

    /** @param hidden the requests that the broker seems not to know */
    Relay(int targetPort, Set<ApiKeys> hidden) throws IOException {
        this.hidden = hidden;
        this.targetPort = targetPort;
        inBackground(() -> {
            while (!server.isClosed()) {
                relay(server.accept());
            }
        });
    }

    int port() {
        return server.getLocalPort();
    }

    private synchronized void relay(Socket client) throws IOException {
        if (cut) {
            client.close();
            return;
        }
        Socket target = new Socket(InetAddress.getLoopbackAddress(), targetPort);
        sockets.addAll(List.of(client, target));
        inBackground(() -> copy(client, target));
        inBackground(() -> {
            if (!hidden.isEmpty()) {
                hideRequests(target, client);
            }
            copy(target, client);
        });
    }

    /** The first response on each connection lists the requests that the broker knows. */
    private void hideRequests(Socket broker, Socket client) throws IOException {
        DataInputStream in = new DataInputStream(broker.getInputStream());
        ByteBuffer response = ByteBuffer.wrap(in.readNBytes(in.readInt()));
        int correlationId = response.getInt();
        short version = ApiKeys.API_VERSIONS.latestVersion();
        ApiVersionsResponseData known = new ApiVersionsResponseData(new ByteBufferAccessor(response), version);
        known.apiKeys().removeIf(request -> hidden.stream().anyMatch(key -> key.id == request.apiKey()));
        ByteBuffer body = MessageUtil.toByteBufferAccessor(known, version).buffer();
        client.getOutputStream()
                .write(ByteBuffer.allocate(8 + body.remaining())
                        .putInt(4 + body.remaining())
                        .putInt(correlationId)
                        .put(body)
                        .array());
    }

    private static void copy(Socket from, Socket to) throws IOException {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        }
    }

    synchronized void setCut(boolean isCut) throws IOException {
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

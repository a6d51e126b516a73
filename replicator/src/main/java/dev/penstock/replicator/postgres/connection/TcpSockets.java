package dev.penstock.replicator.postgres.connection;

import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;
import org.postgresql.core.PGStream;

/**
 * Makes the sockets of one connection, and finds the one beneath its TLS. Only that one tells whether more has arrived, and closes without
 * waiting for the server. The class is public because the driver creates it by its name. Thread-safe.
 */
public final class TcpSockets extends DriverSockets {

    /** The driver makes further sockets to try other hosts, and to cancel a statement. */
    private final List<Socket> sockets = new CopyOnWriteArrayList<>();

    /** Returns nothing if the connection is closed. */
    static Optional<Socket> beneath(PGStream stream) {
        int port = stream.getSocket().getLocalPort();
        return ((TcpSockets) stream.getSocketFactory())
                .sockets.stream()
                        .filter(socket -> socket.getLocalPort() == port)
                        .findFirst();
    }

    @Override
    public Socket createSocket() {
        Socket socket = new BufferedSocket();
        sockets.removeIf(Socket::isClosed);
        sockets.add(socket);
        return socket;
    }

    /** Postgres sends each change in a TLS record of its own, which Java would read with two system calls. */
    private static final class BufferedSocket extends Socket {

        private @Nullable InputStream input;

        /** TLS calls this when the driver gives up a silent server, and would then wait for that server once more. */
        @Override
        public void shutdownOutput() throws IOException {
            close();
        }

        @Override
        public synchronized InputStream getInputStream() throws IOException {
            if (input == null) {
                input = new SocketInput(super.getInputStream());
            }
            return input;
        }
    }
}

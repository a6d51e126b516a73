package dev.penstock.replicator.postgres.connection;

import java.net.Socket;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.postgresql.core.PGStream;

/**
 * Makes the sockets of one connection, and finds the one beneath its TLS. Only that one tells whether more has arrived, and closes without
 * waiting for the server. The class is public because the driver creates it by its name. Thread-safe.
 */
public final class TcpSockets extends DriverSockets {

    /** The driver makes further sockets to try other hosts, and to cancel a statement. */
    private final List<TcpSocket> sockets = new CopyOnWriteArrayList<>();

    /** Returns nothing if the connection is closed. */
    static Optional<TcpSocket> beneath(PGStream stream) {
        int port = stream.getSocket().getLocalPort();
        return ((TcpSockets) stream.getSocketFactory())
                .sockets.stream()
                        .filter(socket -> socket.getLocalPort() == port)
                        .findFirst();
    }

    @Override
    public Socket createSocket() {
        TcpSocket socket = new TcpSocket();
        sockets.removeIf(Socket::isClosed);
        sockets.add(socket);
        return socket;
    }
}

package dev.penstock.replicator.postgres.connection;

import dev.penstock.storage.model.ForeignText;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.postgresql.util.PSQLState;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The socket beneath the TLS of a connection to Postgres. Thread-safe. */
public final class TcpSocket extends Socket {

    private static final Logger LOG = LoggerFactory.getLogger(TcpSocket.class);

    private final List<Thread> threads = new CopyOnWriteArrayList<>();
    private volatile @Nullable SocketInput input;

    /** Keeps a connection alive. A failure is only logged, because the connection's owner meets it too. */
    public interface Task {
        void run() throws IOException, SQLException;
    }

    TcpSocket() {}

    public static TcpSocket of(Connection connection) throws SQLException {
        return TcpSockets.beneath(PendingFrame.streamOf(connection))
                .orElseThrow(
                        () -> new SQLException("the connection is closed", PSQLState.CONNECTION_FAILURE.getState()));
    }

    /** Returns how much has been read from this socket. */
    public long receivedBytes() {
        SocketInput read = input;
        return read == null ? 0 : read.receivedBytes();
    }

    /** Repeats a task until this socket is closed. It has a thread of its own, because a lost connection can block it. */
    public void repeat(String threadName, long intervalMillis, Task task) {
        Thread thread = new Thread(() -> repeatHere(intervalMillis, task), threadName);
        thread.setDaemon(true);
        threads.add(thread);
        thread.start();
    }

    private void repeatHere(long intervalMillis, Task task) {
        while (!isClosed()) {
            try {
                TimeUnit.MILLISECONDS.sleep(intervalMillis);
                task.run();
            } catch (IOException | SQLException | RuntimeException | VirtualMachineError e) {
                LOG.debug("a connection could not be kept alive", ForeignText.forLog(e));
            } catch (InterruptedException closed) {
                return;
            }
        }
    }

    /** Postgres sends each change in a TLS record of its own, which Java would read with two system calls if there were no buffer. */
    @Override
    public synchronized InputStream getInputStream() throws IOException {
        if (input == null) {
            input = new SocketInput(super.getInputStream());
        }
        return input;
    }

    /** TLS calls this when the driver gives up a silent server, and would then wait for that server once more. */
    @Override
    public void shutdownOutput() throws IOException {
        close();
    }

    @Override
    public synchronized void close() throws IOException {
        try {
            super.close();
        } finally {
            threads.forEach(Thread::interrupt);
        }
    }
}

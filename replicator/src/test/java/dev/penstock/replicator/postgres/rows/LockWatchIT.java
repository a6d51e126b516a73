package dev.penstock.replicator.postgres.rows;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.TcpSockets;
import dev.penstock.testkit.TestPostgres;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LockWatchIT {

    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void endThreads() {
        threads.shutdownNow();
    }

    @Test
    void shouldGiveWayOnEachConnectionBehindAProxyWithItsOwnProcessIds() throws Exception {
        try (TestPostgres postgres = TestPostgres.started();
                ServerSocket proxy = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
                Connection asking = postgres.connect();
                LockWatch locks = new LockWatch(asking)) {
            postgres.execute("create table t ()");
            for (int round = 0; round < 2; round++) {
                threads.execute(() -> relay(proxy, postgres.port()));
                try (Connection reading =
                        DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + proxy.getLocalPort()
                                + "/postgres?user=postgres&sslmode=disable&gssEncMode=disable&socketFactory="
                                + TcpSockets.class.getName())) {
                    Future<?> watch = locks.watch(reading);
                    Queries.script(reading, "begin; table t");

                    postgres.execute("set lock_timeout = '20s'; alter table t add c" + round + " int");

                    assertThat(locks.hasGivenWay()).isTrue();
                    watch.cancel(false);
                }
            }
        }
    }

    /** Passes one connection on, with another process id in the message BackendKeyData. */
    private void relay(ServerSocket proxy, int port) {
        try (Socket client = proxy.accept();
                Socket server = new Socket(InetAddress.getLoopbackAddress(), port)) {
            Future<?> unused = threads.submit(() -> {
                try (server) {
                    return client.getInputStream().transferTo(server.getOutputStream());
                }
            });
            DataInputStream from = new DataInputStream(server.getInputStream());
            DataOutputStream to = new DataOutputStream(client.getOutputStream());
            while (true) {
                byte type = from.readByte();
                int length = from.readInt();
                ByteBuffer message =
                        ByteBuffer.allocate(1 + length).put(type).putInt(length).put(from.readNBytes(length - 4));
                to.write((type == 'K' ? message.putInt(5, Integer.MAX_VALUE) : message).array());
            }
        } catch (IOException e) {
            // One side has ended the connection.
        }
    }
}

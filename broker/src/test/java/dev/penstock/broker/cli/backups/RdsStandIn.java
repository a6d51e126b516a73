package dev.penstock.broker.cli.backups;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Stands on loopback before a Postgres that trusts everybody, and asks for a token in clear text as RDS does. Checks no signature. */
final class RdsStandIn implements AutoCloseable {

    final List<String> tokens = new CopyOnWriteArrayList<>();
    volatile boolean admitsReplication = true;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    RdsStandIn(int postgresPort) throws IOException {
        threads.execute(() -> {
            try {
                while (true) {
                    Socket client = listener.accept();
                    threads.execute(() -> serve(client, postgresPort));
                }
            } catch (IOException closed) {
                threads.shutdown();
            }
        });
    }

    String address() {
        return "127.0.0.1:" + listener.getLocalPort();
    }

    private void serve(Socket client, int postgresPort) {
        try (client;
                Socket postgres = new Socket(InetAddress.getLoopbackAddress(), postgresPort)) {
            DataInputStream in = new DataInputStream(client.getInputStream());
            String startup = read(in);
            write(client, "R", "\0\0\0\3");
            in.readByte();
            String token = read(in);
            if (!token.startsWith(address() + "/?Action=connect&DBUser=postgres&")) {
                write(client, "E", "SFATAL\0C28000\0MPAM authentication failed\0\0");
            } else if (startup.contains("\0replication\0") && !admitsReplication) {
                write(client, "E", "SFATAL\0C28P01\0Mpassword authentication failed\0\0");
            } else {
                tokens.add(token);
                write(postgres, "", startup);
                threads.execute(() -> relay(postgres, client));
                relay(client, postgres);
            }
        } catch (IOException e) {
            // The client has gone before its login.
        }
    }

    private static void relay(Socket from, Socket to) {
        try (to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // One side has ended the connection.
        }
    }

    private static String read(DataInputStream in) throws IOException {
        return new String(in.readNBytes(in.readInt() - Integer.BYTES), StandardCharsets.ISO_8859_1);
    }

    private static void write(Socket to, String type, String content) throws IOException {
        DataOutputStream out = new DataOutputStream(to.getOutputStream());
        out.writeBytes(type);
        out.writeInt(content.length() + Integer.BYTES);
        out.writeBytes(content);
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}

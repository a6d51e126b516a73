package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class OpenFilesClusterIT {
    private static final int FILES = 1_024;
    private static final String TOKEN = "ADMIN.abcdefghijklmnopqrstuvwxyz";

    private static final String CONFIGURATION = """
            cluster: { id: files, secret: { value: a-secret-of-the-cluster-of-this-test-alone } }
            node: { id: n1, data_dir: data }
            http: { bind: '127.0.0.1:%d' }
            raft: { bind: '127.0.0.1:%d' }
            keys: [{ id: ADMIN, secret: { value: abcdefghijklmnopqrstuvwxyz }, scopes: [admin] }]
            limits: { connections_per_address: 2000, header_time: 5m, idle_time: 5m }
            %s
            """;

    private final List<Socket> sockets = new ArrayList<>();

    @Test
    void shouldRefuseClientsBeforeTheStoreLacksFiles(@TempDir Path home) throws Exception {
        List<Integer> ports = FreePorts.several(2);
        NodeSpec spec = ClusterPlan.node("n1", ports.get(0), ports.get(1), home, BrokerProgram.command());
        Files.writeString(
                spec.config(), CONFIGURATION.formatted(ports.get(0), ports.get(1), TestCluster.LONG_TIMEOUTS));
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n " + FILES + " && exec \"$@\"", "sh"));
        command.addAll(spec.command());
        ManagedProcess node = ManagedProcess.start("n1", command, home, spec.log());
        try {
            // A place that became free would go to whoever comes next, so each connection stays open until the end.
            Socket first = await().atMost(TestCluster.TIMEOUT)
                    .ignoreExceptionsInstanceOf(ConnectException.class)
                    .until(() -> connect(spec), Socket::isConnected);
            await().atMost(TestCluster.TIMEOUT)
                    .until(() -> ask(first, "/health/ready").startsWith("HTTP/1.1 200"));
            // The node has connected to its own address at its start.
            int taken = numberIn(ask(first, "/metrics"), "\npenstock_http_connections (\\d+)");
            for (int free = announcedConnections(spec) - taken; free > 0; free--) {
                assertThat(ask(connect(spec), "/v1/groups")).startsWith("HTTP/1.1 200");
            }

            assertRefusesAClient(spec);
            while (sockets.size() < FILES + 200) {
                connect(spec);
            }

            assertRefusesAClient(spec);
            assertThat(ask(connect(spec), "/health/ready")).startsWith("HTTP/1.1 200");
            assertThat(ask(first, "/v1/groups")).startsWith("HTTP/1.1 200");
            assertThat(Files.readString(spec.log()))
                    .contains("may open only " + FILES + " files")
                    .doesNotContain("Too many open files");
        } finally {
            for (Socket socket : sockets) {
                socket.close();
            }
            node.kill();
        }
    }

    private static int announcedConnections(NodeSpec node) throws IOException {
        return numberIn(Files.readString(node.log()), "takes at most (\\d+) HTTP connections");
    }

    private static int numberIn(String text, String pattern) {
        Matcher number = Pattern.compile(pattern).matcher(text);
        assertThat(number.find()).as("%s in %s", pattern, text).isTrue();
        return Integer.parseInt(number.group(1));
    }

    private void assertRefusesAClient(NodeSpec node) throws IOException {
        assertThat(ask(connect(node), "/v1/groups")).startsWith("HTTP/1.1 503").contains("may not open more files");
    }

    private Socket connect(NodeSpec node) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort());
        sockets.add(socket);
        socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
        return socket;
    }

    /** Returns the whole response, and leaves the connection open. */
    private static String ask(Socket socket, String path) throws IOException {
        String request = "GET %s HTTP/1.1\r\nHost: n1\r\nAuthorization: Bearer %s\r\n\r\n".formatted(path, TOKEN);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        DataInputStream in = new DataInputStream(socket.getInputStream());
        StringBuilder head = new StringBuilder();
        while (head.indexOf("\r\n\r\n") < 0) {
            head.append((char) in.readUnsignedByte());
        }
        byte[] body = in.readNBytes(numberIn(head.toString(), "(?i)content-length: (\\d+)"));
        return head + new String(body, StandardCharsets.UTF_8);
    }
}

package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ClusterPlan;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.NodeSpec;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
            """;

    private final List<Socket> sockets = new ArrayList<>();

    @Test
    void shouldRefuseClientsBeforeTheStoreLacksFiles(@TempDir Path home) throws Exception {
        List<Integer> ports = FreePorts.several(2);
        NodeSpec spec = ClusterPlan.node("n1", ports.get(0), ports.get(1), home, BrokerProgram.command());
        Files.writeString(spec.config(), CONFIGURATION.formatted(ports.get(0), ports.get(1)));
        List<String> command = new ArrayList<>(List.of("sh", "-c", "ulimit -n " + FILES + " && exec \"$@\"", "sh"));
        command.addAll(spec.command());
        ManagedProcess node = ManagedProcess.start("n1", command, home, spec.log());
        try {
            await().atMost(TestCluster.TIMEOUT)
                    .ignoreExceptionsInstanceOf(IOException.class)
                    .until(() -> ask(connect(spec), "/health/ready").startsWith("HTTP/1.1 200"));

            for (int client = 0; client < FILES + 200; client++) {
                connect(spec);
            }

            // The place of an earlier request becomes free only after its answer, so another client takes it.
            await().atMost(TestCluster.TIMEOUT).pollInSameThread().untilAsserted(() -> {
                connect(spec);
                assertThat(ask(connect(spec), "/v1/groups"))
                        .startsWith("HTTP/1.1 503")
                        .contains("may not open more files");
            });
            assertThat(ask(connect(spec), "/health/ready")).startsWith("HTTP/1.1 200");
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

    private Socket connect(NodeSpec node) throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.httpPort());
        sockets.add(socket);
        socket.setSoTimeout((int) TestCluster.TIMEOUT.toMillis());
        return socket;
    }

    private static String ask(Socket socket, String path) throws IOException {
        String request = "GET %s HTTP/1.1\r\nHost: n1\r\nAuthorization: Bearer %s\r\nConnection: close\r\n\r\n"
                .formatted(path, TOKEN);
        socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
        return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}

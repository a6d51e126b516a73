package dev.penstock.cluster.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.penstock.cluster.api.ClientBrokerApi;
import dev.penstock.local.NodeEnvironment;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DemoRunTest {
    @TempDir
    Path directory;

    @Test
    void shouldSayOnStandardErrorThatTheInfoFileCannotBeWrittenBeforeItStartsAnything() throws Exception {
        Path infoFile = Files.createFile(directory.resolve("file")).resolve("info.json");
        DemoOptions options = new DemoOptions(
                Optional.empty(),
                new NodeEnvironment(Set.of(), List.of()),
                Optional.empty(),
                1,
                1,
                0,
                false,
                false,
                Optional.of(infoFile),
                Optional.empty(),
                false);
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();

        int status = new DemoRun(options, print(out), print(err)).run();

        assertThat(status).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .startsWith("penstock demo: the info file " + infoFile + " cannot be written")
                .contains("name another --info-file");
        assertThat(out.toString(StandardCharsets.UTF_8)).isEmpty();
    }

    @Test
    void shouldGoOnWhileNodesRefuseToNameTheLeader() throws Exception {
        HttpServer node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.createContext("/", exchange -> {
            exchange.sendResponseHeaders(500, -1);
            exchange.close();
        });
        node.start();
        try {
            String url = "http://127.0.0.1:" + node.getAddress().getPort();

            assertThat(Demo.leader(List.of(new ClientBrokerApi(url, "key.secret"))))
                    .isEmpty();
        } finally {
            node.stop(0);
        }
    }

    private static PrintStream print(ByteArrayOutputStream to) {
        return new PrintStream(to, true, StandardCharsets.UTF_8);
    }
}

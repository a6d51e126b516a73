package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.testkit.DelayRelay;
import dev.penstock.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.ReceiveMessageResponse;

/**
 * Runs deploy/haproxy.cfg in front of two nodes and one that is down. Only its addresses are replaced. The SDK has no timeout, so a
 * request that the balancer leaves at a silent node never ends.
 */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HaproxyIT {

    private static final Duration LONG = Duration.ofSeconds(60);

    private final TestNode first = TestNode.start("n1", new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE));
    private final TestNode second =
            TestNode.start("n2", new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE));
    private final DelayRelay toFirst = new DelayRelay(first.port(), Duration.ZERO);
    private final int port = FreePorts.one();
    private final SqsClient sqs = SqsClient.builder()
            .endpointOverride(URI.create("http://127.0.0.1:" + port))
            .region(Region.US_EAST_1)
            .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create("ADMIN", TestNode.SECRET)))
            .httpClientBuilder(UrlConnectionHttpClient.builder().socketTimeout(Duration.ZERO))
            .build();
    private @Nullable Process haproxy;
    private Path log = Path.of("");

    HaproxyIT() throws IOException {}

    /** Only the first node is ready then. */
    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Optional<Path> program = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "haproxy"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "haproxy is not installed");
        second.leader.leaderless();
        String shipped = Files.readString(Path.of("..", "deploy", "haproxy.cfg"))
                .replace("bind :7800", "bind 127.0.0.1:" + port)
                .replace(" n1:7800", " 127.0.0.1:" + toFirst.port())
                .replace(" n2:7800", " 127.0.0.1:" + second.port())
                .replace(" n3:7800", " 127.0.0.1:" + FreePorts.one());
        Path file = Files.writeString(directory.resolve("haproxy.cfg"), shipped);
        log = directory.resolve("log");
        haproxy = new ProcessBuilder(program.get().toString(), "-db", "-f", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        awaitState("ready/n2", "DOWN");
        awaitState("ready/n1", "UP");
    }

    /** HAProxy logs each change, and takes a server to be up at first. */
    private void awaitState(String server, String state) {
        String change = "Server " + server + " is ";
        await().atMost(LONG).untilAsserted(() -> {
            String logged = change + "UP\n" + Files.readString(log);
            assertThat(logged.substring(logged.lastIndexOf(change))).startsWith(change + state);
        });
    }

    @AfterEach
    void stop() throws InterruptedException, IOException {
        if (haproxy != null) {
            haproxy.destroyForcibly().waitFor();
        }
        sqs.close();
        toFirst.close();
        first.close();
        second.close();
    }

    private CompletableFuture<ReceiveMessageResponse> receive() {
        return CompletableFuture.supplyAsync(
                () -> sqs.receiveMessage(request -> request.queueUrl("orders").waitTimeSeconds(20)),
                Thread::startVirtualThread);
    }

    @Test
    void shouldMoveAnSdkFromANodeThatFallsSilent() {
        // given a receive that waits at the first node
        CompletableFuture<ReceiveMessageResponse> received = receive();
        await().atMost(LONG).until(() -> first.pending.get() > 0);
        second.groups.insert(1);
        second.leader.leads("n2");
        awaitState("ready/n2", "UP");

        toFirst.setRoundTrip(Duration.ofHours(1));

        assertThat(received.join().messages()).hasSize(1);
    }

    /** The request needs no leader, so that its response shows that the balancer has passed it on. */
    @Test
    void shouldPassRequestsOnWhileNoNodeIsReady() throws IOException {
        first.leader.leaderless();
        awaitState("ready/n1", "DOWN");

        URI live = URI.create("http://127.0.0.1:" + port + "/health/live");

        try (InputStream body = live.toURL().openStream()) {
            assertThat(body).hasContent("{\"status\":\"ok\"}");
        }
    }
}

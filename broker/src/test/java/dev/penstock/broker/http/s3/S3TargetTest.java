package dev.penstock.broker.http.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.penstock.broker.http.auth.S3Signer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Responses that a healthy server does not give. */
class S3TargetTest {

    private final Queue<Integer> statuses = new ConcurrentLinkedQueue<>();
    private HttpServer server;
    private S3Target target;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(statuses.remove(), 0);
                exchange.getResponseBody().write("<!doctype html><p>Hello".getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
        target = new S3Target(
                URI.create("s3://vault"),
                URI.create("http://127.0.0.1:" + server.getAddress().getPort()),
                new S3Signer("id", () -> "secret", "us-east-1"),
                Optional.empty());
    }

    @AfterEach
    void stop() {
        target.close();
        server.stop(0);
    }

    @Test
    void shouldRepeatARequestAfterAServerError() throws IOException {
        statuses.addAll(List.of(503, 200));

        target.write("data/a", new byte[1]);

        assertThat(statuses).isEmpty();
    }

    @Test
    void shouldNotTakeAWebPageForAnEmptyBucketOrAMissingFile() {
        statuses.addAll(List.of(200, 404));

        assertThatThrownBy(() -> target.list("backups/")).hasMessageContaining("check the endpoint");
        assertThatThrownBy(() -> target.read("data/a")).hasMessageContaining("404");
    }
}

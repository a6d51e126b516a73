package dev.penstock.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;

/** Runs consumers against a server that describes one group, and has no messages. */
@Timeout(60)
class ConsumersTest {

    private static final String INSERTS = "{\"visibility_timeout\":\"30s\",\"filter\":{\"actions\":[\"insert\"]}}";
    private static final String DELETES = INSERTS.replace("insert", "delete");

    record Order(long id) {}

    static class Invoices {
        @PenstockListener("invoices")
        void handle(Order order) {}
    }

    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final CompletableFuture<String> received = new CompletableFuture<>();
    private final CompletableFuture<String> exited = new CompletableFuture<>();
    private HttpServer server;

    /** It is empty while the cluster is away. */
    private volatile String group = INSERTS;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        URI url = URI.create("http://127.0.0.1:" + server.getAddress().getPort());
        context.registerBean(
                PenstockClient.class,
                () -> new PenstockClient(
                        List.of(url), "id.secret", ClientOptions.defaults().withRetryFor(Duration.ZERO)));
        context.registerBean(Consumers.Exit.class, () -> exited::complete, definition -> definition.setPrimary(true));
        context.register(PenstockAutoConfiguration.class);
    }

    private void respond(HttpExchange exchange) throws IOException {
        if (exchange.getRequestURI().getPath().endsWith("/receive")) {
            received.complete(exchange.getRequestURI().getPath());
        }
        String now = exchange.getRequestMethod().equals("GET") ? group : "";
        byte[] body = (now.isEmpty() ? "{\"code\":\"BUSY\"}" : now).getBytes(UTF_8);
        exchange.sendResponseHeaders(now.isEmpty() ? 429 : 200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    @AfterEach
    void close() {
        context.close();
        server.stop(0);
    }

    @Test
    void shouldNeitherStartNorReceiveIfTheGroupDeliversOtherActions() {
        group = DELETES;
        context.register(Invoices.class);

        assertThatThrownBy(context::refresh)
                .cause()
                .hasMessageContainingAll("'invoices'", "Invoices.handle", "also delivers [delete]");

        assertThat(received).isNotDone();
    }

    @Test
    void shouldCheckTheGroupWhenTheClusterIsBack() {
        group = "";
        context.register(Invoices.class);
        context.refresh();

        group = DELETES;

        assertThat(exited.join()).isEqualTo("invoices");
        assertThat(context.getBean(Consumers.class).report().isUp()).isFalse();
        assertThat(received).isNotDone();
    }

    @Test
    void shouldRunTheListenerOfABeanThatIsCreatedAfterTheStart() {
        context.refresh();
        context.register(Invoices.class);

        assertThat(context.getBean(Invoices.class)).isNotNull();

        assertThat(received.join()).isEqualTo("/v1/groups/invoices/receive");
    }
}

package dev.penstock.broker.http.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.TestNode;
import dev.penstock.testkit.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sqs.SqsClient;
import software.amazon.awssdk.services.sqs.model.Message;

/** Runs the configuration without TLS in docs/production/proxy.md with a follower in the place of HAProxy. Only its addresses are replaced. */
@Tag("slow")
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class NginxIT {

    private static final Path PAGE = Path.of("..", "docs", "production", "proxy.md");

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ProxiedNodes nodes;
    private @Nullable Process nginx;
    private String endpoint = "";

    NginxIT() throws IOException {
        nodes = new ProxiedNodes(HttpLimits.defaults(), "127.0.0.1");
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        Optional<Path> program = Stream.of((System.getenv("PATH") + ":/usr/sbin").split(File.pathSeparator))
                .map(folder -> Path.of(folder, "nginx"))
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "nginx is not installed");
        int port = FreePorts.one();
        endpoint = "http://127.0.0.1:" + port + "/penstock";
        Path file = Files.writeString(directory.resolve("nginx.conf"), configuration(port));
        Path log = directory.resolve("log");
        nginx = new ProcessBuilder(program.get().toString(), "-p", directory + "/", "-c", file.toString())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(directory.resolve("pid"))
                        .as(Files.readString(log))
                        .exists());
    }

    private String configuration(int port) throws IOException {
        String page = Files.readString(PAGE);
        int start = page.lastIndexOf("```nginx\n") + "```nginx\n".length();
        String documented = page.substring(start, page.indexOf("```", start))
                .replace("127.0.0.1:7800", "127.0.0.1:" + nodes.follower.port())
                .replace("listen 8080", "listen 127.0.0.1:" + port);
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path " + kind + ";\n")
                .collect(Collectors.joining());
        return "daemon off; master_process off; pid pid; error_log stderr; events {}\nhttp {\naccess_log off;\n"
                + temporary + documented + "}\n";
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (nginx != null) {
            nginx.destroyForcibly().waitFor();
        }
        nodes.close();
    }

    private HttpRequest.Builder request(String target) {
        return HttpRequest.newBuilder(URI.create(endpoint + target)).header("Authorization", TestNode.ADMIN);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "/"})
    void shouldServeAnSdkUnderPortAndPrefix(String end) {
        try (SqsClient sqs = SqsClient.builder()
                .endpointOverride(URI.create(endpoint + end))
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create("ADMIN", TestNode.SECRET)))
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .build()) {
            String url = sqs.createQueue(queue -> queue.queueName("jobs")).queueUrl();
            sqs.sendMessage(message -> message.queueUrl(url).messageBody("hello"));

            assertThat(url).isEqualTo(endpoint + "/000000000000/jobs");
            assertThat(sqs.receiveMessage(receive -> receive.queueUrl(url).waitTimeSeconds(20))
                            .messages())
                    .extracting(Message::body)
                    .containsExactly("hello");
        }
    }

    @Test
    void shouldPassOnAnEventWhileTheStreamIsOpen() throws Exception {
        HttpRequest follow = request("/v1/streams/main?live=sse&offset=now").build();
        try (Stream<String> lines =
                http.send(follow, HttpResponse.BodyHandlers.ofLines()).body()) {
            nodes.follower.log.append(1);

            assertThat(lines.filter(line -> line.contains("\"id\":\"e0\"")).findFirst())
                    .isPresent();
        }
    }

    @Test
    void shouldAuditTheClientAndNotWhatItClaims() throws Exception {
        InetAddress client = InetAddress.getByName("127.0.0.2");
        try (Socket socket = new Socket("127.0.0.1", URI.create(endpoint).getPort(), client, 0)) {
            String denied = "GET /penstock/v1/groups HTTP/1.0\r\nHost: proxy\r\nX-Forwarded-For: 192.0.2.1\r\n\r\n";
            socket.getOutputStream().write(denied.getBytes(StandardCharsets.US_ASCII));
            assertThat(socket.getInputStream().readAllBytes()).asString().startsWith("HTTP/1.1 401");
        }

        assertThat(http.send(request("/v1/audit?outcome=denied").build(), HttpResponse.BodyHandlers.ofString())
                        .body())
                .contains("\"address\":\"127.0.0.2\"")
                .doesNotContain("192.0.2.1");
    }

    @Test
    void shouldKeepThePrefixInTheLocationOfANewKey() throws Exception {
        HttpRequest create = request("/v1/keys")
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString("{\"id\":\"APP\",\"scopes\":[\"monitor\"]}"))
                .build();

        assertThat(http.send(create, HttpResponse.BodyHandlers.ofString())
                        .headers()
                        .firstValue("Location"))
                .contains("/penstock/v1/keys/APP");
    }
}

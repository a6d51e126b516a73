package dev.penstock.broker.features.destinations.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.node.api.ApiDocument;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** Errors of a real Postgres reach an administrator whole, but neither the log nor the scopes {@code view} and {@code monitor}. */
@Tag("slow")
@OnSharedCluster
class QuotedRowsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final String VALUE = "classified value";
    private static final String WORDS_OF_DESTINATION = "FATAL";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Logger logger = (Logger) LoggerFactory.getLogger("dev.penstock");
    private final Level usualLevel = logger.getLevel();
    private final List<String> log = new CopyOnWriteArrayList<>();
    private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {
        @Override
        protected void append(ILoggingEvent event) {
            log.add(event.getFormattedMessage() + ThrowableProxyUtil.asString(event.getThrowableProxy()));
        }
    };

    private InProcessCluster cluster;
    private int follower;

    @BeforeEach
    void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        follower = cluster.follower();
        appender.start();
        logger.addAppender(appender);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void stop() throws Exception {
        logger.setLevel(usualLevel);
        logger.detachAppender(appender);
    }

    @Test
    void shouldShowTheWordsOfPostgresOnlyToAnAdministrator() throws Exception {
        await().atMost(TIMEOUT)
                .until(() ->
                        Json.trustedObject(cluster.get(follower, "/v1/cluster").getBytes(UTF_8))
                                        .path("feature_level")
                                        .asInt()
                                > 1);
        List<String> tokens = List.of(token("view"), token("monitor"));

        failSinkAndBackfill();
        cluster.postgres()
                .execute(
                        "alter table notes replica identity full",
                        "alter publication penstock set table notes where (cardinality(parse_ident(note)) > 0)",
                        "insert into notes values (2, '" + VALUE + "')");
        awaitAlert("not a valid identifier: \\\"" + VALUE);

        for (String token : tokens) {
            assertThat(everyResponse(token))
                    .contains("backfill_failed", "SQLSTATE 22P02", "sink_disabled", "cannot connect")
                    .doesNotContain(VALUE, WORDS_OF_DESTINATION);
        }
        assertThat(String.join("\n", log))
                .contains("SQLSTATE 22P02", "SQLSTATE 22023", "Sink copy is disabled: cannot connect")
                .doesNotContain(VALUE, WORDS_OF_DESTINATION);
        cluster.postgres().execute("alter role " + TestCluster.ROLE + " nologin");
        assertThat(cluster.get(follower, "/v1/sources/main/tables")).contains("not permitted to log in");
        assertThat(get(tokens.get(0), "/v1/sources/main/tables"))
                .contains("SQLSTATE 28000")
                .doesNotContain("not permitted");
    }

    private void failSinkAndBackfill() throws Exception {
        post(
                "/v1/sinks",
                "{'name':'copy','type':'postgres','database':'" + cluster.sourceUrl() + "_missing','password':'"
                        + TestCluster.PASSWORD + "'}");
        cluster.postgres()
                .execute(
                        "grant select on notes to " + TestCluster.ROLE,
                        "insert into notes values (1, '" + VALUE + "')");
        post("/v1/sources/main/backfills", "{'table':'public.notes','where':'note::int > 0'}");
        awaitAlert(VALUE);
        awaitAlert(WORDS_OF_DESTINATION);
    }

    private void awaitAlert(String text) {
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(cluster.get(follower, "/v1/alerts")).contains(text));
    }

    private String everyResponse(String token) throws Exception {
        StringBuilder all = new StringBuilder();
        for (ApiDocument.Operation operation : ApiDocument.read().operations()) {
            if (operation.method().equals("GET") && !operation.path().startsWith("/openapi")) {
                String path = operation
                        .path()
                        .replaceAll("\\{(source|stream)}", "main")
                        .replaceAll("\\{(group|sink)}", "copy")
                        .replaceAll("\\{\\w+}", "0");
                all.append(get(token, path)).append('\n');
            }
        }
        return all.toString();
    }

    private String token(String scope) throws Exception {
        return Json.trustedObject(
                        post("/v1/keys", "{'scopes':['" + scope + "']}").getBytes(UTF_8))
                .path("token")
                .asText();
    }

    private String post(String path, String body) throws Exception {
        HttpResponse<String> response = cluster.send(follower, "POST", path, body.replace('\'', '"'));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    private String get(String token, String path) throws Exception {
        HttpRequest request = HttpRequest.newBuilder(cluster.uri(follower, path))
                .header("Authorization", "Bearer " + token)
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode()).as(path).isNotEqualTo(500);
        return response.body();
    }
}

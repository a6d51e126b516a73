package dev.penstock.broker.features.destinations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.AppenderBase;
import dev.penstock.broker.features.destinations.QuotingServer.Protocol;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.node.api.ApiDocument;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/**
 * Plants a marked value in rows, and makes a source, a backfill and a sink of each type fail with errors that quote it. An administrator
 * sees the value, but neither the log nor the scopes {@code view} and {@code monitor} do.
 */
@Tag("slow")
@OnSharedCluster
class QuotedRowsIT {

    private static final Duration TIMEOUT = Duration.ofMinutes(1);

    /** It is also a legal name of a table, a topic and an index, and a legal code of an error. */
    private static final String VALUE = "classified_value";

    private static final String WORDS_OF_DESTINATION = "FATAL";

    private final HttpClient http = HttpClient.newHttpClient();
    private final Logger logger = (Logger) await("the start of the logging, which another test may have begun")
            .until(() -> LoggerFactory.getLogger("dev.penstock"), Logger.class::isInstance);
    private final Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
    private final List<String> sinks = new ArrayList<>();
    private final Map<String, QuotingServer> servers = new HashMap<>();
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
        root.addAppender(appender);
        logger.setLevel(Level.DEBUG);
    }

    @AfterEach
    void stop() throws Exception {
        logger.setLevel(usualLevel);
        root.detachAppender(appender);
        for (QuotingServer server : servers.values()) {
            server.close();
        }
    }

    @Test
    void shouldShowQuotedValuesOnlyToAnAdministrator() throws Exception {
        await().atMost(TIMEOUT)
                .until(() ->
                        Json.trustedObject(cluster.get(follower, "/v1/cluster").getBytes(UTF_8))
                                        .path("feature_level")
                                        .asInt()
                                > 1);
        List<String> tokens = List.of(token("view"), token("monitor"));

        failSinksAndBackfill();
        cluster.postgres()
                .execute(
                        "alter table notes replica identity full",
                        "alter publication penstock set table notes where (cardinality(parse_ident(note)) > 0)",
                        "insert into notes values (2, '" + VALUE + " 2')");
        awaitAlert("not a valid identifier: \\\"" + VALUE);

        for (String token : tokens) {
            assertThat(everyResponse(token))
                    .contains("backfill_failed", "SQLSTATE 22P02", "sink_disabled", "cannot connect")
                    .contains("sink_held", "a trigger raised an error (SQLSTATE P0001)")
                    .doesNotContainIgnoringCase(VALUE)
                    .doesNotContain(WORDS_OF_DESTINATION);
        }
        assertThat(get(tokens.get(0), "/v1/webhooks/webhook-broken_http/attempts"))
                .contains("not valid HTTP/1.1");
        assertThat(String.join("\n", log))
                .contains("SQLSTATE 22P02", "SQLSTATE 22023", "Sink copy is disabled: cannot connect")
                .doesNotContainIgnoringCase(VALUE)
                .doesNotContain(WORDS_OF_DESTINATION);
        cluster.postgres().execute("alter role " + TestCluster.ROLE + " nologin");
        assertThat(cluster.get(follower, "/v1/sources/main/tables")).contains("not permitted to log in");
        assertThat(get(tokens.get(0), "/v1/sources/main/tables"))
                .contains("SQLSTATE 28000")
                .doesNotContain("not permitted");
    }

    private void addSinks(String type) throws Exception {
        String aws = "'endpoint':'http://%1$s','access_key_id':'KEY','secret_access_key':'made-up',";
        switch (type) {
            case "postgres" -> addPostgresSinks();
            case "kafka" ->
                addQuoted(
                        type,
                        Protocol.KAFKA,
                        "'brokers':['%s'],'sasl':'plain','user':'u','password':'made-up','topic':'record.note','accept':['missing_old_values']");
            case "elasticsearch", "opensearch", "meilisearch", "typesense" ->
                addQuoted(
                        type,
                        Protocol.JSON,
                        "'endpoint':'http://%s','api_key':'made-up','accept':['unordered_destination']");
            case "sqs" ->
                addQuoted(
                        type,
                        Protocol.JSON,
                        aws + "'region':'eu-north-1','queue_url':'http://%1$s/123456789012/q','ordering':'none'");
            case "sns" ->
                addQuoted(
                        type,
                        Protocol.XML,
                        aws + "'topic_arn':'arn:aws:sns:eu-north-1:123456789012:t','ordering':'none'");
            case "archive" -> addQuoted(type, Protocol.XML, aws + "'target':'s3://lake'");
            case "redis" -> addQuoted(type, Protocol.REDIS, "'endpoint':'redis://%s'");
            case "rabbitmq" -> addQuoted(type, Protocol.AMQP, "'endpoint':'amqp://guest:guest@%s','queue':'q'");
            case "nats" -> addQuoted(type, Protocol.NATS, "'endpoint':'nats://%s'");
            case "webhook" -> {
                addQuoted(type, Protocol.JSON, "'url':'http://%s'");
                addQuoted(type, Protocol.BROKEN_HTTP, "'url':'http://%s'");
            }
            default -> throw new AssertionError("this test needs a failing destination for the type of sink " + type);
        }
    }

    /** One cannot log in, and the other has its row refused by a trigger. */
    private void addPostgresSinks() throws Exception {
        cluster.postgres()
                .execute(
                        "create schema copies authorization " + TestCluster.ROLE,
                        "grant create on database " + TestPostgres.DATABASE + " to " + TestCluster.ROLE,
                        "create table copies.notes (like notes including all)",
                        "alter table copies.notes owner to " + TestCluster.ROLE,
                        "create function refuse() returns trigger language plpgsql as $$ begin raise '%', new.note using column = new.note; end $$",
                        "create trigger refuse before insert on copies.notes for each row execute function refuse()");
        String login = "'password':'" + TestCluster.PASSWORD + "','database':'" + cluster.sourceUrl();
        addSink("copy", "postgres", login + "_missing'");
        addSink("refused", "postgres", login + "','target_schema':'copies','accept':['destination_rules']");
    }

    private void addQuoted(String type, Protocol protocol, String settings) throws Exception {
        String name = type + "-" + protocol.name().toLowerCase(Locale.ROOT);
        servers.put(name, new QuotingServer(protocol, VALUE));
        addSink(name, type, settings.formatted(servers.get(name).address()));
    }

    private void addSink(String name, String type, String settings) throws Exception {
        post("/v1/sinks", "{'name':'" + name + "','type':'" + type + "','filter':{'tables':['*.*']}," + settings + "}");
        sinks.add(name);
    }

    private void failSinksAndBackfill() throws Exception {
        for (SinkType type : SinkTypes.ALL) {
            addSinks(type.name());
        }
        cluster.postgres()
                .execute(
                        "grant select on notes to " + TestCluster.ROLE,
                        "insert into notes values (1, '" + VALUE + "')");
        post(
                "/v1/sources/main/backfills",
                "{'table':'public.notes','where':'note::int > 0','accept':['shared_backfill']}");
        for (String sink : sinks) {
            await(sink)
                    .atMost(TIMEOUT)
                    .untilAsserted(() -> assertThat(cluster.get(follower, "/v1/sinks/" + sink))
                            .containsPattern("\"(failure|reason)\":\""));
        }
        assertThat(servers)
                .allSatisfy((sink, server) ->
                        assertThat(server.hasQuoted()).as(sink).isTrue());
        awaitAlert("for type integer: \\\"" + VALUE);
        awaitAlert("column " + VALUE);
        assertThat(cluster.get(follower, "/v1/sinks/refused")).contains(VALUE);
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
                String path = operation.path().replaceAll("\\{(source|stream)}", "main");
                for (String ofSink : sinks.stream()
                        .map(sink -> path.replaceAll("\\{(group|sink|webhook)}", sink))
                        .distinct()
                        .toList()) {
                    String response = get(token, ofSink.replaceAll("\\{\\w+}", "0"));
                    all.append(response).append('\n');
                    if (response.contains("\"FORBIDDEN\"")) {
                        break;
                    }
                }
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

    /** Some destinations take longer to fail than a request waits for their inspection. The manual says to repeat it then. */
    private String post(String path, String body) throws Exception {
        String json = body.replace('\'', '"');
        HttpResponse<String> response =
                await().until(() -> cluster.send(follower, "POST", path, json), sent -> sent.statusCode() != 503);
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

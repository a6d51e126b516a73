package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.RawClient.RawResponse;
import dev.penstock.broker.http.TestNode;
import dev.penstock.sinks.types.SinkTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tries every ability of every kind of consumer. The node runs no sinks, so nothing is sent to their destinations. */
class ConsumerKindsApiTest {

    private static final String ALL_TABLES = "'filter':{'tables':['*.*']}";

    private static final Path PAGE = Path.of("..", "docs", "reference", "http-api.md");

    @TempDir
    Path archives;

    private TestNode node;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        InMemoryGroups groups = new InMemoryGroups();
        groups.sinkTypes = SinkTypes.ALL;
        node = TestNode.start("n1", groups);
        client = node.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    @ParameterizedTest
    @EnumSource
    void shouldAcceptWhatItAnnouncesAndRefuseTheRest(ConsumerKind kind) throws IOException {
        for (Ability ability : EnumSet.complementOf(EnumSet.of(Ability.REPLAY))) {
            String name = ability.word();
            RawResponse created = create(kind, name);
            assertThat(created.status()).as(created.text()).isIn(200, 201);
            JsonNode before = get("/v1/groups/" + name);

            RawResponse response = use(ability, name);

            if (abilitiesOf(before).contains(ability.word())) {
                assertThat(response.status())
                        .as("%s: %s", ability, response.text())
                        .isIn(200, 201);
            } else {
                assertThat(response.status())
                        .as("%s: %s", ability, response.text())
                        .isEqualTo(ability == Ability.RECEIVE ? 403 : 400);
                assertThat(response.text()).contains(refusalOf(kind, ability, name));
                assertThat(get("/v1/groups/" + name)).isEqualTo(before);
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldAnnounceWhatTheManualLists(ConsumerKind kind) throws IOException {
        List<String> listed = Files.readString(PAGE)
                .split("### Kinds of consumer|A request that needs another ability", -1)[1]
                .lines()
                .map(line -> line.split("\\|", -1))
                .filter(cells -> cells.length > 3 && cells[3].contains("`" + kind.word() + "`"))
                .map(cells -> cells[1].strip().replace("`", ""))
                .toList();
        create(kind, "one");

        JsonNode group = get("/v1/groups/one");

        assertThat(group.get("kind").asText()).isEqualTo(kind.word());
        assertThat(abilitiesOf(group)).isNotEmpty().isEqualTo(listed);
    }

    @Test
    void shouldDescribeAnArchiveAlikeAsATypeAndAsASink() throws IOException {
        create(ConsumerKind.ARCHIVE, "lake");

        JsonNode type = get("/v1/sink-types")
                .get("types")
                .valueStream()
                .filter(one -> one.get("name").asText().equals("archive"))
                .findFirst()
                .orElseThrow();
        JsonNode sink = get("/v1/sinks/lake");

        assertThat(List.of(type, sink)).allSatisfy(shown -> {
            assertThat(shown.get("kind").asText()).isEqualTo("archive");
            assertThat(abilitiesOf(shown)).containsExactly("hide_columns", "backfill");
        });
        assertThat(type.get("shared_settings")).hasToString("[\"timeout\"]");
    }

    @Test
    void shouldRefuseAFilterOfAnArchiveOnEveryRouteOfSinks() throws IOException {
        String filter = "'filter':{'tables':['public.orders']}";
        String filtered = "{'name':'lake'," + archive("lake") + "," + filter + "}";
        List<RawResponse> responses = List.of(
                call("POST", "/v1/sinks", filtered),
                call("POST", "/v1/sinks/test", filtered),
                afterCreation("PATCH", "/v1/sinks/lake", "{" + filter + "}"),
                afterCreation("POST", "/v1/sinks/lake/test", "{" + filter + "}"));

        assertThat(responses)
                .allSatisfy(response -> assertThat(response.text())
                        .contains(
                                "INVALID_REQUEST",
                                "'lake' is an archive, which cannot have a filter; give an archive only the tables '*.*' and a queue no 'filter', or use a group of changes,"
                                        + " a stream of Prisma Pulse, a webhook or a sink"));
    }

    private RawResponse afterCreation(String method, String path, String body) throws IOException {
        create(ConsumerKind.ARCHIVE, "lake");
        return call(method, path, body);
    }

    private RawResponse create(ConsumerKind kind, String name) throws IOException {
        String named = "{'name':'" + name + "'";
        return switch (kind) {
            case GROUP -> call("POST", "/v1/groups", named + "}");
            case QUEUE -> client.sqs("CreateQueue", TestNode.ADMIN, json("{'QueueName':'" + name + "'}"));
            case PULSE ->
                call("POST", "/v1/groups", named + ",'delivery':'pulse','filter':{'tables':['public.items']}}");
            case WEBHOOK ->
                call(
                        "POST",
                        "/v1/sinks",
                        named + ",'type':'webhook','url':'https://hooks.invalid/'," + ALL_TABLES + "}");
            case SINK ->
                call(
                        "POST",
                        "/v1/sinks",
                        named + ",'type':'kafka','brokers':['kafka.invalid:9092']," + ALL_TABLES + "}");
            case ARCHIVE -> call("POST", "/v1/sinks", named + "," + archive(name) + "," + ALL_TABLES + "}");
        };
    }

    private String archive(String name) {
        return "'type':'archive','target':'" + archives.resolve(name) + "'";
    }

    private RawResponse use(Ability ability, String name) throws IOException {
        String group = "/v1/groups/" + name;
        return switch (ability) {
            case RECEIVE -> client.call("POST", group + "/receive", TestNode.CONSUMER, "{}");
            case SEND ->
                client.sqs(
                        "SendMessage",
                        TestNode.ADMIN,
                        json("{'QueueUrl':'http://node:7800/000000000000/"
                                + get(group).get("sqs_queue").asText() + "','MessageBody':'hello'}"));
            case LEASE -> call("PATCH", group, "{'max_in_flight':5}");
            case SEEK -> call("POST", group + "/seek", "{'to':'earliest'}");
            case REPLAY -> throw new IllegalArgumentException("this node has no task for replays");
            case END -> call("POST", group + "/seek", "{'to':'earliest','until':'latest'}");
            case FILTER -> call("PATCH", group, "{'filter':{'tables':['public.orders']}}");
            case ROWS -> call("PATCH", group, "{'mode':'rows'}");
            case DELAY -> call("PATCH", group, "{'delay':'5s'}");
            case DEAD_LETTERS -> call("PATCH", group, "{'max_deliveries':3}");
            case TRIM -> call("PATCH", group, "{'retention':'trim'}");
            case HIDE_COLUMNS -> call("PATCH", group, "{'transform':{'context':false}}");
            case RESHAPE -> call("PATCH", group, "{'transform':{'format':'row'}}");
            case BACKFILL -> call("POST", "/v1/sources/main/backfills", "{'table':'orders','group':'" + name + "'}");
        };
    }

    /** SQS has words of its own, and a kind without any transform is told that first. */
    private static String refusalOf(ConsumerKind kind, Ability ability, String name) {
        if (ability == Ability.SEND) {
            return "UnsupportedOperation";
        }
        return kind.refusal(
                ability == Ability.RESHAPE && !kind.can(Ability.HIDE_COLUMNS) ? Ability.HIDE_COLUMNS : ability, name);
    }

    private static List<String> abilitiesOf(JsonNode consumer) {
        return consumer.get("abilities").valueStream().map(JsonNode::asText).toList();
    }

    private JsonNode get(String path) throws IOException {
        RawResponse response = call("GET", path, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return Json.trustedObject(response.body());
    }

    private RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, json(body));
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}

package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.broker.http.route.Route;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A key with the scope {@code view} sees the state, but no contents of rows, and changes nothing. */
class ViewScopeTest {

    private static final String VIEWER = "Bearer VIEWER." + TestNode.SECRET;
    private static final String MIXED = "Bearer VIEWS-AND-CONSUMES-X." + TestNode.SECRET;

    private TestNode node;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start();
        client = node.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    private JsonNode get(String key, String path) throws IOException {
        RawClient.RawResponse response = client.call("GET", path, key, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return new ObjectMapper().readTree(response.text());
    }

    private void post(String path, String body) throws IOException {
        RawClient.RawResponse response = client.call("POST", path, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(response.text()).isLessThan(300);
    }

    @Test
    void shouldTellEachKeyWhoItIs() throws IOException {
        assertThat(get(MIXED, "/v1/me"))
                .hasToString("{\"id\":\"VIEWS-AND-CONSUMES-X\",\"scopes\":[\"consume:x\",\"view\"]}");
    }

    @Test
    void shouldLetItInToNoRouteThatChangesSomethingOrHandsOutEvents() {
        List<String> open = node.router.routes().stream()
                .filter(route -> route.access().equals(route.access().orView())
                        && !route.access().isOpen())
                .map(Route::name)
                .toList();

        assertThat(open)
                .contains("GET /v1/groups", "GET /v1/webhooks", "GET /v1/audit", "AmazonSQS.GetQueueAttributes")
                .allMatch(name -> name.matches("GET /(v1/.*|metrics|openapi.*)|AmazonSQS\\.(List|Get).*"))
                .noneMatch(name -> name.matches(".*/(events|rows|transaction|receive|\\{event})"));
    }

    @Test
    void shouldDescribeAStreamButNotLetItBeFollowed() throws IOException {
        assertThat(get(VIEWER, "/v1/streams").findValuesAsText("name")).contains("main");
        assertThat(get(VIEWER, "/v1/streams/main").path("name").asText()).isEqualTo("main");
        for (String query : List.of("offset=-1", "live=sse", "live=long-poll&offset=-1", "where=true")) {
            assertThat(client.call("GET", "/v1/streams/main?" + query, VIEWER, "")
                            .status())
                    .as(query)
                    .isIn(400, 403);
        }
    }

    @Test
    void shouldWithholdEventsOfTheGroupsThatTheKeyMayNotConsume() throws IOException {
        node.groups
                .with("x", GroupConfig.Ordering.NONE)
                .with("y", GroupConfig.Ordering.NONE)
                .insert(2);
        node.groups.receive("x", 1);
        node.groups.receive("y", 1);

        JsonNode whole = get(MIXED, "/v1/groups/x/messages?events=true").at("/messages/0");
        JsonNode cut = get(MIXED, "/v1/groups/y/messages?events=true").at("/messages/0");

        assertThat(whole.has("event")).isTrue();
        assertThat(cut.has("event")).isFalse();
        assertThat(cut.path("withheld")).hasToString("[\"event\"]");
        assertThat(cut.path("state").asText()).isEqualTo("in_flight");
        assertThat(get(VIEWER, "/v1/streams/main/events/0/trace").findValuesAsText("group"))
                .containsExactly("x", "y");
    }

    @Test
    void shouldShowParkedKeysWithoutTheirHashes() throws IOException {
        post("/v1/groups", "{'name':'y','ordering':'key','key_columns':{'public.orders':['a']}}");
        node.groups.events.insert(Events.ORDERS, "{\"a\":1}", "{\"a\":2}", "{\"a\":1}", "{\"a\":2}", "{\"a\":3}");
        node.groups.receive("y", 1);
        node.groups.receive("y", 1);
        node.groups.receive("y", 1);
        String parked = "/v1/groups/y/messages?state=parked&events=true&limit=1";

        JsonNode first = get(VIEWER, parked);

        assertThat(get(TestNode.ADMIN, parked).path("next").asText()).contains("-");
        assertThat(first.path("next").isNull()).isTrue();
        assertThat(first.path("withheld")).hasToString("[\"next\"]");
        assertThat(first.findValues("key_hash")).isEmpty();
        assertThat(first.findValues("event")).isEmpty();
        assertThat(first.at("/parked/0/why"))
                .isEqualTo(get(TestNode.ADMIN, parked).at("/parked/0/why"));
    }

    @Test
    void shouldWithholdATransformThatHasAnExpression() throws IOException {
        post("/v1/groups", "{'name':'x','transform':{'body':'[777001]'}}");
        post("/v1/groups", "{'name':'y','transform':{'body':'[777002]'}}");

        assertThat(get(MIXED, "/v1/groups").toString()).contains("777001").doesNotContain("777002");
        assertThat(get(VIEWER, "/v1/groups/x").toString())
                .contains("\"withheld\":[\"transform\"")
                .doesNotContain("777001");
    }

    @Test
    void shouldWithholdConditions() throws IOException {
        post("/v1/groups", "{'name':'x','filter':{'where':'record.id == 777001'}}");
        post("/v1/groups", "{'name':'y','filter':{'where':'record.id == 777002'}}");
        post(
                "/v1/sources/main/backfills",
                "{'table':'public.items','where':'id = 777003','accept':['shared_backfill']}");

        assertThat(get(MIXED, "/v1/groups").toString()).contains("777001").doesNotContain("777002");
        assertThat(get(VIEWER, "/v1/groups/x").toString())
                .contains("\"withheld\":[\"where\"")
                .doesNotContain("777001");
        assertThat(get(VIEWER, "/v1/sources/main/backfills").toString())
                .contains("public.items")
                .doesNotContain("777003");
        assertThat(get("Bearer MONITOR." + TestNode.SECRET, "/v1/sources/main/backfills")
                        .toString())
                .contains("public.items")
                .doesNotContain("777003");
    }

    @Test
    void shouldWithholdTheBodyOfAWebhook() throws IOException {
        post(
                "/v1/webhooks",
                "{'name':'hook','filter':{'tables':['*.*']},'url':'https://example.com/','transform':{'body':'[777001]'}}");

        assertThat(get(TestNode.ADMIN, "/v1/webhooks/hook").toString()).contains("777001");
        assertThat(get(VIEWER, "/v1/webhooks").toString()).contains("hook").doesNotContain("777001");
    }

    @Test
    void shouldDescribeQueuesAsToAnAdministrator() throws IOException {
        node.groups.with("x", GroupConfig.Ordering.NONE);
        client.sqs("TagQueue", TestNode.ADMIN, "{\"QueueUrl\":\"x\",\"Tags\":{\"name\":\"a\"}}");
        String request = "{\"QueueUrl\":\"x\",\"QueueName\":\"x\",\"AttributeNames\":[\"All\"]}";

        for (String operation : List.of(
                "ListQueues", "GetQueueUrl", "GetQueueAttributes", "ListQueueTags", "ListDeadLetterSourceQueues")) {
            assertThat(client.sqs(operation, VIEWER, request).text())
                    .doesNotContain("__type")
                    .isEqualTo(client.sqs(operation, TestNode.ADMIN, request).text());
        }
    }

    @Test
    void shouldWithholdThePathOfAnEndpointAndWhatItAnswered() throws IOException {
        post(
                "/v1/webhooks",
                "{'name':'hook','filter':{'tables':['*.*']},'url':'https://example.com:8443/T0KEN?key=T0KEN'}");
        node.webhooks.events.insert(Events.ORDERS, 1);
        await().until(() ->
                get(TestNode.ADMIN, "/v1/webhooks/hook/attempts").toString().contains("answer"));

        assertThat(get(VIEWER, "/v1/webhooks/hook").path("url").asText()).isEqualTo("https://example.com:8443");
        assertThat(get(VIEWER, "/v1/webhooks").toString()).contains("hook").doesNotContain("T0KEN");
        assertThat(get(VIEWER, "/v1/webhooks/hook/attempts").toString())
                .contains("\"status\":200")
                .doesNotContain("answer");
    }
}

package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Patterns of tables in groups, streams, tokens and backfills. */
class TablePatternsApiTest extends OnTestNode {
    private static final String TENANTS = "'filter':{'tables':['tenant_*.orders']}";

    private RawClient.RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, body.replace('\'', '"'));
    }

    private JsonNode post(String path, String body) throws IOException {
        RawClient.RawResponse response = call("POST", path, body);
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private void insert(String schema, String table, String... records) {
        node.groups.events.insert(EventSubject.table(schema, table, List.of("id")), records);
    }

    private void haveTenants() {
        insert("tenant_1", "orders", "{\"id\":1}");
        insert("tenant_1", "items", "{\"id\":2}");
        insert("archive", "orders", "{\"id\":3}");
        insert("tenant_2", "orders", "{\"id\":4}");
    }

    @Test
    void shouldDeliverTheTablesThatAPatternMatches() throws IOException {
        post("/v1/groups", "{'name':'g'," + TENANTS + "}");

        haveTenants();

        assertThat(post("/v1/groups/g/receive", "{'max':10}").findValuesAsText("schema"))
                .containsExactly("tenant_1", "tenant_2");
        assertThat(post("/v1/filters/test", "{" + TENANTS + "}").get("matched").asInt())
                .isEqualTo(2);
    }

    @Test
    void shouldFollowAStreamByAPatternWithinThatOfItsToken() throws IOException {
        haveTenants();
        String token = post("/v1/streams/main/tokens", "{'start':'earliest'," + TENANTS + "}")
                .get("token")
                .asText();

        String events = client.send(
                        "GET /v1/streams/main?tables=*_2.*,archive.o*&token=" + token + " HTTP/1.1\r\nHost: n\r\n\r\n")
                .response()
                .text();

        assertThat(events).contains("tenant_2").doesNotContain("tenant_1", "archive");
    }

    @Test
    void shouldOrderByTheColumnsOfAPattern() throws IOException {
        String group = "{'name':'g','ordering':'key','key_columns':{'tenant_*.orders':['customer']}}";
        assertThat(post("/v1/groups", group).get("key_columns").toString())
                .isEqualTo("{\"tenant_*.orders\":[\"customer\"]}");
        assertThat(call("POST", "/v1/groups", group).status()).isEqualTo(200);
        insert(
                "tenant_1",
                "orders",
                "{\"id\":1,\"customer\":7}",
                "{\"id\":2,\"customer\":7}",
                "{\"id\":3,\"customer\":8}");

        String received = client.sqs(
                        "ReceiveMessage",
                        TestNode.ADMIN,
                        "{\"QueueUrl\":\"g.fifo\",\"MaxNumberOfMessages\":1,\"AttributeNames\":[\"All\"]}")
                .text();

        assertThat(received).contains("\"MessageGroupId\":\"tenant_1.orders:7\"");
        assertThat(post("/v1/groups/g/receive", "{'max':10}").findValuesAsText("customer"))
                .containsExactly("8");
    }

    @Test
    void shouldTakeKeyColumnsOfHundredsOfTables() throws IOException {
        String tables = IntStream.range(0, 300)
                .mapToObj(i -> "'tenant_" + i + ".orders':['customer']")
                .collect(Collectors.joining(","));

        assertThat(post("/v1/groups", "{'name':'g','ordering':'key','key_columns':{" + tables + "}}")
                        .get("key_columns"))
                .hasSize(300);
    }

    @Test
    void shouldCreateAgainAGroupWhoseReleaseTookAPatternForAName() throws IOException {
        GroupConfig stored = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .keyColumns(Map.of("*.orders", List.of("customer")))
                .build();
        node.groups
                .service
                .create("g", "main", new StartPosition.Latest(), stored)
                .join();

        assertThat(call("POST", "/v1/groups", "{'name':'g','ordering':'key','key_columns':{'*.orders':['customer']}}")
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldBackfillOnlyTablesThatTheFilterCanSelect() throws IOException {
        post(
                "/v1/groups",
                "{'name':'a','backfill':true,'filter':{'where':'metadata.table == \\'log\\' && record.id > 1'}}");
        assertThat(backfilled()).containsExactly("audit.log");

        post("/v1/groups", "{'name':'b','backfill':true,'filter':{'tables':['*.item*']}}");
        assertThat(backfilled()).containsExactly("audit.log", "public.items");
    }

    private List<String> backfilled() throws IOException {
        return Json.trustedObject(call("GET", "/v1/sources/main/backfills", "").body())
                .findValuesAsText("table");
    }
}

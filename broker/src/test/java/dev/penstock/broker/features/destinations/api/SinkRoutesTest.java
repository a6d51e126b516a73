package dev.penstock.broker.features.destinations.api;

import static dev.penstock.broker.features.destinations.MemorySinkType.PASSWORD;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.GroupUpdate;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.SinkInfo;
import dev.penstock.client.Sinks;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The routes of sinks, through the Java client wherever it can make the request. */
class SinkRoutesTest {

    private static final Map<String, Object> SETTINGS = Map.of("endpoint", "mem://a", "password", PASSWORD);

    private static TestNode node;
    private static PenstockClient client;
    private static Sinks sinks;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start();
        client = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);
        sinks = client.sinks();
    }

    @AfterEach
    void deleteGroups() {
        client.groups().forEach(group -> client.deleteGroup(group.name()));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static SinkInfo create(String name) {
        return sinks.create(GroupSpec.named(name).ofTables(List.of("*.*")), "memory", SETTINGS);
    }

    private static RawClient.RawResponse call(String method, String path, String key, String body) throws IOException {
        try (RawClient connection = node.connect()) {
            return connection.call(method, path, key, body.replace('\'', '"'));
        }
    }

    private static JsonNode get(String path, String key) throws IOException {
        return new ObjectMapper().readTree(call("GET", path, key, "").body());
    }

    @Test
    void shouldCreateAnOrderedGroupWithoutDeadLettersAndShowNoSecret() throws IOException {
        create("test");
        create("copy");
        client.createGroup(GroupSpec.named("pull"));

        JsonNode group = get("/v1/groups/copy", TestNode.ADMIN);
        assertThat(group.get("delivery").asText()).isEqualTo("sink");
        assertThat(group.get("ordering").asText()).isEqualTo("key");
        assertThat(group.get("max_deliveries").asInt()).isZero();
        assertThat(sinks.list()).map(SinkInfo::name).containsExactly("copy", "test");
        assertThat(sinks.show("test").settings())
                .hasToString("{\"endpoint\":\"mem://a\",\"password\":true,\"truncate\":false,\"timeout\":\"30s\","
                        + "\"batch_size\":1000}");
        assertThat(List.of("/v1/sinks", "/v1/groups", "/v1/audit"))
                .allSatisfy(path -> assertThat(client.json(path)).doesNotContain(PASSWORD));
    }

    @Test
    void shouldReturnTheSameSinkAgainAndRefuseAnotherOfItsName() throws IOException {
        String body =
                "{'name':'copy','type':'memory','endpoint':'mem://a','password':'one','filter':{'tables':['*.*']}}";
        client.createGroup(GroupSpec.named("pull"));

        assertThat(call("POST", "/v1/sinks", TestNode.ADMIN, body).status()).isEqualTo(201);
        assertThat(call("POST", "/v1/sinks", TestNode.ADMIN, body).status()).isEqualTo(200);
        assertThatThrownBy(() -> create("copy")).hasMessageContaining("sink 'copy' exists with other settings");
        assertThatThrownBy(() -> create("pull")).hasMessageContaining("there is a group 'pull' already");
        assertThatThrownBy(() ->
                        client.createGroup(GroupSpec.named("copy").inOrder().atMostDelivered(10)))
                .hasMessageContaining("exists with other settings");
    }

    @Test
    void shouldFindASinkWithTheDefaultOfTheLastReleaseAgain() {
        sinks.create(GroupSpec.named("copy").ofTables(List.of("*.*")).atMostDelivered(10), "memory", SETTINGS);

        create("copy");

        assertThat(client.group("copy").maxDeliveries()).isEqualTo(10);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
                    'type':'kafak'                                                  | expected one of memory for 'type'
                    'endpoint':'mem://a'                                            | the member 'type' is missing
                    'type':'memory'                                                 | needs the member 'endpoint'
                    'type':'memory','endpoint':'mem://me:hunter2@a'                 | a URL without credentials
                    'type':'memory','endpoint':'mem://a','pasword':'hunter2'        | unknown member 'pasword'
                    'type':'memory','endpoint':'mem://a','password':['hunter2']     | a string for 'password'
                    'type':'memory','endpoint':'mem://a','truncate':true            | 'truncate' needs a 'password'
                    'type':'memory','endpoint':'mem://a','timeout':0                | at least 1s for 'timeout'
                    'type':'memory','endpoint':'mem://a','visibility_timeout':'1s'  | expected 'timeout'
                    """)
    void shouldRefuseBadSettingsAndSaveNothing(String members, String detail) throws IOException {
        for (String path : List.of("/v1/sinks", "/v1/sinks/test")) {
            RawClient.RawResponse response =
                    call("POST", path, TestNode.ADMIN, "{'name':'copy','filter':{'tables':['*.*']}," + members + "}");

            assertThat(response.status()).isEqualTo(400);
            assertThat(response.text()).contains(detail).doesNotContain("hunter2");
        }
        assertThat(client.groups()).isEmpty();
    }

    @Test
    void shouldChangeOnlyTheGivenSettingsAndAllOrNoneOfThem() throws IOException {
        create("copy");

        SinkInfo changed = sinks.update("copy", Map.of("truncate", true, "batch_size", 5, "max_deliveries", 3));
        RawClient.RawResponse refused =
                call("PATCH", "/v1/sinks/copy", TestNode.ADMIN, "{'password':null,'batch_size':7}");
        SinkInfo restored = sinks.update("copy", Collections.singletonMap("truncate", null));

        assertThat(changed.settings().get("truncate").asBoolean()).isTrue();
        assertThat(refused.text()).contains("'truncate' needs a 'password'");
        assertThat(restored.settings().get("truncate").asBoolean()).isFalse();
        assertThat(restored.settings().get("batch_size").asInt()).isEqualTo(5);
        assertThat(get("/v1/groups/copy", TestNode.ADMIN).get("max_deliveries").asInt())
                .isEqualTo(3);
        assertThat(sinks.test("copy").ok()).as("the password is kept").isTrue();
        assertThatThrownBy(() -> sinks.update("copy", Map.of("type", "kafka")))
                .hasMessageContaining("cannot be changed");
    }

    @Test
    void shouldRefuseAChangeOfItsGroupThatItsTypeCannotWrite() {
        create("copy");

        assertThatThrownBy(() -> client.updateGroup("copy", GroupUpdate.none().ofNewestRows(true)))
                .hasMessageContaining("this type needs every change");
        client.updateGroup("copy", GroupUpdate.none().atMostDelivered(3));

        assertThat(sinks.show("copy").reason()).isEmpty();
    }

    @Test
    void shouldTestSettingsWithoutSavingThem() {
        create("copy");

        Sinks.Tested wrong = sinks.test("copy", Map.of("password", "hunter2"));
        Sinks.Tested down = sinks.test("copy", Map.of("endpoint", "mem://down"));

        assertThat(wrong.ok()).isFalse();
        assertThat(wrong.failure()).isEqualTo("the password *** is wrong");
        assertThat(down.failure()).endsWith("no route to mem://me:***@down");
        assertThat(sinks.test("copy").ok()).isTrue();
        assertThat(sinks.test(GroupSpec.named("other"), "memory", SETTINGS).ok())
                .isTrue();
        assertThat(sinks.list()).map(SinkInfo::destination).containsExactly("mem://a");
    }

    @Test
    void shouldPauseResumeAndDeleteASinkButNoOtherGroup() {
        create("copy");
        client.createGroup(GroupSpec.named("pull"));

        assertThat(sinks.pause("copy").state()).isEqualTo("paused");
        assertThat(sinks.resume("copy").state()).isEqualTo("active");
        assertThat(sinks.acceptGap("copy").gapOffset()).isEmpty();
        sinks.delete("copy");

        assertThatThrownBy(() -> sinks.delete("pull"))
                .isInstanceOf(PenstockException.class)
                .hasMessageContaining("expected a sink");
        assertThat(client.groups()).hasSize(1);
    }

    @Test
    void shouldKeepConsumersFromItsMessagesAndViewersFromItsSettings() throws IOException {
        create("copy");

        RawClient.RawResponse received = call("POST", "/v1/groups/copy/receive", TestNode.CONSUMER, "{}");
        JsonNode viewed = get("/v1/sinks", "Bearer VIEWER." + TestNode.SECRET).at("/sinks/0");

        assertThat(received.status()).isEqualTo(403);
        assertThat(viewed.get("destination").asText()).isEqualTo("mem://a");
        assertThat(viewed.has("settings")).isFalse();
    }

    @Test
    void shouldDescribeTheSettingsOfEachType() throws IOException {
        JsonNode described = get("/v1/sink-types", TestNode.ADMIN);

        assertThat(described.at("/types/0/settings"))
                .map(one -> one.get("name").asText() + " " + one.get("kind").asText() + " " + one.get("required") + " "
                        + one.get("secret") + " " + one.get("default"))
                .containsExactly(
                        "endpoint text true false null",
                        "password text false true null",
                        "truncate flag false false false",
                        "zones list false false null");
        assertThat(described.get("settings").findValuesAsText("name")).containsExactly("timeout", "batch_size");
    }

    @Test
    void shouldRetryAndRecoverASinkButNoOtherGroup() {
        create("copy");
        client.createGroup(GroupSpec.named("pull"));

        assertThat(sinks.retryNow("copy", OptionalLong.empty())).isZero();
        assertThat(sinks.recover("copy", Instant.EPOCH)).isZero();
        assertThatThrownBy(() -> sinks.retryNow("pull", OptionalLong.empty())).hasMessageContaining("expected a sink");
        assertThatThrownBy(() -> sinks.attempts("pull", null)).hasMessageContaining("expected a sink");
    }
}

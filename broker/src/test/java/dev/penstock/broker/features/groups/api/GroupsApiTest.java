package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The native API of groups, over the wire. */
class GroupsApiTest extends OnTestNode {

    @BeforeEach
    void haveGroups() {
        node.groups.with("orders", GroupConfig.Ordering.NONE);
    }

    private RawClient.RawResponse post(String path, String body) throws IOException {
        return client.call("POST", path, TestNode.ADMIN, body);
    }

    @Test
    void shouldCreateAGroupOnce() throws IOException {
        String group = "{\"name\":\"w\",\"stream\":\"main\",\"start\":\"earliest\",\"visibility_timeout\":\"PT1M\","
                + "\"max_deliveries\":0,\"ordering\":\"none\",\"mode\":\"changes\","
                + "\"filter\":{\"tables\":[\"public.orders\"],\"actions\":[\"insert\",\"update\"]}}";

        RawClient.RawResponse created = post("/v1/groups", group);
        RawClient.RawResponse again = post("/v1/groups", group);
        RawClient.RawResponse different = post("/v1/groups", "{\"name\":\"w\"}");

        assertThat(created.status()).isEqualTo(201);
        assertThat(created.header("penstock-log-index")).matches("\\d+");
        assertThat(created.text())
                .contains("\"name\":\"w\"", "\"stream\":\"main\"", "\"start\":\"earliest\"")
                .contains("\"visibility_timeout\":\"60s\"", "\"max_deliveries\":0", "\"tables\":[\"public.orders\"]");
        assertThat(again.status()).isEqualTo(200);
        assertThat(different.status()).isEqualTo(409);
        assertThat(different.text()).contains("GROUP_EXISTS");
        assertThat(different.header("penstock-log-index")).matches("\\d+");
    }

    @Test
    void shouldTakeTablesAndActionsAsSetsWhenAGroupIsCreatedAgain() throws IOException {
        String group = "{\"name\":\"w\",\"filter\":{\"tables\":[%s],\"actions\":[%s]}}";
        post("/v1/groups", group.formatted("\"a.a\",\"a.b\"", "\"insert\",\"update\""));

        assertThat(post("/v1/groups", group.formatted("\"a.b\",\"a.a\",\"a.b\"", "\"update\",\"insert\""))
                        .status())
                .isEqualTo(200);
        assertThat(post("/v1/groups", group.formatted("\"a.b\"", "\"update\",\"insert\""))
                        .status())
                .isEqualTo(409);
    }

    @Test
    void shouldNameTheSettingsThatDiffer() throws IOException {
        post("/v1/groups", "{\"name\":\"w\",\"visibility_timeout\":\"45s\",\"max_deliveries\":3}");

        assertThat(post("/v1/groups", "{\"name\":\"w\",\"start\":\"earliest\",\"max_deliveries\":3,\"delay\":1}")
                        .text())
                .contains("group 'w' exists with other settings: delay, start, visibility_timeout");
    }

    @Test
    void shouldSayThatAConsumerMadeAQueueOfTheName() throws IOException {
        client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"early\"}");

        RawClient.RawResponse refused = post("/v1/groups", "{\"name\":\"early\"}");

        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text())
                .contains(
                        "GROUP_EXISTS",
                        "when a consumer starts before its group",
                        "penstock groups delete early --yes");
        assertThat(refused.header("penstock-log-index")).matches("\\d+");
        client.call("DELETE", "/v1/groups/early", TestNode.ADMIN, "");
        assertThat(post("/v1/groups", "{\"name\":\"early\"}").status()).isEqualTo(201);
    }

    @Test
    void shouldCreateAGroupWithTheContractsDefaults() throws IOException {
        RawClient.RawResponse created = post("/v1/groups", "{\"name\":\"w\"}");

        assertThat(created.text())
                .contains("\"stream\":\"main\"", "\"start\":\"latest\"", "\"visibility_timeout\":\"30s\"")
                .contains("\"max_deliveries\":0", "\"ordering\":\"key\"", "\"mode\":\"changes\"", "\"filter\":{}");
    }

    @Test
    void shouldKeepAGroupWithoutAnOrderWhenItIsCreatedAgain() throws IOException {
        RawClient.RawResponse again = post("/v1/groups", "{\"name\":\"orders\"}");

        assertThat(again.status()).isEqualTo(200);
        assertThat(again.text()).contains("\"ordering\":\"none\"");
    }

    @Test
    void shouldNameTheLimitOfDeepJson() throws IOException {
        String deep = "{\"name\":\"w\",\"filter\":" + "[".repeat(33) + "]".repeat(33) + "}";

        assertThat(post("/v1/groups", deep).text()).contains("at most 32 levels");
    }

    @Test
    void shouldOrderTheVersionsOfRows() throws IOException {
        String copy = "{\"name\":\"copy\",\"mode\":\"rows\"}";
        String unordered = "{\"name\":\"old-copy\",\"mode\":\"rows\",\"ordering\":\"none\"}";

        assertThat(post("/v1/groups", copy).text()).contains("\"ordering\":\"key\"");
        assertThat(post("/v1/groups", copy).status()).isEqualTo(200);

        // and a group from before the new default is found by the old request
        assertThat(post("/v1/groups", unordered).text()).contains("\"ordering\":\"none\"");
        assertThat(post("/v1/groups", unordered.replace(",\"ordering\":\"none\"", ""))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void shouldNameTablesThatAreNotPublished() throws IOException {
        String known = "{\"name\":\"w\",\"filter\":{\"tables\":[\"public.items\",\"audit.*\"]}}";
        String misspelt =
                "{\"name\":\"v\",\"accept\":[\"unknown_names\"],\"filter\":{\"tables\":[\"public.items\",\"public.itmes\"]}}";

        assertThat(post("/v1/groups", known).text()).doesNotContain("unpublished_tables");
        assertThat(post("/v1/groups", misspelt).text()).contains("\"unpublished_tables\":[\"public.itmes\"]");
        for (String path : new String[] {"/v1/groups", "/v1/groups/v"}) {
            assertThat(client.call("GET", path, TestNode.ADMIN, "").text())
                    .contains("\"unpublished_tables\":[\"public.itmes\"]");
        }
    }

    @Test
    void shouldNameColumnsThatAreNotPublished() throws IOException {
        String asking =
                "{\"name\":\"v\",\"ordering\":\"key\",\"key_columns\":{\"audit.log\":[\"tenant\"]},\"accept\":[\"unknown_names\"],"
                        + "\"filter\":{\"tables\":[\"audit.log\"],\"where\":\"record.level == 'high' and (record.id > 1 or has(record.note))\"}}";

        String missing = "\"missing_columns\":[\"audit.log.level\",\"audit.log.tenant\"]";
        assertThat(post("/v1/groups", asking).text()).contains(missing);
        assertThat(client.call("GET", "/v1/groups/v", TestNode.ADMIN, "").text())
                .contains(missing)
                .contains("\"filter_failures\":2");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{} | 'name' is missing",
                "{\"name\":\"a b\"} | 1 to 75 letters",
                "{\"name\":7} | expected a string for 'name'",
                "{\"name\":\"w\",\"nmae\":1} | unknown member 'nmae'",
                "{\"name\":\"w\",\"name\":\"v\"} | not well-formed JSON",
                "{\"name\":\"w\"} x | not well-formed JSON",
                "{\"name\":\"w\" | not well-formed JSON",
                "[] | expected a JSON object",
                "7 | expected a JSON object",
                "{\"name\":\"w\",\"start\":\"now\"} | expected \"earliest\"",
                "{\"name\":\"w\",\"start\":{\"offset\":-1}} | expected an offset",
                "{\"name\":\"w\",\"start\":{\"offset\":\"1\",\"x\":1}} | unknown member 'start.x'",
                "{\"name\":\"w\",\"start\":{}} | expected \"earliest\"",
                "{\"name\":\"w\",\"start\":{\"offset\":\"1\",\"lsn\":\"0/1\"}} | expected \"earliest\"",
                "{\"name\":\"w\",\"start\":{\"time\":\"2026-11-21T10:00:00\"}} | a time with its zone",
                "{\"name\":\"w\",\"start\":{\"time\":\"yesterday\"}} | a time with its zone",
                "{\"name\":\"w\",\"start\":{\"lsn\":\"16B3748\"}} | an LSN such as",
                "{\"name\":\"w\",\"visibility_timeout\":\"13h\"} | at most 43200s",
                "{\"name\":\"w\",\"visibility_timeout\":\"soon\"} | expected a duration",
                "{\"name\":\"w\",\"visibility_timeout\":true} | a duration such as",
                "{\"name\":\"w\",\"max_deliveries\":-1} | a whole number",
                "{\"name\":\"w\",\"max_deliveries\":1.5} | a whole number",
                "{\"name\":\"w\",\"ordering\":\"fifo\"} | expected \"none\" or \"key\"",
                "{\"name\":\"w\",\"mode\":\"latest\"} | expected \"changes\" or \"rows\"",
                "{\"name\":\"w\",\"retention\":\"keep\"} | expected \"trim\" or \"hold\"",
                "{\"name\":\"w\",\"max_deliveries\":\"5\"} | a whole number",
                "{\"name\":\"w\",\"filter\":[]} | an object for 'filter'",
                "{\"name\":\"w\",\"filter\":{\"tables\":\"t\"}} | an array of at most",
                "{\"name\":\"w\",\"filter\":{\"tables\":[\"orders\"]}} | schema.table",
                "{\"name\":\"w\",\"filter\":{\"actions\":[\"upsert\"]}} | one of insert, update",
                "{\"name\":\"w\",\"filter\":{\"table\":[]}} | unknown member 'filter.table'"
            })
    void shouldSayWhatIsWrongWithAGroup(String body, String detail) throws IOException {
        RawClient.RawResponse response = post("/v1/groups", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.header("content-type")).isEqualTo("application/problem+json");
        assertThat(response.text().replace("\\\"", "\"")).contains("INVALID_REQUEST", detail, "\"request_id\"");
    }

    @Test
    void shouldDescribeListAndDelete() throws IOException {
        node.groups.insert(3);

        RawClient.RawResponse described = client.call("GET", "/v1/groups/orders", TestNode.ADMIN, "");
        assertThat(described.text())
                .contains("\"name\":\"orders\"", "\"floor\":\"0000000000000000\"", "\"backlog\":3")
                .contains("\"in_flight\":0", "\"delayed\":0", "\"parked\":0", "\"dead_letters\":0")
                .contains("\"oldest_unsettled_age\":1.500", "\"state\":\"active\"");
        assertThat(client.call("GET", "/v1/groups", TestNode.ADMIN, "").text())
                .startsWith("{\"groups\":[{\"name\":\"orders\"");
        RawClient.RawResponse deleted = client.call("DELETE", "/v1/groups/orders", TestNode.ADMIN, "");
        assertThat(deleted.status()).isEqualTo(204);
        assertThat(deleted.header("penstock-log-index")).matches("\\d+");
        assertThat(client.call("GET", "/v1/groups/orders", TestNode.ADMIN, "").status())
                .isEqualTo(404);
        assertThat(client.call("DELETE", "/v1/groups/orders", TestNode.ADMIN, "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void shouldReceiveAndSettleOnTheWay() throws IOException {
        String row = "{\"id\":1,\"note\":\"ä \\\"quoted\\\" \\n\"}";
        node.groups.events.insert(Events.ORDERS, row, row, row);

        RawClient.RawResponse first = post("/v1/groups/orders/receive", "{\"max\":2,\"visibility_timeout\":60}");
        String receipt = node.groups.receipt("orders", 0);
        assertThat(first.text())
                .startsWith("{\"messages\":[{\"receipt\":\"" + receipt + "\",\"delivery_count\":1,"
                        + "\"first_delivered_at\":\"1970-01-01T00:00:01Z\",\"event\":{\"id\":\"01HF7YAT00")
                .contains("\"ä \\\"quoted\\\" \\n\"")
                .endsWith("}}]}");
        assertThat(first.header("penstock-log-index")).matches("\\d+");

        RawClient.RawResponse second = post(
                "/v1/groups/orders/receive",
                "{\"max\":10,\"acks\":[\"" + receipt + "\",\"garbage\",\"" + node.groups.receipt("orders", 1) + "\"]}");
        assertThat(second.text())
                .contains("\"receipt\":\"" + node.groups.receipt("orders", 2) + "\"")
                .endsWith(
                        "\"ack_results\":[{\"ok\":true},{\"ok\":false,\"error\":\"INVALID_RECEIPT\"},{\"ok\":true}]}");
        assertThat(node.groups.unsettled("orders")).isEqualTo(1);
    }

    @Test
    void shouldSayWhatIsLeftOfATrimmedStream() throws IOException {
        String begin = "{\"name\":\"w\",\"start\":{\"offset\":0}}";
        String seek = "{\"to\":{\"offset\":0},\"dry_run\":%s}";
        node.groups.insert(1);
        node.groups.insert(1);
        assertThat(post("/v1/groups", begin).status()).isEqualTo(201);
        node.stored
                .submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)), new RetentionCommand.Trim(1, 1)))
                .join();

        for (RawClient.RawResponse refused : List.of(
                post("/v1/groups", begin.replace("w", "other")),
                post("/v1/groups/orders/seek", seek.formatted(true)),
                post("/v1/groups/orders/seek", seek.formatted(false)))) {
            assertThat(refused.status()).isEqualTo(410);
            assertThat(refused.text()).contains("OFFSET_TRIMMED", "\"earliest\":\"0000000000000001\"");
            assertThat(refused.header("penstock-log-index")).matches("\\d+");
        }
        assertThat(post("/v1/groups", begin).status())
                .as("the same group again")
                .isEqualTo(200);
    }

    @Test
    void shouldAnswerAckResultsWithoutMessages() throws IOException {
        assertThat(post("/v1/groups/orders/receive", "{\"acks\":[]}").text())
                .isEqualTo("{\"messages\":[],\"ack_results\":[]}");
    }

    @Test
    void shouldAckNackAndExtend() throws IOException {
        node.groups.insert(2);
        List<String> receipts = ServedGroups.receipts(node.groups.receive("orders", 2));
        String first = "{\"receipts\":[\"" + receipts.get(0) + "\"]";
        String second = "{\"receipts\":[\"" + receipts.get(1) + "\"]";

        assertThat(post("/v1/groups/orders/extend", first + ",\"visibility_timeout\":\"60s\"}")
                        .text())
                .isEqualTo("{\"results\":[{\"ok\":true}]}");
        assertThat(post("/v1/groups/orders/nack", first + ",\"delay\":\"5s\"}").text())
                .isEqualTo("{\"results\":[{\"ok\":true}]}");
        node.groups.log.advance(5_000);
        node.groups.receive("orders", 1);
        assertThat(post("/v1/groups/orders/nack", first + "}").text())
                .isEqualTo("{\"results\":[{\"ok\":false,\"error\":\"LEASE_LOST\"}]}");
        assertThat(post("/v1/groups/orders/ack", second + "}").text()).isEqualTo("{\"results\":[{\"ok\":true}]}");
        assertThat(post("/v1/groups/orders/nack", second + "}").text())
                .isEqualTo("{\"results\":[{\"ok\":false,\"error\":\"SETTLED\"}]}");
        assertThat(post("/v1/groups/orders/ack", "{\"receipts\":[]}").status()).isEqualTo(400);
        assertThat(post("/v1/groups/orders/extend", "{\"receipts\":[\"x\"]}").status())
                .isEqualTo(400);
    }

    @Test
    void shouldSeek() throws IOException {
        node.groups.insert(9);
        node.groups.receive("orders", 5);
        assertThat(post("/v1/groups/orders/seek", "{\"to\":{\"offset\":\"7\"},\"dry_run\":true}")
                        .text())
                .startsWith("{\"from\":\"0000000000000005\",\"to\":\"0000000000000007\",\"events\":2,\"matching\":");
        assertThat(post("/v1/groups/orders/seek", "{\"to\":{\"time\":\"1970-01-01T01:00:00+01:00\"},\"dry_run\":true}")
                        .status())
                .isEqualTo(200);
        assertThat(post("/v1/groups/orders/seek", "{\"to\":{\"time\":\"2999-11-21T10:00:00Z\"}}")
                        .text())
                .contains("OFFSET_OUT_OF_RANGE", "lies in the future");
        assertThat(post("/v1/groups/orders/seek", "{\"to\":{\"lsn\":\"0/16B3748\"},\"dry_run\":true}")
                        .status())
                .isEqualTo(200);
        assertThat(post("/v1/groups/orders/seek", "{}").status()).isEqualTo(400);
        // Neither a dry run nor a refusal has moved the group.
        assertThat(ServedGroups.offsets(node.groups.receive("orders", 1))).containsExactly(5L);

        assertThat(post("/v1/groups/orders/seek", "{\"to\":{\"offset\":\"7\"}}").status())
                .isEqualTo(200);
        assertThat(ServedGroups.offsets(node.groups.receive("orders", 9))).containsExactly(7L, 8L);

        assertThat(post("/v1/groups/orders/seek", "{\"to\":\"earliest\"}").status())
                .isEqualTo(200);
        assertThat(ServedGroups.offsets(node.groups.receive("orders", 2))).containsExactly(0L, 1L);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"max\":0}", "{\"max\":1001}", "{\"max\":\"1\"}", "{\"wait\":\"61s\"}", "{\"wait\":-1}",
                "{\"acks\":\"r\"}", "{\"acks\":[1]}", "{\"maxx\":1}", "[1]", "\"\""
            })
    void shouldRefuseAReceiveThatIsNotValid(String body) throws IOException {
        node.groups.insert(1);
        RawClient.RawResponse response = post("/v1/groups/orders/receive", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(node.groups.leased("orders")).isZero();
    }

    @Test
    void shouldRefuseUnknownQueryParametersAndUnreadableNames() throws IOException {
        assertThat(client.call("GET", "/v1/groups?x=1", TestNode.ADMIN, "").status())
                .isEqualTo(400);
        assertThat(client.call("GET", "/v1/groups/%zz", TestNode.ADMIN, "").status())
                .isEqualTo(400);
        assertThat(client.call("GET", "/v1/groups/%ff", TestNode.ADMIN, "").status())
                .isEqualTo(400);
        assertThat(client.call("GET", "/v1/groups/..%2Fx", TestNode.ADMIN, "").status())
                .isEqualTo(400);
        assertThat(client.call("GET", "/v1//groups", TestNode.ADMIN, "").status())
                .isEqualTo(404);
    }

    @Test
    void shouldTellUnknownGroupsEverywhere() throws IOException {
        for (String operation : new String[] {"receive", "ack", "nack"}) {
            RawClient.RawResponse response =
                    post("/v1/groups/none/" + operation, operation.equals("receive") ? "{}" : "{\"receipts\":[\"x\"]}");

            assertThat(response.status()).as(operation).isEqualTo(404);
            assertThat(response.text()).contains("\"code\":\"UNKNOWN_GROUP\"", "\"status\":404", "\"type\":\"urn:");
        }
    }

    private RawClient.RawResponse patch(String body) throws IOException {
        return client.call("PATCH", "/v1/groups/w", TestNode.ADMIN, body);
    }

    @Test
    void shouldChangeWhatIsNamedAndNothingElse() throws IOException {
        post("/v1/groups", "{\"name\":\"w\",\"visibility_timeout\":\"5s\",\"filter\":{\"actions\":[\"insert\"]}}");

        RawClient.RawResponse changed = patch("{\"visibility_timeout\":\"1m\",\"ordering\":\"key\"}");

        assertThat(changed.status()).isEqualTo(200);
        assertThat(changed.header("penstock-log-index")).matches("\\d+");
        assertThat(changed.text())
                .contains("\"visibility_timeout\":\"60s\"", "\"actions\":[\"insert\"]", "\"state\":\"active\"");
        assertThat(patch("{\"filter\":{\"tables\":[\"a.b\"]}}").text())
                .contains(
                        "\"filter\":{\"tables\":[\"a.b\"],\"actions\":[\"insert\"]}", "\"visibility_timeout\":\"60s\"");
        assertThat(patch("{\"filter\":{}}").text()).contains("\"filter\":{}");
        assertThat(patch("{}").status()).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "{\"ordering\":\"none\"} | cannot be changed",
                "{\"ordering\":\"x\"} | for 'ordering'",
                "{\"name\":\"v\"} | unknown member 'name'",
                "{\"start\":\"earliest\"} | unknown member 'start'",
                "{\"visibility_timeout\":\"13h\"} | at most 43200s",
                "{\"max_deliveries\":-1} | a whole number",
                "{\"mode\":\"latest\"} | for 'mode'",
                "{\"retention\":7} | a string for 'retention'",
                "{\"filter\":{\"tables\":[\"orders\"]}} | schema.table",
                "{\"filter\":[]} | an object for 'filter'"
            })
    void shouldRefuseChangesThatCannotBe(String body, String said) throws IOException {
        post("/v1/groups", "{\"name\":\"w\"}");

        RawClient.RawResponse response = patch(body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains(said);
    }

    @Test
    void shouldChangeModeRetentionAndDelay() throws IOException {
        assertThat(post("/v1/groups", "{\"name\":\"w\",\"mode\":\"rows\",\"retention\":\"hold\",\"delay\":\"5s\"}")
                        .text())
                .contains("\"delay\":\"5s\"");
        assertThat(patch("{\"delay\":0}").text()).doesNotContain("\"delay\":");
        assertThat(patch("{\"delay\":\"13h\"}").status()).isEqualTo(400);

        assertThat(patch("{\"visibility_timeout\":60}").text()).contains("\"mode\":\"rows\"", "\"retention\":\"hold\"");
        assertThat(patch("{\"mode\":\"changes\",\"retention\":\"trim\"}").text())
                .contains("\"mode\":\"changes\"", "\"retention\":\"trim\"");
    }

    @Test
    void shouldPauseAndResume() throws IOException {
        post("/v1/groups", "{\"name\":\"w\"}");
        node.groups.insert(1);

        assertThat(post("/v1/groups/w/pause", "").text()).contains("\"state\":\"paused\"");
        assertThat(post("/v1/groups/w/receive", "{\"wait\":\"50ms\"}").text()).contains("\"messages\":[]");
        assertThat(client.call("GET", "/v1/groups/w", TestNode.ADMIN, "").text())
                .contains("\"state\":\"paused\"");
        assertThat(post("/v1/groups/w/resume", "{}").text()).contains("\"state\":\"active\"");
        assertThat(post("/v1/groups/w/receive", "{}").text()).contains("\"delivery_count\":1");
        assertThat(post("/v1/groups/no/pause", "").status()).isEqualTo(404);
        assertThat(post("/v1/groups/w/pause", "{\"for\":1}").status()).isEqualTo(400);
    }

    @Test
    void shouldKeepASettingThatItDoesNotKnow() throws IOException {
        TaggedFields later = TaggedFields.NONE.with(9_999, new byte[] {'1'});
        node.groups
                .service
                .create(
                        "later",
                        "main",
                        new StartPosition.Latest(),
                        GroupConfig.defaults().withSettings(later))
                .join();

        assertThat(client.call("PATCH", "/v1/groups/later", TestNode.ADMIN, "{\"max_deliveries\":3}")
                        .text())
                .contains("\"max_deliveries\":3");

        assertThat(node.groups.service.state("later").orElseThrow().config().settings())
                .isEqualTo(later);
    }
}

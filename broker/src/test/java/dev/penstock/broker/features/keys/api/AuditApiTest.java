package dev.penstock.broker.features.keys.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.net.ClosedPort;
import dev.penstock.broker.http.HttpCounters.Denial;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Entries for changes and denials, as the node returns them. */
class AuditApiTest extends OnTestNode {

    private JsonNode audit(String query) throws IOException {
        RawClient.RawResponse response = client.call("GET", "/v1/audit" + query, TestNode.ADMIN, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return new ObjectMapper().readTree(response.body());
    }

    private List<String> entries(String query) throws IOException {
        List<String> lines = new ArrayList<>();
        for (JsonNode entry : audit(query).get("entries")) {
            assertThat(entry.get("address").asText()).isEqualTo("127.0.0.1");
            assertThat(entry.get("request_id").asText()).hasSize(36);
            assertThat(entry.get("node").asText()).isEqualTo("n1");
            lines.add(String.join(
                    " ",
                    entry.path("reason").asText("-"),
                    entry.get("status").asText(),
                    entry.get("key").asText(),
                    entry.get("operation").asText(),
                    entry.get("object").asText()));
        }
        return lines;
    }

    @Test
    void shouldPageBackwardsAndWithinTimes() throws IOException {
        for (int i = 0; i < 5; i++) {
            client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"g" + i + "\"}");
        }
        JsonNode first = audit("?limit=2");
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"later\"}");
        JsonNode second = audit("?limit=2&cursor=" + first.path("next").asText());
        JsonNode last = audit("?limit=2&cursor=" + second.path("next").asText());

        assertThat(Stream.of(first, second, last).flatMap(page -> page.findValuesAsText("object").stream()))
                .containsExactly("g4", "g3", "g2", "g1", "g0");
        assertThat(last.path("next").isNull()).isTrue();
        assertThat(audit("?since=" + second.at("/entries/1/at").asText() + "&until="
                                + first.at("/entries/1/at").asText())
                        .findValuesAsText("object"))
                .containsExactly("g2", "g1");
        for (String query : List.of("cursor=%21", "cursor=AAAA", "since=yesterday", "until=2026-11-21")) {
            assertThat(client.call("GET", "/v1/audit?" + query, TestNode.ADMIN, "")
                            .status())
                    .as(query)
                    .isEqualTo(400);
        }
    }

    @Test
    void shouldSayWhatAChangeHasSetAndLeaveOutPreviews() throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"orders\"}");
        client.call("PATCH", "/v1/groups/orders", TestNode.ADMIN, """
                {"visibility_timeout":"60s","filter":{"tables":["public.orders"],"where":"record.pin == 4711"}}""");
        client.call("POST", "/v1/groups/orders/seek", TestNode.ADMIN, "{\"to\":\"earliest\",\"dry_run\":true}");
        client.call("POST", "/v1/groups/orders/seek", TestNode.ADMIN, "{\"to\":\"latest\"}");
        client.sqs("DeleteQueue", TestNode.ADMIN, "{\"QueueUrl\":\"http://h/1/orders\",\"dry_run\":true}");

        JsonNode entries = audit("").path("entries");
        assertThat(entries.findValuesAsText("operation"))
                .containsExactly(
                        "AmazonSQS.DeleteQueue",
                        "POST /v1/groups/{group}/seek",
                        "PATCH /v1/groups/{group}",
                        "POST /v1/groups");
        assertThat(entries.at("/1/changes")).hasToString("{\"to\":\"latest\"}");
        assertThat(entries.at("/2/changes")).hasToString("""
                {"visibility_timeout":"60s","filter.tables":"[\\"public.orders\\"]","filter.where":"(not recorded)"}""");
    }

    @Test
    void shouldRecordTheSettingsThatAreSafe() throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, """
                {"name":"orders","max_rate":2.5,"backoff":"5s","max_in_flight":7,"transform":{"body":"[4711]"}}""");

        assertThat(audit("").at("/entries/0/changes")).hasToString("""
                {"name":"orders","max_rate":"2.5","backoff":"5s","max_in_flight":"7","transform.body":"(not recorded)"}""");
    }

    @Test
    void shouldNoteEachAdministrativeChange() throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"orders\"}");
        client.call("POST", "/v1/keys", TestNode.ADMIN, "{\"scopes\":[\"monitor\"]}");
        String made = node.keys.list().get(0).key().id();
        client.call("DELETE", "/v1/keys/" + made + "?secret=previous", TestNode.ADMIN, "");
        client.call("DELETE", "/v1/keys/nobody", TestNode.ADMIN, "");
        client.call("POST", "/v1/streams/main/tokens", TestNode.ADMIN, "{\"filter\":{\"tables\":[\"*.*\"]}}");
        client.sqs("DeleteQueue", TestNode.ADMIN, "{\"QueueUrl\":\"http://h/1/orders\"}");
        client.call("POST", "/?Action=DeleteQueue&QueueUrl=http://h/1/other", TestNode.ADMIN, "");
        // and no look
        client.call("GET", "/v1/keys", TestNode.ADMIN, "");
        client.sqs("ListQueues", TestNode.ADMIN, "{}");

        assertThat(entries(""))
                .containsExactly(
                        "- 400 ADMIN AmazonSQS.DeleteQueue http://h/1/other",
                        "- 200 ADMIN AmazonSQS.DeleteQueue http://h/1/orders",
                        "- 201 ADMIN POST /v1/streams/{stream}/tokens main",
                        "- 404 ADMIN DELETE /v1/keys/{key} nobody",
                        "- 204 ADMIN DELETE /v1/keys/{key} " + made,
                        "- 201 ADMIN POST /v1/keys " + made,
                        "- 201 ADMIN POST /v1/groups orders");
    }

    @Test
    void shouldNoteEachDenialWithItsReason() throws IOException {
        String gone = "Bearer GONE."
                + node.keys.create(Optional.of("GONE"), List.of("admin")).join().secret();
        node.keys.revoke("GONE", false).join();
        client.call("GET", "/v1/cluster", gone, "");
        client.call("GET", "/v1/cluster", "Bearer ADMIN.wrong", "");
        client.call("GET", "/v1/cluster", "Bearer " + TestNode.SECRET + ".ADMIN", "");
        client.call("GET", "/nothing?X-Amz-Security-Token=secret", "Basic x", "");
        client.call("POST", "/v1/groups", TestNode.CONSUMER, "{\"name\":\"mine\"}");

        assertThat(entries("?outcome=denied"))
                .containsExactly(
                        "scope 403 CONSUMER POST /v1/groups mine",
                        "malformed 401  unknown /nothing",
                        "unknown_key 401  GET /v1/cluster /v1/cluster",
                        "unknown_key 401 ADMIN GET /v1/cluster /v1/cluster",
                        "unknown_key 401 GONE GET /v1/cluster /v1/cluster");
        assertThat(entries("?key=GONE&limit=1")).hasSize(1);
        assertThat(client.call("GET", "/v1/audit?key=GONE", TestNode.ADMIN, "").text())
                .contains("\"key_revoked\":true");
        assertThat(client.call("GET", "/v1/audit?key=ADMIN", TestNode.ADMIN, "").text())
                .doesNotContain("key_revoked");
        assertThat(entries("?outcome=allowed")).isEmpty();
        assertThat(node.counters.denials(Denial.UNKNOWN_KEY)).isEqualTo(3);
        assertThat(node.counters.denials(Denial.MALFORMED)).isEqualTo(1);
        assertThat(node.counters.denials(Denial.SCOPE)).isEqualTo(1);
    }

    /** Ten a minute, and then how many there were; changes are all there. */
    @Test
    void shouldNotLetStrangersPushAnythingOut() throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"orders\"}");
        for (int i = 0; i < 30; i++) {
            client.call("GET", "/v1/cluster", "Bearer x.y", "");
        }
        client.call("GET", "/v1/cluster", TestNode.CONSUMER, "");

        JsonNode entries = audit("").get("entries");

        assertThat(entries).hasSize(12);
        assertThat(entries.get(0).get("left_out").asInt()).isEqualTo(20);
        assertThat(entries.get(11).get("object").asText()).isEqualTo("orders");
        assertThat(node.counters.denials(Denial.UNKNOWN_KEY)).isEqualTo(30);
    }

    @Test
    void shouldAskAllNodes() throws IOException {
        try (TestNode other = TestNode.start("n2", new InMemoryGroups());
                ClosedPort nobody = new ClosedPort();
                RawClient there = other.connect()) {
            there.call("GET", "/v1/cluster", TestNode.CONSUMER, "");
            node.peers.put("n2", other.uri());
            node.peers.put("n3", nobody.uri());

            JsonNode response = audit("");

            assertThat(response.get("entries").findValuesAsText("node")).containsExactly("n2");
            assertThat(response.get("unanswered").toString()).isEqualTo("[\"n3\"]");
        }
    }

    @Test
    void shouldRefuseWhatItDoesNotKnow() throws IOException {
        for (String query : List.of("?limit=0", "?limit=1001", "?limit=x", "?outcome=all", "?since=1h")) {
            assertThat(client.call("GET", "/v1/audit" + query, TestNode.ADMIN, "")
                            .status())
                    .as(query)
                    .isEqualTo(400);
        }
    }

    @Test
    void shouldNotLetTokensHideAdministrativeChanges() throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"orders\"}");
        for (int i = 0; i < 60; i++) {
            client.call("POST", "/v1/streams/main/tokens", TestNode.READER, "{\"filter\":{\"tables\":[\"*.*\"]}}");
            client.call("POST", "/v1/streams/main/tokens", TestNode.ADMIN, "{\"filter\":{\"tables\":[\"*.*\"]}}");
        }

        assertThat(entries(""))
                .endsWith("- 201 ADMIN POST /v1/groups orders")
                .contains("- 201 READER POST /v1/streams/{stream}/tokens main");
        assertThat(entries("?administrative=true")).containsExactly("- 201 ADMIN POST /v1/groups orders");
    }
}

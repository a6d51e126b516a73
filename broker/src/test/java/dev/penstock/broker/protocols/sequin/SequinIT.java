package dev.penstock.broker.protocols.sequin;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Sequin's pull API with the requests of its Go client: three nodes, a Postgres in between. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@OnSharedCluster
class SequinIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private final HttpClient http = HttpClient.newHttpClient();
    private InProcessCluster cluster;

    /** A follower: requests are forwarded. */
    private int node;

    @BeforeAll
    void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        node = cluster.follower();
    }

    private HttpRequest request(String path, String body) {
        URI uri = cluster.uri(node, path);
        return HttpRequest.newBuilder(uri)
                .version(HttpClient.Version.HTTP_1_1)
                .header("User-Agent", "Go-http-client/1.1")
                .header("Authorization", "Bearer ADMIN." + InProcessCluster.SECRET)
                .header("Content-Type", "application/json")
                .header("Accept-Encoding", "gzip")
                .timeout(Duration.ofSeconds(150))
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
    }

    private HttpResponse<String> post(String path, String body) throws Exception {
        return http.send(request(path, body), HttpResponse.BodyHandlers.ofString());
    }

    private void group(String name, String more) throws Exception {
        assertThat(post(
                                "/v1/groups",
                                "{\"name\":\"" + name + "\",\"filter\":{\"tables\":[\"public.notes\"]}" + more + "}")
                        .statusCode())
                .isEqualTo(201);
    }

    private static JsonNode data(HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).get("data");
    }

    private JsonNode receive(String group, int max) throws Exception {
        return data(post(
                "/api/http_pull_consumers/" + group + "/receive",
                "{\"max_batch_size\":" + max + ",\"wait_for\":20000}"));
    }

    private void settle(String operation, String group, JsonNode messages) throws Exception {
        List<String> ids = new ArrayList<>();
        messages.forEach(message -> ids.add(message.get("ack_id").asText()));
        HttpResponse<String> response = post(
                "/api/http_pull_consumers/" + group + "/" + operation,
                "{\"ack_ids\":" + JSON.writeValueAsString(ids) + "}");
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        assertThat(response.body()).isEqualTo("{\"success\":true}");
    }

    @Test
    void shouldDeliverChangesToOneWhoWaits() throws Exception {
        group("waiting", ",\"ordering\":\"key\"");
        CompletableFuture<HttpResponse<String>> waiting = http.sendAsync(
                request("/api/http_pull_consumers/waiting/receive", "{\"max_batch_size\":10,\"wait_for\":120000}"),
                HttpResponse.BodyHandlers.ofString());

        cluster.postgres().execute("insert into notes values (9001, 'a note')");
        JsonNode first = data(waiting.get());
        cluster.postgres().execute("update notes set note = 'ä' where id = 9001", "delete from notes where id = 9001");
        settle("ack", "waiting", first);
        JsonNode update = receive("waiting", 1);
        settle("nack", "waiting", update);
        JsonNode again = receive("waiting", 1);
        settle("ack", "waiting", again);
        JsonNode delete = receive("waiting", 1);
        settle("ack", "waiting", delete);

        JsonNode message = first.get(0).get("data");
        assertThat(message.get("record").toString()).isEqualTo("{\"id\":9001,\"note\":\"a note\"}");
        assertThat(message.get("action").asText()).isEqualTo("insert");
        assertThat(message.get("changes").isNull()).isTrue();
        JsonNode metadata = message.get("metadata");
        assertThat(metadata.get("table_name").asText()).isEqualTo("notes");
        assertThat(metadata.get("database_name").asText()).isEqualTo("postgres");
        assertThat(metadata.get("record_pks").toString()).isEqualTo("[\"9001\"]");
        assertThat(metadata.get("commit_lsn").isIntegralNumber()).isTrue();
        String position = metadata.get("commit_lsn").asText() + ":"
                + metadata.get("commit_idx").asText();
        assertThat(metadata.get("idempotency_key").asText())
                .isEqualTo(Base64.getEncoder().encodeToString(position.getBytes(StandardCharsets.US_ASCII)));
        assertThat(metadata.at("/database/hostname").asText()).isEqualTo("127.0.0.1");
        assertThat(update.get(0).at("/data/record/note").asText()).isEqualTo("ä");
        assertThat(update.get(0).at("/data/changes").isObject()).isTrue();
        assertThat(again.get(0).at("/data/metadata/idempotency_key"))
                .isEqualTo(update.get(0).at("/data/metadata/idempotency_key"));
        assertThat(again.get(0).get("ack_id")).isNotEqualTo(update.get(0).get("ack_id"));
        assertThat(delete.get(0).at("/data/action").asText()).isEqualTo("delete");
        assertThat(delete.get(0).at("/data/record").toString()).isEqualTo("{\"id\":9001}");
        // an acknowledged id is a success, an empty group an empty list
        settle("ack", "waiting", first);
        HttpResponse<String> empty = post("/api/sequin_streams/waiting/receive", "");
        assertThat(empty.body()).isEqualTo("{\"data\":[]}");
    }

    @Test
    void shouldKeepWhatIsAckedOverAChangeOfTheLeader() throws Exception {
        group("failover", "");
        for (int i = 0; i < 20; i++) {
            cluster.postgres().execute("insert into notes values (" + (5_000 + i) + ", 'x')");
        }
        Set<String> acked = new HashSet<>();
        while (acked.size() < 10) {
            JsonNode messages = receive("failover", 10 - acked.size());
            settle("ack", "failover", messages);
            messages.forEach(message -> acked.add(keyOf(message)));
        }
        int old = cluster.leader();
        node = (old + 1) % 3;
        cluster.stop(old);
        try {
            cluster.leader();
            Set<String> rest = new HashSet<>();
            while (rest.size() < 10) {
                JsonNode messages = receive("failover", 100);
                settle("ack", "failover", messages);
                messages.forEach(message -> rest.add(keyOf(message)));
            }
            assertThat(rest).doesNotContainAnyElementsOf(acked).hasSize(10);
        } finally {
            cluster.startStopped();
        }
    }

    private static String keyOf(JsonNode message) {
        return message.at("/data/metadata/record_pks/0").asText();
    }
}

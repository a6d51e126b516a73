package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The context of a transaction for every kind of reader. The rows 1 and 2 have one, 3 has none, and that of 4 was refused. */
class ContextApiTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";
    private static final String TRACE = "00-" + "ab".repeat(16) + "-" + "cd".repeat(8) + "-01";
    private static final String OF_ZOE = "{\"user\":\"zoe@example.com\",\"traceparent\":\"" + TRACE + "\"}";

    private RowChanges changes;
    private RowChanges.Table users;

    @BeforeEach
    void haveChanges() {
        node.readsStored = true;
        changes = new RowChanges(node.stored);
        users = changes.table("users", Relation.Identity.FULL);
        int id = 1;
        for (String context : List.of(OF_ZOE, "{\"job\":\"import\",\"skip\":true,\"tags\":[\"a\"]}", "", "no JSON")) {
            changes.context(context);
            users.insert(id++, "new", "");
        }
        changes.commit();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    private static JsonNode ok(RawClient.RawResponse response) throws IOException {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return new ObjectMapper().readTree(response.body());
    }

    private RawClient.RawResponse post(String path, String body) throws IOException {
        return client.call("POST", path, TestNode.ADMIN, body.replace('\'', '"'));
    }

    private JsonNode get(String path) throws IOException {
        return ok(client.call("GET", path, TestNode.ADMIN, ""));
    }

    private void create(String name, String settings) throws IOException {
        ok(post("/v1/groups", "{'name':'" + name + "','start':'earliest'" + settings + "}"));
    }

    private JsonNode receive(String group) throws IOException {
        return ok(post("/v1/groups/" + group + "/receive", "{'max':1000}")).get("messages");
    }

    private JsonNode receiveBySqs(String queue) throws IOException {
        String body = "{\"QueueUrl\":\"" + queue + "\",\"MessageAttributeNames\":[\"All\"]}";
        return ok(client.sqs("ReceiveMessage", TestNode.ADMIN, body)).at("/Messages/0");
    }

    private JsonNode browse(String granted, String query) throws IOException {
        String all = "'filter':{'tables':['*.*'],'actions':['insert','update','delete','message']}";
        String token = ok(post(STREAM + "/tokens", "{'start':'earliest'," + all + ",'transform':" + granted + "}"))
                .get("token")
                .asText();
        return ok(client.send("GET " + STREAM + "?token=" + token + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                .response());
    }

    private List<Integer> selected(String where) throws IOException {
        return get(STREAM + "?where=" + encoded(where))
                .valueStream()
                .map(event -> event.at("/record/id").asInt())
                .toList();
    }

    @Test
    void shouldShowTheContextInStreamsHistoriesAndSequinsMessages(@TempDir Path home) throws IOException {
        create("sequin", "");

        JsonNode events = get(STREAM + "/events").get("events");
        JsonNode sequin = get("/api/http_pull_consumers/sequin/receive?max_batch_size=4");

        assertThat(events.at("/0/metadata/context")).hasToString(OF_ZOE);
        assertThat(events.get(2).toString()).doesNotContain("context");
        assertThat(events.at("/3/metadata/context_error").asText()).isEqualTo("not_json");
        assertThat(sequin.at("/data/0/data/metadata/transaction_annotations")).hasToString(OF_ZOE);
        assertThat(sequin.at("/data/3/data/metadata/transaction_annotations").isNull())
                .isTrue();
        assertThat(sequin.at("/data/3/data/metadata/penstock/context_error").asText())
                .isEqualTo("not_json");
        assertThat(get(STREAM + "?transform="
                        + encoded("{'body':'coalesce(metadata.context.job, metadata.context_error, 0)'}")))
                .hasToString("[0,\"import\",0,\"not_json\"]");
        assertThat(CliRun.of(
                                home,
                                "history",
                                "users",
                                "1",
                                "--url",
                                node.uri().toString(),
                                "--token",
                                "ADMIN." + TestNode.SECRET)
                        .out())
                .contains("insert  context " + OF_ZOE);
    }

    @Test
    void shouldKeepTheChangesWithoutAContextWhenAFilterSkipsAJob() throws IOException {
        for (String where : List.of(
                "metadata.context.job != 'import'",
                "not (metadata.context.job == 'import')",
                "metadata.context.job not in ['import']",
                "metadata.context.job not like 'imp%'",
                "!metadata.context.job.startsWith('imp')",
                "not metadata.context.skip",
                "metadata.context.skip is not true",
                "'a' not in metadata.context.tags",
                "!has(metadata.context.job)")) {
            assertThat(selected(where)).as(where).containsExactly(1, 3, 4);
        }
        assertThat(selected("metadata.context.job == 'import'")).containsExactly(2);
        assertThat(selected("has(metadata.context)")).containsExactly(1, 2);
        assertThat(selected("metadata.context == null")).containsExactly(3, 4);
        assertThat(selected("metadata.context_error == 'not_json'")).containsExactly(4);
    }

    @Test
    void shouldFilterAGroupByAContextThatItHides() throws IOException {
        create("own", ",'filter':{'where':'not metadata.context.skip'},'transform':{'context':false}");

        JsonNode messages = receive("own");

        assertThat(messages).hasSize(3);
        assertThat(messages.toString()).doesNotContain("context");
        assertThat(get("/v1/groups/own").path("warnings")).isEmpty();
    }

    @Test
    void shouldGiveATokenOnlyWhatItGrantsByAnyWay() throws IOException {
        changes.context(OF_ZOE);
        changes.message("sequin:transaction_annotations.set", OF_ZOE);
        changes.commit();
        List<String> probes = List.of("metadata.context.user like 'zoe%'", "record.content.contains('zoe')");

        assertThat(browse("{'context':true}", "").at("/0/metadata/context")).hasToString(OF_ZOE);
        for (String probe : probes) {
            assertThat(browse("{'context':true}", "&where=" + encoded(probe)))
                    .as(probe)
                    .isNotEmpty();
        }
        for (String granted : List.of("{}", "{'format':'sequin'}", "{'mask':{'*.*':['note']},'context':['job']}")) {
            for (String own : List.of("{}", "{'context':true}", "{'context':['user']}", "{'body':'event'}")) {
                JsonNode read = browse(granted, "&transform=" + encoded(own));
                assertThat(read).hasSize(5);
                assertThat(read.toString()).as(granted + own).doesNotContain("zoe@");
            }
            for (String probe : probes) {
                assertThat(browse(granted, "&where=" + encoded(probe)))
                        .as(granted + probe)
                        .isEmpty();
            }
        }
        assertThat(browse(
                                "{'context':['job']}",
                                "&where=" + encoded("metadata.context.job == 'import' and record.id == 2"))
                        .findValues("context"))
                .hasToString("[{\"job\":\"import\"}]");
    }

    @Test
    void shouldKeepTheContextOfADeadLetterAsItsGroupShowedIt() throws IOException {
        create("plain", ",'max_deliveries':1");
        create("failed", ",'filter':{'actions':['truncate']},'transform':{'context':true}");
        create("hiding", ",'max_deliveries':1,'dead_letter_group':'failed','transform':{'context':['job']}");

        node.groups.fail("plain", 10);
        node.groups.fail("hiding", 10);
        LeaderSteps.makeDeadLetters(node.stored);

        assertThat(get("/v1/groups/plain/dead-letters?events=true").toString()).contains(OF_ZOE, "not_json");
        assertThat(receive("failed").toString()).contains("import").doesNotContain("zoe@");
    }

    @Test
    void shouldPassTheTraceOnAsAnAttributeUnlessItIsHidden() throws IOException {
        create("traced", ",'transform':{'format':'row','context':['traceparent']}");
        create("hiding", ",'transform':{'context':false}");

        assertThat(receiveBySqs("traced")
                        .at("/MessageAttributes/traceparent/StringValue")
                        .asText())
                .isEqualTo(TRACE);
        assertThat(receiveBySqs("hiding").toString()).contains("commit_lsn").doesNotContain(TRACE);
    }

    @Test
    void shouldCountTheContextOfEachEventInTheSizeOfAResponse() throws IOException {
        changes.context("{\"a\":\"" + "x".repeat(16_000) + "\"}");
        IntStream.range(0, 1_000).forEach(id -> users.insert(id, "new", ""));
        changes.commit();

        create("large", "");
        assertThat(get(STREAM + "/events?limit=1000").get("events").size()).isBetween(5, 300);
        assertThat(receive("large").size())
                .isBetween(5, (int) (ResponseMemory.MAX_EVENT_BYTES / 16_000) + 5)
                .isLessThan(1_000);
    }

    @Test
    void shouldRefuseARuleOfAnotherForm() throws IOException {
        for (String rule : List.of("'hide'", "[1]", "{}")) {
            assertThat(post(STREAM + "/tokens", "{'transform':{'context':" + rule + "}}")
                            .text())
                    .contains("expected true, false, or the names");
        }
    }
}

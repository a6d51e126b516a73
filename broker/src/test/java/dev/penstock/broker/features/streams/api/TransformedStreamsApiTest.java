package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Transforms of readers and of tokens, and the test of a transform. */
class TransformedStreamsApiTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";
    private static final String HIDING = "{'exclude':{'public.users':['note']}}";
    private static final String DIVIDING = "{'body':'10 / int(record.status)'}";

    private RowChanges changes;
    private RowChanges.Table users;

    @BeforeEach
    void haveUsers() {
        node.readsStored = true;
        changes = new RowChanges(node.stored);
        users = changes.table("users", Relation.Identity.FULL);
        users.insert(1, "0", "secret").insert(2, "5", "top secret");
        changes.commit();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text.replace('\'', '"'), StandardCharsets.UTF_8);
    }

    private static JsonNode ok(RawClient.RawResponse response) throws IOException {
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return new ObjectMapper().readTree(response.body());
    }

    private JsonNode post(String path, String body) throws IOException {
        return ok(client.call("POST", path, TestNode.READER, body.replace('\'', '"')));
    }

    private String token(String members) throws IOException {
        String filter = members.contains("'filter'") ? "" : "'filter':{'tables':['*.*']},";
        return post(STREAM + "/tokens", "{'start':'earliest'," + filter + members + "}")
                .get("token")
                .asText();
    }

    private RawClient.RawResponse browse(String token, String query) throws IOException {
        return client.send("GET " + STREAM + "?token=" + token + query + " HTTP/1.1\r\nHost: n\r\n\r\n")
                .response();
    }

    private int selected(String token, String where) throws IOException {
        return ok(browse(token, "&where=" + encoded(where))).size();
    }

    @Test
    void shouldTransformEveryKindOfRead() throws IOException {
        for (String path : List.of("?", "/events?", "/events?order=desc&", "/events/1?", "/events/1/transaction?")) {
            JsonNode read = ok(client.call("GET", STREAM + path + "transform=" + encoded(HIDING), TestNode.READER, ""));

            assertThat(read.toString()).as(path).contains("status").doesNotContain("secret");
        }
    }

    @Test
    void shouldLetTheHolderOfATokenProbeOnlyWhatTheTokenShows() throws IOException {
        String plain = token("'expires_in':'10m'");
        String hiding = token("'transform':" + HIDING + ",'filter':{'tables':['*.*'],'where':'record.note != null'}");
        String masking = token("'transform':{'mask':{'*.users':['id','note']},'rename':{'*.users':{'status':'s'}}}");

        // The results of the same expression on the stored events are cached.
        assertThat(selected(plain, "record.note == 'secret'")).isEqualTo(1);
        for (String probe : List.of("record.note == 'secret'", "has(record.note)", "record.note > 1")) {
            assertThat(selected(hiding, probe)).as(probe).isZero();
        }
        assertThat(selected(masking, "record.note == 'secret' or metadata.key.id == '1'"))
                .isZero();
        assertThat(selected(masking, "record.note == '***' and record.s == '5'"))
                .isEqualTo(1);
        assertThat(selected(hiding, "record.id == 2")).isEqualTo(1);
        for (String own : List.of("{}", "{'include':{'*.*':['id','note']}}", "{'body':'[record.note, event]'}")) {
            JsonNode read = ok(browse(hiding, "&transform=" + encoded(own)));
            assertThat(read).hasSize(2);
            assertThat(read.toString()).as(own).doesNotContain("secret");
        }
    }

    @Test
    void shouldAllowNoExpressionOfItsOwnWithATokenThatHasABody() throws IOException {
        String token = token("'transform':{'body':'record.id'}");

        assertThat(browse(token, "&tables=public.users").text()).isEqualTo("[1,2]");
        assertThat(browse(token, "&where=true").status()).isEqualTo(403);
        assertThat(browse(token, "&transform=" + encoded("{'format':'row'}")).status())
                .isEqualTo(403);
    }

    @Test
    void shouldShareNoLiveEventsBetweenTokensWithDifferentTransforms() throws IOException {
        String live = " HTTP/1.1\r\nHost: n\r\n\r\n";
        String request = "GET " + STREAM + "?live=ndjson&offset=now&token=";
        try (RawClient plain = node.connect();
                RawClient hiding = node.connect()) {
            plain.send(request + token("'expires_in':'10m'") + live).until("\r\n\r\n");
            hiding.send(request + token("'transform':{'mask':{'*.*':['note']}}") + live)
                    .until("\r\n\r\n");

            users.insert(3, "1", "secret");
            changes.commit();
            node.log.append(1);

            assertThat(plain.until("xid")).contains("secret");
            assertThat(hiding.until("xid")).contains("***").doesNotContain("secret");
        }
    }

    @Test
    void shouldSendAnErrorInPlaceOfAnEventAndGoOn() throws IOException {
        JsonNode items = ok(client.call("GET", STREAM + "?transform=" + encoded(DIVIDING), TestNode.READER, ""));

        assertThat(items.at("/0/action").asText()).isEqualTo("error");
        assertThat(items.at("/0/offset").asInt(-1)).isZero();
        assertThat(items.at("/0/error/code").asText()).isEqualTo("TRANSFORM_FAILED");
        assertThat(items.at("/0/error/detail").asText()).contains("zero");
        assertThat(items.at("/0/record").isNull() && items.at("/0/metadata/key").isNull())
                .isTrue();
        assertThat(items.get(1).asInt()).isEqualTo(2);
    }

    @Test
    void shouldShowInputBesideOutput() throws IOException {
        JsonNode newest =
                post("/v1/transforms/test", "{'transform':" + DIVIDING + "}").get("results");
        JsonNode one = post("/v1/transforms/test", "{'transform':" + HIDING + ",'offset':0,'limit':1}");

        assertThat(newest.findValuesAsText("note")).containsExactly("secret", "top secret");
        assertThat(newest.at("/0/error").asText()).contains("zero");
        assertThat(newest.at("/1/output").asInt()).isEqualTo(2);
        assertThat(one.get("results")).hasSize(1);
        assertThat(one.at("/results/0/output/record")).hasToString("{\"id\":1,\"status\":\"0\"}");
        assertThat(one.at("/warnings/0").asText()).contains("public.users is not published");
    }
}

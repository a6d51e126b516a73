package dev.penstock.broker.features.streams.api;

import static dev.penstock.broker.engine.events.Restores.JUMP;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.events.Restores;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Every route that takes or shows an offset, on a stream with the offsets 0 to 2, a jump, and ten more events. */
class RestoredStreamApiTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";
    private static final String GROUP = "/v1/groups/work";

    @BeforeEach
    void restore() {
        node.readsStored = true;
        node.log.viewed = Optional.of(node.stored);
        node.groups.with("work", GroupConfig.Ordering.KEY).insert(1);
        Restores.found(node.stored);
        node.groups.insert(2);
        Restores.diverge(node.stored);
        node.groups.insert(10);
    }

    private JsonNode call(int status, String method, String target, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, target, TestNode.ADMIN, body.replace('\'', '"'));
        assertThat(response.status()).as(target + " " + response.text()).isEqualTo(status);
        return new ObjectMapper().readTree(response.body());
    }

    private JsonNode get(String target) throws IOException {
        return call(200, "GET", target, "");
    }

    private static List<Long> offsets(JsonNode json) {
        return json.findValues("offset").stream().map(JsonNode::asLong).toList();
    }

    @Test
    void shouldRefuseAnAbandonedOffsetAlthoughTheLogHasGrownPastIt() throws IOException {
        List<JsonNode> refusals = new ArrayList<>();
        for (String read : List.of(
                "?offset=3",
                "?offset=5&live=sse",
                "?offset=5&live=long-poll",
                "?offset=5&live=ndjson",
                "/events?offset=4",
                "/events?offset=500",
                "/events?offset=5&order=asc",
                "/events/3",
                "/events/5/transaction",
                "/events/5/trace")) {
            refusals.add(call(410, "GET", STREAM + read, ""));
        }
        refusals.add(call(410, "POST", GROUP + "/seek", "{'to':{'offset':5}}"));
        refusals.add(call(410, "POST", GROUP + "/seek", "{'to':{'offset':5},'dry_run':true}"));
        refusals.add(call(410, "POST", GROUP + "/discard", "{'offset':3}"));
        refusals.add(call(410, "POST", GROUP + "/retry-now", "{'offset':3}"));
        refusals.add(call(410, "POST", "/v1/groups", "{'name':'late','start':{'offset':5}}"));
        client.send(RawClient.request("GET", STREAM + "?live=sse", TestNode.ADMIN + "\r\nLast-Event-ID: 5", ""));

        assertThat(client.response().text()).contains("OFFSET_ABANDONED");
        assertThat(refusals).allSatisfy(refusal -> {
            assertThat(refusal.path("code").asText()).isEqualTo("OFFSET_ABANDONED");
            assertThat(refusal.path("earliest").asLong()).isEqualTo(JUMP);
        });
    }

    @Test
    void shouldRefuseTheOffsetsOfAnotherRestore() throws IOException {
        for (String read : List.of("?offset=", "/events?offset=")) {
            call(410, "GET", STREAM + read + (JUMP - 60_000_000), "");
            call(400, "GET", STREAM + read + (JUMP + 60_000_000), "");
        }
    }

    @Test
    void shouldReadAcrossTheJumpInBothDirections() throws IOException {
        JsonNode newest = get(STREAM + "/events?order=desc&limit=10");

        assertThat(offsets(get(STREAM + "?offset=1"))).startsWith(2L, JUMP);
        assertThat(offsets(get(STREAM + "?offset=2"))).startsWith(JUMP);
        assertThat(offsets(get(STREAM + "?offset=" + (JUMP - 1)))).startsWith(JUMP);
        assertThat(get(STREAM + "/events?limit=4").path("next").asLong()).isEqualTo(JUMP + 1);
        assertThat(offsets(get(STREAM + "/events?order=desc&offset="
                        + newest.path("next").asText())))
                .containsExactly(2L, 1L, 0L);
        assertThat(get(STREAM).path("latest").asLong()).isEqualTo(JUMP + 10);
        assertThat(get(STREAM).path("events").asLong()).isEqualTo(13);
    }

    @Test
    void shouldFindEachEventByItsIdAndItsOffset() throws IOException {
        for (JsonNode event : get(STREAM + "/events").path("events")) {
            assertThat(get(STREAM + "/events/" + event.path("id").asText())).isEqualTo(event);
            assertThat(get(STREAM + "/events/" + event.path("offset").asText())).isEqualTo(event);
        }
        call(404, "GET", STREAM + "/events/" + new UUID(-1, 7), "");
    }

    @Test
    void shouldShowAndTakeTheSameOffsetsInGroups() throws IOException {
        assertThat(offsets(call(200, "POST", GROUP + "/receive", "{'max':5}")))
                .containsExactly(0L, 1L, 2L, JUMP, JUMP + 1);
        client.call("POST", GROUP + "/discard", TestNode.ADMIN, "{\"offset\":" + JUMP + "}");
        assertThat(offsets(get(GROUP + "/messages?offset=" + JUMP))).containsExactly(JUMP + 1);
        assertThat(get(GROUP).path("scan").asLong()).isEqualTo(JUMP + 2);
        assertThat(get(GROUP).path("backlog").asLong()).isEqualTo(8);
        assertThat(call(200, "POST", GROUP + "/seek", "{'to':'earliest'}")
                        .path("moved")
                        .asLong())
                .isEqualTo(-5);

        JsonNode late = call(201, "POST", "/v1/groups", "{'name':'late','start':{'offset':" + (JUMP + 9) + "}}");
        assertThat(late.path("start_offset").asLong()).isEqualTo(JUMP + 9);
        assertThat(offsets(call(200, "POST", "/v1/groups/late/receive", "{'max':5}")))
                .containsExactly(JUMP + 9);
    }
}

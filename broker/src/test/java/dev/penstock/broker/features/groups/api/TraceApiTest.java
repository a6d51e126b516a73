package dev.penstock.broker.features.groups.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.pgoutput.Relation;
import java.io.IOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Why a group did not get an event, and what a seek would bring it, over the wire. */
class TraceApiTest extends OnTestNode {

    /** An insert and a delete of an order, and an insert of a customer. */
    @BeforeEach
    void fillStream() {
        RowChanges changes = new RowChanges(node.stored);
        changes.table("orders", Relation.Identity.DEFAULT)
                .insert(42, "new", "many")
                .delete(row(42, null, null));
        changes.table("customers", Relation.Identity.DEFAULT).insert(1, "new", "");
        changes.commit();
    }

    private JsonNode call(String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, path, TestNode.ADMIN, body);
        assertThat(response.status()).as(response.text()).isBetween(200, 201);
        return Json.trustedObject(response.body());
    }

    private void create(String name, String settings) throws IOException {
        call("POST", "/v1/groups", "{\"name\":\"" + name + "\",\"start\":\"earliest\"" + settings + "}");
    }

    private JsonNode trace(int offset, String query) throws IOException {
        return call("GET", "/v1/streams/main/events/" + offset + "/trace" + query, "");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '`',
            value = {
                "\"filter\":{\"tables\":[\"public.customers\"]}; 0; table; the table public.orders; ``",
                "\"filter\":{\"actions\":[\"update\",\"delete\"]}; 0; action; selects update, delete, but the action is insert; ``",
                "\"mode\":\"rows\"; 1; mode; no deletes; ``",
                "\"filter\":{\"where\":\"record.id > 1 && (record.id == 7 || record.id == 8) && true\"}; 0; where; is false; (record.id == 7 || record.id == 8)",
                "\"filter\":{\"where\":\" record.id == 1 || record.id == 2 && true\"}; 0; where; is false; record.id == 1 || record.id == 2 && true",
                "\"filter\":{\"where\":\"record.note > 1 && not (record.id > 1 and true)\"}; 0; where; is false; not (record.id > 1 and true)",
                "\"filter\":{\"where\":\"record.id == 42 and record.status == 'new'\"}; 1; where; A delete has only the columns; record.status == 'new'"
            })
    void shouldSayWhyAFilterDoesNotSelectAnEvent(
            String settings, int offset, String kind, String detail, String condition) throws IOException {
        create("workers", "," + settings);

        JsonNode mismatch = trace(offset, "").at("/groups/0/mismatch");

        assertThat(mismatch.path("kind").asText()).isEqualTo(kind);
        assertThat(mismatch.path("detail").asText()).contains(detail);
        assertThat(mismatch.path("condition").asText()).isEqualTo(condition);
    }

    @Test
    void shouldSayThatAQueueGetsNoChanges() throws IOException {
        client.sqs("CreateQueue", TestNode.ADMIN, "{\"QueueName\":\"mail\"}");
        call("POST", "/v1/groups/mail/seek", "{\"to\":\"earliest\"}");

        assertThat(trace(0, "").at("/groups/0/mismatch/kind").asText()).isEqualTo("queue");
    }

    @Test
    void shouldSayThatTheExpressionFails() throws IOException {
        create("workers", ",\"filter\":{\"where\":\"record.note > 1\"}");

        JsonNode group = trace(0, "").at("/groups/0");

        assertThat(group.get("state").asText()).isEqualTo("ahead");
        assertThat(group.get("filter_error").asText()).contains("record.note");
    }

    @Test
    void shouldSelectCountAndPageTheGroups() throws IOException {
        create("a-mail", "");
        create("b-Mail", ",\"filter\":{\"actions\":[\"update\"]}");
        create("c-mail", "");
        create("x", "");

        JsonNode first = trace(0, "?search=MAIL&state=ahead,dead&limit=1");
        JsonNode second = trace(
                0,
                "?search=MAIL&state=ahead,dead&limit=1&after="
                        + first.get("next").asText());

        assertThat(first.get("counts")).hasToString("{\"ahead\":2,\"not_matched\":1}");
        assertThat(first.findValuesAsText("group")).containsExactly("a-mail");
        assertThat(second.findValuesAsText("group")).containsExactly("c-mail");
        assertThat(second.get("next").isNull()).isTrue();
        assertThat(trace(0, "?group=x").findValuesAsText("group")).containsExactly("x");
        assertThat(client.call("GET", "/v1/streams/main/events/0/trace", TestNode.READER, "")
                        .text())
                .endsWith("\"counts\":{},\"next\":null,\"groups\":[]}");
        assertThat(client.call("GET", "/v1/streams/main/events/0/trace?state=lost", TestNode.ADMIN, "")
                        .status())
                .isEqualTo(400);
    }

    @Test
    void shouldCountWhatASeekWouldBringAgainOrSkip() throws IOException {
        create("workers", ",\"filter\":{\"tables\":[\"public.orders\"]}");
        node.groups.receive("workers", 1);

        assertThat(call("POST", "/v1/groups/workers/seek", "{\"to\":\"earliest\",\"dry_run\":true}")
                        .get("matching"))
                .hasToString("{\"events\":2,\"again\":1,\"skipped\":0,\"exact\":true}");
        assertThat(call("POST", "/v1/groups/workers/seek", "{\"to\":\"latest\",\"dry_run\":true}")
                        .get("matching"))
                .hasToString("{\"events\":0,\"again\":0,\"skipped\":1,\"exact\":true}");
    }
}

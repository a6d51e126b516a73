package dev.penstock.broker.features.streams.api;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.EventSearch;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.PenstockClient;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Searches, single events and transactions, over the wire. */
class SearchEventsApiTest extends OnTestNode {

    private RowChanges changes;
    private RowChanges.Table orders;

    /** Three transactions, with the offsets 0 and 1, 2 to 5 in two batches, and 6. */
    @BeforeEach
    void fillStream() {
        changes = new RowChanges(node.stored);
        orders = changes.table("orders", Relation.Identity.FULL);
        RowChanges.Table customers = changes.table("customers", Relation.Identity.DEFAULT);
        orders.insert(1, "new", "7").insert(2, "new", "many");
        changes.commit();
        customers.insert(1, "new", "");
        orders.update(row(1, "new", "7"), row(1, "paid", "7"));
        changes.endBatch();
        customers.insert(2, "new", "");
        orders.insert(3, "new", "1");
        changes.commit();
        orders.delete(row(3, "new", "1"));
        changes.commit();
    }

    private JsonNode get(String target) throws IOException {
        RawClient.RawResponse response = client.call("GET", "/v1/streams/main" + target, TestNode.READER, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return Json.trustedObject(response.body());
    }

    private static List<Integer> offsets(JsonNode page) {
        return page.get("events")
                .valueStream()
                .map(event -> event.get("offset").asInt())
                .toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "order=desc | [6, 5, 4, 3, 2, 1, 0]",
                "order=desc&offset=3 | [3, 2, 1, 0]",
                "order=desc&offset=9223372036854775807&limit=2 | [6, 5]",
                "order=asc&offset=5 | [5, 6]",
                "order=asc&offset=99 | []",
                "time=2026-11-21T10:00:01Z | [2, 3, 4, 5, 6]",
                "order=desc&time=2026-11-21T11:00:01%2B01:00 | [5, 4, 3, 2, 1, 0]",
                "order=desc&time=2020-01-01T00:00:00Z | []",
                "lsn=0/2001 | [2, 3, 4, 5, 6]",
                "order=desc&lsn=0/2000 | [1, 0]",
                "order=desc&tables=public.customers | [4, 2]",
                "order=desc&tables=public.orders&actions=update,delete | [6, 3]",
                "where=record.id==2 | [1, 4]"
            })
    void shouldListTheEventsThatAreAskedFor(String query, String expected) throws IOException {
        assertThat(offsets(get("/events?" + query))).hasToString(expected);
    }

    @Test
    void shouldPageBackwardsAndSayWhatEachPageCovered() throws IOException {
        JsonNode first = get("/events?order=desc&limit=3&tables=public.orders");
        JsonNode second = get("/events?order=desc&limit=3&tables=public.orders&offset="
                + first.get("next").asText());

        assertThat(offsets(first)).containsExactly(6, 5, 3);
        assertThat(first.get("scan"))
                .hasToString("{\"from\":\"0000000000000003\",\"to\":\"0000000000000007\",\"complete\":false,"
                        + "\"earliest\":\"0000000000000000\",\"end\":\"0000000000000007\"}");
        assertThat(offsets(second)).containsExactly(1, 0);
        assertThat(second.at("/scan/to")).isEqualTo(first.at("/scan/from"));
        assertThat(second.at("/scan/complete").asBoolean()).isTrue();
        assertThat(second.get("next").isNull()).isTrue();
    }

    @Test
    void shouldStopWhenItsTimeIsOverAndLoseNothingBetweenPages() {
        for (int id = 10; id < 20; id++) {
            orders.insert(id, id % 4 == 0 ? "paid" : "new", "x".repeat(600_000));
            changes.commit();
        }
        EventSelector paid =
                EventSelector.of(ReaderFilter.of(new EventFilter(List.of(), List.of(), "record.status == 'paid'")));
        EventSearch.Wanted wanted = new EventSearch.Wanted(paid, 100, (event, stored) -> event.json());
        List<EventSearch.Page> pages = new ArrayList<>();

        for (long before = 17;
                before > 0;
                before = pages.get(pages.size() - 1).scanned().from()) {
            pages.add(new EventSearch(node.stored)
                    .newestFirst(
                            "main",
                            new StartPosition.AtOffset(before - 1),
                            new StartPosition.Latest(),
                            wanted,
                            () -> true));
        }

        assertThat(pages).hasSizeGreaterThan(4);
        assertThat(pages.stream().flatMap(page -> page.events().stream()))
                .extracting(found ->
                        Json.trustedObject(found.json()).at("/record/id").asInt())
                .containsExactly(16, 12, 1);
    }

    @Test
    void shouldListAnEventOnWhichTheExpressionFails() throws IOException {
        JsonNode page = get("/events?tables=public.orders&actions=insert&where=record.note%3E5");

        assertThat(offsets(page)).containsExactly(0, 1);
        assertThat(page.at("/events/0").has("filter_error")).isFalse();
        assertThat(page.at("/events/1/filter_error").asText()).contains("record.note");
    }

    @Test
    void shouldWaitForTheNextEvent() throws IOException {
        node.log.append(1);
        client.send(
                RawClient.request("GET", "/v1/streams/main/events?order=asc&offset=7&wait=60s", TestNode.READER, ""));
        await().until(() -> node.pending.get() == 1);

        orders.insert(4, "new", "");
        changes.commit();
        // The routes of this node watch the fake log for growth.
        node.log.append(1);

        assertThat(offsets(Json.trustedObject(client.response().body()))).containsExactly(7);
    }

    @Test
    void shouldCutOnlyTheLargeValuesOfAPreview() throws IOException {
        String note = "😀\"".repeat(100_000);
        orders.update(row(Long.MAX_VALUE, "new", note), row(Long.MAX_VALUE, "paid", note + "!"));
        changes.commit();

        JsonNode page = get("/events?order=desc&limit=2&preview=1024");
        JsonNode whole = get("/events/" + page.at("/events/0/id").asText());

        JsonNode preview = page.at("/events/0");
        assertThat(preview.toString()).hasSizeLessThan(2_048);
        assertThat(preview.at("/record/id")).isEqualTo(whole.at("/record/id"));
        assertThat(preview.at("/changes/status").asText()).isEqualTo("new");
        assertThat(preview.at("/record/note").asText()).matches("(😀\")+😀?…");
        assertThat(preview.at("/cut/columns")).hasToString("[\"note\"]");
        assertThat(preview.at("/cut/bytes").asInt()).isGreaterThan(1_000_000);
        assertThat(page.at("/events/1")).isEqualTo(get("/events/6"));
        assertThat(whole.at("/record/note").asText()).isEqualTo(note + "!");
        assertThat(client.call("POST", "/v1/filters/test", TestNode.READER, "{\"preview\":1024}")
                        .text())
                .contains("\"cut\":")
                .hasSizeLessThan(10_000);
    }

    @Test
    void shouldListATransactionAcrossBatches() throws IOException {
        JsonNode first = get("/events/4/transaction?limit=3");
        JsonNode second =
                get("/events/4/transaction?offset=" + first.get("next").asText());

        assertThat(offsets(first)).containsExactly(2, 3, 4);
        assertThat(offsets(second)).containsExactly(5);
        assertThat(second.get("next").isNull()).isTrue();
        assertThat(first.get("transaction"))
                .hasToString(
                        "{\"commit_lsn\":\"0/2100\",\"from\":\"0000000000000002\",\"to\":\"0000000000000006\",\"events\":4,\"whole\":true}");
    }

    @Test
    void shouldCompleteATransactionOnlyWithItsEnd() throws IOException {
        orders.insert(4, "new", "");
        changes.endBatch();
        String rest = "/v1/streams/main/events/7/transaction?at=";

        JsonNode part = get("/events/7/transaction");
        assertThat(part.at("/scan/complete").asBoolean()).isFalse();
        assertThat(part.get("next").asText()).isEqualTo("0000000000000008");
        assertThat(client.call("GET", rest + "8&wait=0s", TestNode.READER, "").status())
                .isEqualTo(503);

        // Another node has given this client the event at 8 already.
        await().until(() -> node.pending.get() == 0);
        client.send(RawClient.request("GET", rest + "9&wait=20s", TestNode.READER, ""));
        await().until(() -> node.pending.get() == 1);
        orders.insert(5, "new", "").insert(6, "new", "");
        changes.commit();
        node.log.append(1);

        JsonNode last = Json.trustedObject(client.response().body());
        assertThat(offsets(last)).containsExactly(9);
        assertThat(last.at("/scan/complete").asBoolean()).isTrue();
    }

    @Test
    void shouldNotPassOffATransactionThatAGapHasCut() throws IOException {
        orders.insert(4, "new", "");
        changes.cutOff();
        var search = new PenstockClient(node.uri(), "READER." + TestNode.SECRET).search("main");

        assertThat(get("/events/7/transaction").at("/scan/complete").asBoolean())
                .isFalse();
        assertThat(search.transaction("4")).hasSize(4);
        assertThatThrownBy(() -> search.transaction("7")).hasMessageContaining("TRANSACTION_INCOMPLETE");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/events/7",
                "/events/7/transaction",
                "/events?at=7",
                "/events?order=desc",
                "/events?tables=public.orders",
                "/rows?table=orders&key=4"
            })
    void shouldCatchUpBeforeItAnswersWithoutAnEvent(String target) throws IOException {
        node.readsStored = true;
        node.leader.follows("n2");
        CompletableFuture<Long> ofLeader = CompletableFuture.completedFuture(node.keyLog.appliedIndex());
        node.appliedBy = leader -> {
            orders.insert(4, "late", "");
            changes.commit();
            return ofLeader;
        };

        assertThat(get(target).toString()).contains("late");
    }

    @Test
    void shouldSayThatItMayBeBehindWithoutALeader() throws IOException {
        node.leader.leaderless();

        for (String target : List.of(
                "main/events/7", "main/events/7/transaction", "main/rows?table=orders&key=1", "new", "new/events")) {
            RawClient.RawResponse response = client.call("GET", "/v1/streams/" + target, TestNode.READER, "");
            assertThat(response.status()).as(target).isEqualTo(503);
            assertThat(response.text()).contains("may be behind");
        }
        assertThat(client.call("GET", "/v1/streams/main/events?order=desc", TestNode.READER, "")
                        .header("penstock-may-be-behind"))
                .isEqualTo("true");
        assertThat(offsets(get("/events/6/transaction"))).containsExactly(6);
    }

    @Test
    void shouldCallAnEventUnknownOnceItHasCaughtUp() throws IOException {
        node.leader.follows("n2");

        assertThat(client.call("GET", "/v1/streams/main/events/7", TestNode.READER, "")
                        .status())
                .isEqualTo(404);
    }

    @Test
    void shouldSayThatATransactionIsNotWhole() throws IOException {
        node.stored
                .submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(0, 1, 0)), new RetentionCommand.Trim(1, 2)))
                .join();
        orders.insert(4, "new", "");
        changes.endBatch();

        assertThat(get("/events/5/transaction").at("/transaction/whole").asBoolean())
                .isFalse();
        assertThat(get("/events/6/transaction").at("/transaction/whole").asBoolean())
                .isTrue();
        assertThat(get("/events/7/transaction").at("/transaction/whole").asBoolean())
                .isFalse();
        assertThat(offsets(get("/events?order=desc"))).containsExactly(7, 6, 5, 4);
        assertThat(client.call("GET", "/v1/streams/main/events?order=desc&offset=3", TestNode.READER, "")
                        .status())
                .isEqualTo(410);
    }

    @Test
    void shouldHideTheMessagesToQueuesFromAKeyThatMayNotReceiveThem() throws IOException {
        try (TestNode other = TestNode.start();
                RawClient reader = other.connect()) {
            other.groups.message("penstock:q:payroll", "salary");

            for (String target : List.of("?order=desc", "?actions=message", "/0", "/0/transaction")) {
                assertThat(reader.call("GET", "/v1/streams/main/events" + target, TestNode.READER, "")
                                .text())
                        .doesNotContain("salary");
                assertThat(reader.call("GET", "/v1/streams/main/events" + target, TestNode.ADMIN, "")
                                .text())
                        .contains("salary");
            }
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "?order=up | 400 | expected asc or desc",
                "?order=desc&wait=1s | 400 | expected no 'wait'",
                "?offset=1&lsn=0/1 | 400 | only one of",
                "?time=yesterday | 400 | expected a time with its zone",
                "?preview=1 | 400 | from 256 to 1048576",
                "?where=recrod.a==1 | 400 | did you mean 'record'",
                "?table=orders | 400 | tables",
                "/7 | 404 | UNKNOWN_EVENT",
                "/soon/transaction | 400 | expected an event's id"
            })
    void shouldSayWhatIsWrong(String target, int status, String detail) throws IOException {
        RawClient.RawResponse response = client.call("GET", "/v1/streams/main/events" + target, TestNode.READER, "");

        assertThat(response.status()).isEqualTo(status);
        assertThat(response.text()).contains(detail);
    }
}

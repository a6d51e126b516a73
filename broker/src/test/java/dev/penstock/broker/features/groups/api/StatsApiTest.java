package dev.penstock.broker.features.groups.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Counters, their history, and pages of groups, by a clock that the test moves. */
class StatsApiTest extends OnTestNode {

    /** The time at which the events of {@link Events} are committed; a multiple of 5, and 20 seconds after one of 30. */
    private static final long COMMITTED_SECONDS = 1_700_000_000L;

    @BeforeEach
    void begin() {
        at(0);
    }

    /** Moves the clock to so many seconds after the commits, and takes the sample that is due. */
    private void at(long seconds) {
        node.groups.clock.by =
                node.groups.clock.by.plusMillis((COMMITTED_SECONDS + seconds) * 1_000 - node.groups.clock.millis());
        node.sampler.sample();
    }

    private JsonNode get(String path) throws IOException {
        RawClient.RawResponse response = client.call("GET", path, TestNode.ADMIN, "");
        assertThat(response.status()).as(response.text()).isEqualTo(200);
        return new ObjectMapper().readTree(response.text());
    }

    private static String last(JsonNode series, int count) {
        return series.valueStream()
                .skip(series.size() - count)
                .map(JsonNode::toString)
                .collect(Collectors.joining(" "));
    }

    private void create(String... groups) {
        Stream.of(groups).forEach(group -> node.groups.with(group, GroupConfig.Ordering.NONE));
    }

    private List<String> receive(String group, int max) {
        return node.groups.receive(group, max).deliveries().stream()
                .map(DeliveredMessage::receipt)
                .toList();
    }

    @Test
    void shouldCountEachGroupAndTable() throws IOException {
        // given
        create("a", "b");
        node.groups.events.insert(Events.ORDERS, 15);
        node.groups.events.insert(Events.CUSTOMERS, 5);
        node.groups.fail("a", 5);
        List<String> receipts = receive("a", 10);
        List<String> ofB = receive("b", 5);

        // when: one acknowledgement is repeated
        at(4);
        node.groups.service.ack("a", receipts).join();
        node.groups.service.ack("a", receipts).join();
        at(5);
        node.groups.service.ack("b", ofB).join();
        at(10);

        // then
        JsonNode all = get("/v1/stats?range=1m");
        assertThat(all.path("times")).hasSize(12);
        assertThat(last(all.path("times"), 1)).isEqualTo(Long.toString(COMMITTED_SECONDS + 10));
        assertThat(last(all.at("/series/events"), 3)).isEqualTo("null 4 0");
        assertThat(last(all.at("/series/delivered"), 2)).isEqualTo("4 0");
        assertThat(last(all.at("/series/acknowledged"), 2)).isEqualTo("2 1");
        assertThat(last(all.at("/series/backlog"), 2)).isEqualTo("25 25");
        assertThat(last(all.at("/series/in_flight"), 2)).isEqualTo("5 0");
        assertThat(all.path("tables").findValuesAsText("table")).containsExactly("public.orders", "public.customers");
        assertThat(all.at("/tables/0/events_per_second").asDouble()).isEqualTo(1.5);
        JsonNode a = get("/v1/stats?group=a");
        assertThat(last(a.at("/series/redelivered"), 2)).isEqualTo("1 0");
        assertThat(last(a.at("/series/latency_p50_seconds"), 2)).isEqualTo("4 null");
        assertThat(get("/v1/groups/a").path("activity").toString())
                .contains("\"delivered\":15,\"acknowledged\":10,\"redelivered\":5", "\"waiting_receives\":0");
        assertThat(get("/v1/groups/b").at("/activity/acknowledged_per_second").asInt())
                .isEqualTo(1);
        assertThat(last(get("/v1/stats?range=1h").at("/series/acknowledged"), 2))
                .isEqualTo("null 1.5");
    }

    @Test
    void shouldNotGiveANewGroupTheCountsOfADeletedOne() throws IOException {
        create("a");
        node.groups.insert(5);
        node.groups.service.ack("a", receive("a", 5)).join();

        node.groups.service.delete("a").join();
        create("a");
        at(5);

        assertThat(get("/v1/groups/a").path("activity").toString())
                .contains("\"delivered\":0", "\"last_receive_at\":null");
        assertThat(last(get("/v1/stats").at("/series/acknowledged"), 1)).isEqualTo("1");
    }

    @Test
    void shouldShowAGapWhileNobodyLeads() throws IOException {
        at(5);
        node.stored.lead(false);
        at(10);
        node.stored.lead(true);
        at(12);
        at(15);

        assertThat(last(get("/v1/stats").at("/series/delivered"), 3)).isEqualTo("0 null 0");
        node.stored.lead(false);
        at(40);
        assertThat(last(get("/v1/stats").at("/series/delivered"), 6)).isEqualTo("0 null null null null null");
    }

    @Test
    void shouldKeepTheHistoryOfAGroupAmongManyOnceItIsAskedFor() throws IOException {
        IntStream.range(0, 300).forEach(i -> create("g" + i));
        node.groups.insert(3);
        create("idle");
        node.groups.service.seek("idle", new StartPosition.Latest(), false).join();
        at(5);

        get("/v1/stats?group=idle");
        at(10);

        assertThat(last(get("/v1/stats?group=idle").at("/series/backlog"), 2)).isEqualTo("null 0");
        assertThat(last(get("/v1/stats").at("/series/backlog"), 2)).isEqualTo("900 900");
    }

    @Test
    void shouldSearchSortAndPageGroups() throws IOException {
        create("orders-b", "Orders-a", "items", "orders-c", "x");
        node.groups.insert(4);
        receive("Orders-a", 3);
        receive("orders-b", 1);

        JsonNode first = get("/v1/groups?search=ORDERS&limit=2");
        assertThat(first.path("groups").findValuesAsText("name")).containsExactly("Orders-a", "orders-b");
        assertThat(first.path("total") + " " + first.path("next")).isEqualTo("3 2");
        assertThat(get("/v1/groups?search=ORDERS&limit=2&skip=2").path("next").isNull())
                .isTrue();
        assertThat(get("/v1/groups?search=orders&sort=backlog&stream=main").findValuesAsText("name"))
                .containsExactly("orders-c", "orders-b", "Orders-a");
        assertThat(get("/v1/groups?delivery=webhook").path("total").asInt()).isZero();
        assertThat(client.call("GET", "/v1/groups?limit=9", "Bearer CONSUMES-X." + TestNode.SECRET, "")
                        .text())
                .contains("\"total\":1,")
                .doesNotContain("orders");

        node.groups.service.delete("items").join();
        assertThat(get("/v1/groups?limit=1").path("total").asInt()).isEqualTo(4);
        create("new");
        assertThat(get("/v1/groups?delivery=pull&search=new").findValuesAsText("name"))
                .containsExactly("new");
    }

    @Test
    void shouldRefuseWhatItDoesNotUnderstand() throws IOException {
        for (String target : List.of(
                "stats?range=59s",
                "stats?range=2h",
                "stats?range=x",
                "stats?group=a%20b",
                "groups?limit=0",
                "groups?limit=201",
                "groups?skip=-1",
                "groups?sort=age",
                "groups?delivery=push")) {
            assertThat(client.call("GET", "/v1/" + target, TestNode.ADMIN, "").status())
                    .as(target)
                    .isEqualTo(400);
        }
        assertThat(client.call("GET", "/v1/stats?group=none", TestNode.ADMIN, "")
                        .status())
                .isEqualTo(404);
        assertThat(client.call("GET", "/v1/groups?stream=none", TestNode.ADMIN, "")
                        .status())
                .isEqualTo(404);
    }
}

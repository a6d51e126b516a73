package dev.penstock.broker.cli.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Event;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StreamInfo;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.http.HttpResponse;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A reader that comes back with a stored offset gets all that it has not had, or an error. */
@Tag("slow")
@OnSharedCluster(perTest = true)
class StoredOffsetsIT {

    private final TestCluster cluster;
    private final PenstockClient client;

    StoredOffsetsIT(TestCluster cluster) {
        this.cluster = cluster;
        this.client = cluster.client();
    }

    private Event first(FollowOptions options) {
        try (EventStream events = client.follow("main", options)) {
            return events.iterator().next();
        }
    }

    /** Runs an insert, and returns its event once all nodes have it. */
    private Event insert(String table, int id) throws Exception {
        cluster.postgres().execute("insert into " + table + " values (" + id + ")");
        Event event =
                first(FollowOptions.at("earliest").where("record.id == " + id).actions("insert"));
        onEachNode(stream -> Long.parseLong(stream.latest()) > Long.parseLong(event.offset()));
        return event;
    }

    private void onEachNode(Predicate<StreamInfo> condition) {
        for (int node = 0; node < cluster.urls().size(); node++) {
            PenstockClient there = cluster.client(node);
            await().atMost(TestCluster.TIMEOUT).until(() -> there.stream("main"), condition);
        }
    }

    private void deleteAllEvents() {
        client.retain("main", null, 1L, 1L << 30);
        onEachNode(stream -> stream.earliest().equals(stream.latest()));
        client.retain("main", null, null, null);
    }

    private void assertRefused(String query, String code) throws Exception {
        for (String route : List.of("?", "/events?")) {
            HttpResponse<String> response =
                    cluster.send(cluster.leader(), "GET", "/v1/streams/main" + route + query, "");
            assertThat(response.statusCode()).as(route + query).isEqualTo(410);
            assertThat(response.body()).contains(code);
        }
    }

    /** Promise 8: Replay is identical. */
    @Test
    void shouldRefuseTheOffsetsOfEachFormerStream() throws Exception {
        List<Event> former = new ArrayList<>();
        for (int life = 0; life < 3; life++) {
            cluster.addSource();
            List<Event> events = List.of(insert("notes", 2 * life), insert("notes", 2 * life + 1));

            for (Event old : former) {
                assertRefused("after=" + old.offset(), "OFFSET_ABANDONED");
                assertThat(cluster.send(cluster.leader(), "GET", "/v1/streams/main/events/" + old.id(), "")
                                .statusCode())
                        .isIn(404, 410);
            }
            assertThat(first(FollowOptions.at("0")).id())
                    .isEqualTo(events.getFirst().id());
            assertThat(first(FollowOptions.after(events.getFirst().offset())).id())
                    .isEqualTo(events.getLast().id());

            former.addAll(events);
            cluster.deleteSource("main");
            await().atMost(TestCluster.TIMEOUT)
                    .ignoreExceptionsInstanceOf(SQLException.class)
                    .untilAsserted(() -> cluster.postgres()
                            .execute("select pg_drop_replication_slot(slot_name) from pg_replication_slots"));
        }
    }

    /** Promise 8: Replay is identical. */
    @Test
    void shouldPassOverDeletedEventsOnlyIfTheReaderHasMissedNothing() throws Exception {
        cluster.postgres()
                .execute(
                        "create table plans (id int primary key)",
                        "create table clicks (id int primary key) partition by range (id)",
                        "create table early_clicks partition of clicks default",
                        "alter publication " + TestCluster.PUBLICATION + " add table plans, clicks");
        cluster.addSource();
        String beforePlan = insert("notes", 1).offset();
        String stored = insert("plans", 2).offset();
        insert("clicks", 3);
        cluster.postgres().execute("alter table notes rename to memos");
        insert("memos", 4);
        deleteAllEvents();
        Event next = insert("plans", 5);

        assertThat(first(FollowOptions.after(stored).tables("public.plans")).id())
                .isEqualTo(next.id());
        assertThat(cluster.get(cluster.follower(), "/v1/streams/main/events?tables=public.plans&after=" + stored))
                .contains(next.id());
        assertRefused("tables=public.plans&after=" + beforePlan, "OFFSET_TRIMMED");
        assertRefused("after=" + stored, "OFFSET_TRIMMED");
        for (String tables : List.of("public.clicks", "public.notes", "public.memos", "public.*")) {
            assertRefused("tables=" + tables + "&after=" + stored, "OFFSET_TRIMMED");
        }
    }
}

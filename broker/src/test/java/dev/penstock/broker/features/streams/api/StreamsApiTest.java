package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Streams, cluster, health and metrics, over the wire. */
class StreamsApiTest extends OnTestNode {

    private static final String EVENTS = "/v1/streams/main/events";

    private RawClient.RawResponse get(String target) throws IOException {
        return client.call("GET", target, TestNode.ADMIN, "");
    }

    @Test
    void shouldDescribeStreams() throws IOException {
        node.log.append(3);
        String stream = "{\"name\":\"main\",\"earliest\":\"0000000000000000\",\"latest\":\"0000000000000003\","
                + "\"events\":3,\"bytes\":4711,\"retention\":null}";

        assertThat(get("/v1/streams").text()).isEqualTo("{\"streams\":[" + stream + "]}");
        assertThat(get("/v1/streams/main").text()).isEqualTo(stream);
        assertThat(get("/v1/streams/other").text()).contains("UNKNOWN_STREAM");
    }

    private RawClient.RawResponse patch(String stream, String body) throws IOException {
        return client.call("PATCH", "/v1/streams/" + stream, TestNode.ADMIN, body);
    }

    @Test
    void shouldSetAndLiftTheRetention() throws IOException {

        RawClient.RawResponse set =
                patch("main", "{\"retention\":{\"time\":\"7d\",\"bytes\":\"20GiB\",\"hold_bytes\":50000000000}}");
        RawClient.RawResponse bytesOnly = patch("main", "{\"retention\":{\"bytes\":1000}}");
        RawClient.RawResponse lifted = patch("main", "{\"retention\":null}");

        assertThat(set.status()).isEqualTo(200);
        assertThat(set.header("penstock-log-index")).isNotEmpty();
        assertThat(set.text())
                .contains("\"retention\":{\"time\":\"604800s\",\"bytes\":21474836480,\"hold_bytes\":50000000000}");
        assertThat(bytesOnly.text()).contains("\"retention\":{\"bytes\":1000,\"hold_bytes\":10737418240}");
        assertThat(lifted.text()).contains("\"retention\":null");
    }

    @Test
    void shouldSetADiskShareAloneOrWithLimitsAndReplaceIt() throws IOException {
        RawClient.RawResponse alone = patch("main", "{\"retention\":{\"disk_share\":70}}");
        RawClient.RawResponse both = patch("main", "{\"retention\":{\"disk_share\":1,\"time\":\"1h\"}}");
        RawClient.RawResponse replaced = patch("main", "{\"retention\":{\"time\":\"1h\"}}");

        assertThat(alone.text()).contains("\"retention\":{\"hold_bytes\":10737418240,\"disk_share\":70}");
        assertThat(both.text()).contains("\"time\":\"3600s\"", "\"disk_share\":1}");
        assertThat(replaced.text()).contains("\"time\":\"3600s\"").doesNotContain("disk_share");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"retention\":{\"disk_share\":0}}",
                "{\"retention\":{\"disk_share\":91}}",
                "{\"retention\":{\"disk_share\":0.7}}",
                "{\"retention\":{}}",
                "{\"retention\":{\"time\":0}}",
                "{\"retention\":{\"hold_bytes\":9}}",
                "{\"retention\":{\"time\":\"7 days\"}}",
                "{\"retention\":{\"bytes\":-1}}",
                "{\"retention\":{\"bytes\":1.5}}",
                "{\"retention\":{\"bytes\":true}}",
                "{\"retention\":{\"bytes\":\"20 gigs\"}}",
                "{\"retention\":{\"time\":\"1d\",\"size\":3}}",
                "{\"retention\":\"7d\"}",
                "{\"retention\":{\"time\":\"1d\"},\"name\":\"x\"}",
                "{\"retention\":{\"time\":\"999999999d\"}}"
            })
    void shouldRefuseARetentionThatIsNone(String body) throws IOException {

        RawClient.RawResponse response = patch("main", body);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("INVALID_REQUEST");
    }

    @Test
    void shouldDeleteAStreamThatNobodyUses() throws IOException {
        node.groups.events.insert(Events.ORDERS, 3);

        RawClient.RawResponse deleted = client.call("DELETE", "/v1/streams/main", TestNode.ADMIN, "");
        RawClient.RawResponse again = client.call("DELETE", "/v1/streams/main", TestNode.ADMIN, "");

        assertThat(deleted.status()).isEqualTo(204);
        assertThat(deleted.header("penstock-log-index")).isNotEmpty();
        assertThat(again.text()).contains("UNKNOWN_STREAM");
    }

    @Test
    void shouldRefuseARetentionOfAnUnknownStream() throws IOException {
        assertThat(patch("nothing", "{\"retention\":null}").status()).isEqualTo(404);
    }

    @Test
    void shouldReadTheLogInPages() throws IOException {
        node.log.append(5);

        RawClient.RawResponse first = get(EVENTS + "?limit=2");
        RawClient.RawResponse second = get(EVENTS + "?offset=0000000000000002&limit=2");
        RawClient.RawResponse third = get(EVENTS + "?offset=4");
        RawClient.RawResponse end = get(EVENTS + "?offset=5");

        assertThat(first.text())
                .startsWith("{\"events\":[{\"id\":\"e0\"")
                .contains("}},{\"id\":\"e1\"")
                .endsWith("],\"next\":\"0000000000000002\"}");
        assertThat(second.text()).contains("\"e2\"", "\"e3\"").endsWith("\"next\":\"0000000000000004\"}");
        assertThat(third.text()).contains("\"e4\"").endsWith("\"next\":\"0000000000000005\"}");
        assertThat(end.text()).isEqualTo("{\"events\":[],\"next\":\"0000000000000005\"}");
    }

    @Test
    void shouldSayWhatIsLeftBelowTheEarliest() throws IOException {
        node.log.append(5);
        node.log.trimTo(3);

        RawClient.RawResponse response = get(EVENTS + "?offset=0");

        assertThat(response.status()).isEqualTo(410);
        assertThat(response.text())
                .contains("\"code\":\"OFFSET_TRIMMED\"")
                .contains("\"earliest\":\"0000000000000003\"", "\"latest\":\"0000000000000005\"");
        assertThat(get(EVENTS).text()).as("no offset means the earliest").contains("\"e3\"");
    }

    @Test
    void shouldWaitForEventsBeyondItsEnd() throws IOException {
        node.log.append(1);
        client.send(RawClient.request("GET", EVENTS + "?offset=3&wait=10s", TestNode.ADMIN, ""));

        // given growth that does not reach the offset, and then growth that does
        await().until(() -> node.log.reads.get() >= 1);
        node.log.append(1);
        await().until(() -> node.log.reads.get() >= 2);
        node.log.append(2);

        assertThat(client.response().text())
                .contains("\"events\":[{\"id\":\"e3\"")
                .endsWith("\"next\":\"0000000000000004\"}");
    }

    @Test
    void shouldAnswerAnEmptyPageWhenTheWaitIsOver() throws IOException {
        assertThat(get(EVENTS + "?wait=0.2").text()).isEqualTo("{\"events\":[],\"next\":\"0000000000000000\"}");
        assertThat(get(EVENTS + "?offset=9&wait=100ms").text())
                .isEqualTo("{\"events\":[],\"next\":\"0000000000000009\"}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "?offset=-1",
                "?offset=x",
                "?offset=",
                "?limit=0",
                "?limit=10001",
                "?limit=x",
                "?wait=61s",
                "?wait=x",
                "?wait=-1",
                "?ofset=1",
                "?offset=1&offset=2",
                "?offset=%zz"
            })
    void shouldRefuseWhatIsNotValid(String query) throws IOException {
        RawClient.RawResponse response = get(EVENTS + query);

        assertThat(response.status()).isEqualTo(400);
        assertThat(response.text()).contains("INVALID_REQUEST");
    }

    @Test
    void shouldReportTheCluster() throws IOException {
        assertThat(get("/v1/cluster").text()).isEqualTo("""
                {"cluster_id":"c-1","node":"n1","leader":"n1","term":3,"feature_level":1,"may_fail":0,"nodes":[{"id":"n1",\
                "http":"http://127.0.0.1:7801","role":"leader","term":3,"applied_index":120,"commit_index":120,\
                "log_end_offset":"0000000000004711","digest":{"offset":"0000000000004711","value":"00ff"},\
                "feature_level":5,"version":"0.2.0","commit":"1a2b3c4d","in_step":true,"lag_entries":0,"uptime_seconds":60,\
                "disk":{"free_bytes":64424509440,"total_bytes":107374182400,"min_free_bytes":1073741824,"full":false,\
                "stalled":false},"raft_certificate_expires_at":null,"http_certificate_expires_at":null,\
                "peers":["n1","n2","n3"],"members":["n1","n2","n3"],\
                "streams":[{"name":"main","end_offset":"0000000000004711","digest":"00ff"}]}],\
                "sources":[{"name":"main","state":"streaming","code":"ok","confirmed_lsn":"0/16B3748",\
                "durable_lsn":"0/16B3750","lag_bytes":8,"uncovered":["public.items"]}],\
                "skipped_entries":[{"term":2,"index":77}],"workers":[{"kind":"backfill","name":"main/3","lag_seconds":1.5}]}""");
    }

    @Test
    void shouldListTheAlertsWithoutALeader() throws IOException {
        node.leader.leaderless();

        assertThat(get("/v1/alerts").text()).startsWith("""
                {"node":"n2","evaluated_by":"n1","alerts":[{"code":"node_unreachable","severity":"warning","subject":"n3",\
                "subject_kind":"node","since":"2026-11-21T10:00:00Z","summary":"Its cause.","fix":"Its fix."},""");
        assertThat(get("/v1/alerts?code=x").status()).isEqualTo(400);
    }

    @Test
    void shouldAnswerProbesAndMetrics() throws IOException {
        assertThat(get("/health/live").text()).isEqualTo("{\"status\":\"ok\"}");
        assertThat(get("/health/ready").text())
                .isEqualTo("{\"status\":\"ok\",\"checks\":[{\"name\":\"leader\",\"ok\":true,\"code\":\"ok\","
                        + "\"detail\":\"n1 leads\"}]}");
        RawClient.RawResponse sources = get("/health/sources");
        assertThat(sources.status()).isEqualTo(503);
        assertThat(sources.text()).contains("\"status\":\"failing\"", "SLOT_LOST");
        RawClient.RawResponse metrics = get("/metrics");
        assertThat(metrics.text()).isEqualTo("penstock_up 1\n");
        assertThat(metrics.header("content-type")).startsWith("text/plain; version=0.0.4");
    }

    @Test
    void shouldStayReadyWithoutALeaderOnlyForTheGrace() throws IOException {
        node.leader.leaderless();

        assertThat(get("/health/ready").status()).isEqualTo(503);
        assertThat(get("/health/ready?grace=1h").status()).isEqualTo(200);
        assertThat(get("/health/ready?grace=0s").status()).isEqualTo(503);
        assertThat(get("/health/ready?grace=soon").status()).isEqualTo(400);
    }

    /** Details are Postgres' own text, with names of tables and of the database's user. */
    @Test
    void shouldTellStrangersTheCodeOfASourceAlone() throws IOException {
        String code = "{\"status\":\"failing\",\"sources\":[{\"name\":\"main\",\"ok\":false,\"code\":\"SLOT_LOST\",";

        for (String stranger :
                List.of("", "Bearer ADMIN.wrong", TestNode.CONSUMER, "Bearer READS-X." + TestNode.SECRET)) {
            assertThat(client.call("GET", "/health/sources", stranger, "").text())
                    .as(stranger)
                    .isEqualTo(code + "\"detail\":\"\"}]}");
        }
        for (String known : List.of(TestNode.ADMIN, TestNode.READER, "Bearer MONITOR." + TestNode.SECRET)) {
            assertThat(client.call("GET", "/health/sources", known, "").text())
                    .as(known)
                    .isEqualTo(code + "\"detail\":\"the slot of public.orders is gone\","
                            + "\"coverage\":{\"tables\":3,\"uncovered\":[\"public.items\"],"
                            + "\"missing\":{\"w\":[\"public.itmes\"]}}}]}");
        }
    }

    @Test
    void shouldStayOnThisNodeForReads() throws IOException {
        // given a follower without a leader
        node.leader.leaderless();
        node.log.append(1);

        assertThat(get(EVENTS).status()).isEqualTo(200);
        assertThat(get("/v1/streams").status()).isEqualTo(200);
        assertThat(get("/v1/cluster").status()).isEqualTo(200);
        assertThat(get("/metrics").status()).isEqualTo(200);
    }
}

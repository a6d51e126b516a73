package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.engine.events.EventReader;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.EventFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The log as a stream that does not end, over the wire. */
class FollowStreamTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";

    /** Sends the request and reads the head of the response. */
    private RawClient.RawResponse follow(String target, String... fields) throws IOException {
        String more = String.join("", fields);
        return client.send(RawClient.request("GET", target, TestNode.ADMIN, "").replace("Host:", more + "Host:"))
                .response();
    }

    @Test
    void shouldSendEventsAsTheyCome() throws IOException {
        node.log.append(2);

        RawClient.RawResponse head = follow(STREAM + "?offset=-1&live=sse");

        assertThat(head.status()).isEqualTo(200);
        assertThat(head.header("content-type")).isEqualTo("text/event-stream");
        assertThat(head.header("cache-control")).isEqualTo("no-store, no-transform");
        assertThat(head.header("x-accel-buffering")).isEqualTo("no");
        assertThat(withoutCursor(client.until("true}\n\n")))
                .startsWith("retry: 500\n: connected\n\nid: 0000000000000001\nevent: data\ndata: [{\"id\":\"e0\"")
                .contains("}},{\"id\":\"e1\"")
                .endsWith(
                        "}}]\n\nid: 0000000000000001\nevent: control\ndata: {\"streamNextOffset\":\"0000000000000001\","
                                + "\"streamCursor\":\"\",\"upToDate\":true}\n\n");

        node.log.append(1);

        assertThat(client.until("true}\n\n")).startsWith("id: 0000000000000002\nevent: data\ndata: [{\"id\":\"e2\"");
    }

    @Test
    void shouldAnswerALongPollAsSoonAsThereAreEvents() throws IOException {
        client.send(RawClient.request("GET", STREAM + "?offset=-1&live=long-poll", TestNode.ADMIN, ""));
        node.log.append(1);
        RawClient.RawResponse events = client.response();

        assertThat(events.status()).isEqualTo(200);
        assertThat(events.text()).startsWith("[{\"id\":\"e0\"");
        assertThat(events.header("stream-next-offset")).isEqualTo("0000000000000000");
        assertThat(events.header("stream-cursor")).containsOnlyDigits();
        assertThat(events.header("stream-up-to-date")).isEqualTo("true");
    }

    @Test
    void shouldEndALongPollWithoutEvents() throws IOException {
        node.log.append(2);

        RawClient.RawResponse nothing = follow(STREAM + "?offset=1&live=long-poll&wait=1ms");

        assertThat(nothing.status()).isEqualTo(204);
        assertThat(nothing.header("stream-next-offset")).isEqualTo("0000000000000001");
        assertThat(nothing.header("stream-up-to-date")).isEqualTo("true");
        assertThat(follow(STREAM + "?offset=1&live=sse&wait=1ms").status()).isEqualTo(400);
    }

    @Test
    void shouldGoOnBehindTheLastEvent() throws IOException {
        node.log.append(3);

        // as a browser does: its old URL, and the place where it was
        follow(STREAM + "?offset=0&live=sse", "Last-Event-ID: 0000000000000001\r\n");

        assertThat(client.until("}\n\n")).contains("\"e2\"").doesNotContain("\"e1\"");
    }

    @Test
    void shouldTakeALastEventIdWithoutAValueForNone() throws IOException {
        node.log.append(3);

        follow(STREAM + "?offset=1&live=sse", "Last-Event-ID: \r\n");

        assertThat(client.until("}}]\n\n")).contains("\"e2\"").doesNotContain("\"e1\"");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "&live=sse", "&live=ndjson", "&live=long-poll"})
    void shouldRefuseAPositionOfAnotherStream(String live) throws IOException {
        node.log.append(3);

        RawClient.RawResponse refused = follow(STREAM + "?offset=3" + live);

        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("OFFSET_OUT_OF_RANGE", "below 0000000000000003");
        assertThat(follow(STREAM + "?offset=2").status()).isEqualTo(200);
    }

    @Test
    void shouldWaitForWhatAnotherNodeHasAlready() throws IOException {
        node.caughtUp = new CompletableFuture<>();
        node.log.append(3);
        client.send(RawClient.request("GET", STREAM + "?offset=4&live=sse", TestNode.ADMIN, ""));

        node.log.append(3);

        assertThat(client.response().status()).isEqualTo(200);
        assertThat(client.until("true}\n\n")).contains("\"e5\"").doesNotContain("\"e4\"");
    }

    @Test
    void shouldServeAnyPositionWhileTheEndIsUnknown() throws IOException {
        node.caughtUp = CompletableFuture.completedFuture(false);

        assertThat(follow(STREAM + "?offset=7&live=sse").status()).isEqualTo(200);
    }

    @Test
    void shouldFixThePositionOfOneWhoBeginsNow() throws IOException {
        node.log.append(3);

        follow(STREAM + "?offset=now", "Accept: text/event-stream\r\n");

        assertThat(withoutCursor(client.until("}\n\n")))
                .isEqualTo(
                        "retry: 500\n: connected\n\nid: 0000000000000002\nevent: control\ndata: {\"streamNextOffset\":"
                                + "\"0000000000000002\",\"streamCursor\":\"\",\"upToDate\":true}\n\n");
    }

    @Test
    void shouldSendALineForEachEvent() throws IOException {
        node.log.append("{\"id\":\"raw\",\n\"record\":{}}".getBytes(StandardCharsets.UTF_8));

        RawClient.RawResponse head = follow(STREAM + "?live=ndjson");

        assertThat(head.header("content-type")).isEqualTo("application/x-ndjson");
        assertThat(client.until("\n")).isEqualTo("{\"id\":\"raw\", \"record\":{}}\n");
        node.log.append(1);
        assertThat(client.until("\n")).startsWith("{\"id\":\"e1\"").endsWith("}}\n");
    }

    @Test
    void shouldGiveWhatThereIsToOneWhoDoesNotStay() throws IOException {
        node.log.append(2);

        RawClient.RawResponse rest = follow(STREAM + "?offset=0");
        RawClient.RawResponse end = follow(STREAM + "?offset=1");

        assertThat(rest.text()).startsWith("[{\"id\":\"e1\"").endsWith("}}]");
        assertThat(rest.header("stream-next-offset")).isEqualTo("0000000000000001");
        assertThat(rest.header("stream-up-to-date")).isEqualTo("true");
        assertThat(end.text()).isEqualTo("[]");
        assertThat(end.header("stream-next-offset")).isEqualTo("0000000000000001");
    }

    /** Generated clients name every type of the document: they are to get what ends. */
    @Test
    void shouldEndForOneWhoTakesJsonToo() throws IOException {
        node.log.append(1);
        String all = "Accept: application/json, text/event-stream, application/x-ndjson\r\n";

        assertThat(follow(STREAM, all).text()).startsWith("{\"name\":\"main\"");
        assertThat(follow(STREAM + "?offset=-1", all).text()).startsWith("[{\"id\":\"e0\"");
    }

    @Test
    void shouldRefuseWhatCannotBeFollowed() throws IOException {
        node.log.append(5);
        node.log.trimTo(3);

        assertThat(follow(STREAM + "?offset=0&live=sse").text()).contains("OFFSET_TRIMMED", "\"earliest\"");
        assertThat(follow(STREAM + "?offset=9223372036854775807").text()).contains("OFFSET_OUT_OF_RANGE");
        assertThat(follow(STREAM + "?offset=x&live=sse").status()).isEqualTo(400);
        assertThat(follow(STREAM + "?live=websocket").status()).isEqualTo(400);
        assertThat(follow("/v1/streams/other?live=sse").status()).isEqualTo(404);
    }

    /** The connection ends; a new one continues with the rest. */
    @Test
    void shouldEndForOneWhoWasOvertaken() throws IOException {
        follow(STREAM + "?live=ndjson");

        node.log.trimTo(3);
        node.log.append(5);

        assertThat(client.rest()).isBlank();
    }

    @Test
    void shouldEndWhenTheDiskOfItsNodeStalls() throws IOException {
        follow(STREAM + "?live=ndjson");

        node.log.fallBehind();

        assertThat(client.rest()).isBlank();
    }

    @Test
    void shouldEndWithItsKey() throws IOException {
        KeyService.Issued key =
                node.keys.create(Optional.of("GOES"), List.of("read")).join();
        client.send(RawClient.request("GET", STREAM + "?live=ndjson", "Bearer GOES." + key.secret(), ""))
                .response();

        node.keys.revoke("GOES", false).join();
        node.log.append(1);

        assertThat(client.rest()).isBlank();
    }

    @Test
    void shouldEndWithItsSecretAndNotWithTheOneBefore() throws IOException {
        KeyService.Issued old =
                node.keys.create(Optional.of("TURNS"), List.of("read")).join();
        KeyService.Issued fresh = node.keys.rotate("TURNS", 3_600_000).join();
        client.send(RawClient.request("GET", STREAM + "?live=ndjson", "Bearer TURNS." + old.secret(), ""))
                .response();
        try (RawClient other = node.connect()) {
            other.send(RawClient.request("GET", STREAM + "?live=ndjson", "Bearer TURNS." + fresh.secret(), ""))
                    .response();

            node.keys.revoke("TURNS", true).join();
            node.log.append(1);

            assertThat(client.rest()).isBlank();
            assertThat(other.socket().getInputStream().read()).isEqualTo('{');
        }
    }

    @Test
    void shouldHoldOnePieceForAClientThatDoesNotRead() throws IOException {
        for (int i = 0; i < 1_000; i++) {
            node.log.append(("{\"n\":\"" + "x".repeat(20_000) + "\"}").getBytes(StandardCharsets.US_ASCII));
        }
        follow(STREAM + "?live=ndjson");

        await().during(Duration.ofMillis(200))
                .until(() -> node.counters.unsentResponseBytes() > 0 && node.counters.unsentResponseBytes() < 300_000);

        for (int i = 0; i < 1_000; i++) {
            assertThat(client.socket().getInputStream().readNBytes(20_009)).endsWith('}', '\n');
        }
        await().until(() -> node.counters.unsentResponseBytes() == 0);
    }

    @Test
    void shouldGiveASignOfLife() {
        StreamGrowth growth = new StreamGrowth(node.log);
        FollowStream follow = new FollowStream(
                node.log::read,
                node.log,
                growth,
                new StreamEnd(node.log, growth, () -> node.caughtUp),
                node.readers,
                node.contact,
                Duration.ofMillis(1));

        assertThat(follow.new Following(reader(EventFilter.ALL), 0, true, Runnable::run)
                        .next()
                        .join())
                .containsExactly(": hb\n\n".getBytes(StandardCharsets.US_ASCII));
        assertThat(growth.waiting()).as("nobody waits any more").isZero();
    }

    /** So that it is not looked at again when the client comes again. */
    @Test
    void shouldSayHowFarAFilterHasLooked() {
        node.groups.events.insert(Events.ORDERS, "{\"id\":1}", "{\"id\":2}", "{\"id\":3}");
        EventReader reader = new EventReader(node.stored, new BatchCache(1 << 20));
        StreamGrowth growth = new StreamGrowth(node.stored);
        FollowStream follow = new FollowStream(
                reader::read,
                node.stored,
                growth,
                new StreamEnd(node.stored, growth, () -> node.caughtUp),
                node.readers,
                node.contact,
                Duration.ofMillis(1));
        EventFilter none = new EventFilter(List.of(), List.of(), "record.id > 3");
        Response.Feed feed = follow.new Following(reader(none), 0, true, Runnable::run);

        assertThat(text(feed.next().join())).startsWith("id: 0000000000000002\nevent: control\n");
        assertThat(text(feed.next().join())).isEqualTo(": hb\n\n");
    }

    private static String text(List<byte[]> piece) {
        return piece.stream()
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    private static FollowStream.Reader reader(EventFilter filter) {
        return new FollowStream.Reader(
                "main",
                EventFraming.SSE,
                List.of(ReaderFilter.of(filter)),
                false,
                ReaderTransforms.NONE,
                new StreamCursor(0),
                ReadRange.ALL);
    }

    /** The cursor depends on the time. */
    private static String withoutCursor(String events) {
        return events.replaceAll("(\"streamCursor\":\")[0-9]+", "$1");
    }
}

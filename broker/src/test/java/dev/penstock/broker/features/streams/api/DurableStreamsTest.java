package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ReaderTransforms;
import dev.penstock.broker.engine.planning.ReaderFilter;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.EventFilter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the protocol Durable Streams, and RFC 9110, require of reads. */
class DurableStreamsTest extends OnTestNode {

    private static final String STREAM = "/v1/streams/main";

    private RawClient.RawResponse call(String method, String target, String field) throws IOException {
        String more = field.isEmpty() ? "" : field + "\r\n";
        return client.send(RawClient.request(method, target, TestNode.ADMIN, "").replace("Host:", more + "Host:"))
                .response();
    }

    private RawClient.RawResponse get(String query) throws IOException {
        return call("GET", STREAM + query, "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"%s", "W/%s", "\"other\", %s", "*"})
    void shouldNotSendEventsAgainThatTheClientHas(String condition) throws IOException {
        node.log.append(2);
        String tag = get("?offset=-1").header("etag");

        RawClient.RawResponse again =
                call("GET", STREAM + "?offset=-1", "If-None-Match: " + condition.replace("%s", tag));

        assertThat(again.status()).isEqualTo(304);
        assertThat(again.headers())
                .containsEntry("etag", tag)
                .containsKey("stream-next-offset")
                .doesNotContainKey("content-length");
        assertThat(get("?offset=0").text()).as("the connection goes on").startsWith("[{\"id\":\"e1\"");
    }

    @Test
    void shouldChangeTheTagWithTheEvents() throws IOException {
        node.log.append(1);
        String tag = get("?offset=-1").header("etag");
        assertThat(call("GET", STREAM + "?offset=-1", "If-Match: " + tag).status())
                .isEqualTo(200);

        node.log.append(1);

        assertThat(call("GET", STREAM + "?offset=-1", "If-None-Match: " + tag).status())
                .isEqualTo(200);
        assertThat(call("GET", STREAM + "?offset=-1", "If-Match: " + tag).status())
                .isEqualTo(412);
        assertThat(get("?offset=-1&live=long-poll").header("etag"))
                .startsWith("\"")
                .isNotEqualTo(tag);
        assertThat(get("?offset=now").headers()).doesNotContainKey("etag");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "If-Match: \"v1\" | 412",
                "If-None-Match: * | 412",
                "If-Match: * | 204",
                "If-None-Match: \"v1\" | 204"
            })
    void shouldChangeNothingIfTheConditionIsFalse(String field, int status) throws IOException {
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"g\"}");

        assertThat(call("DELETE", "/v1/groups/g", field).status()).isEqualTo(status);
        assertThat(node.groups.service.state("g").isPresent()).isEqualTo(status == 412);
    }

    @Test
    void shouldNameTheEndInTheHeadOfTheDescription() throws IOException {
        node.log.append(3);

        client.send(RawClient.request("HEAD", STREAM, TestNode.ADMIN, ""));

        assertThat(client.until("\r\n\r\n"))
                .contains("Stream-Next-Offset: 0000000000000002", "Cache-Control: no-store", "application/json");
    }

    @Test
    void shouldReturnACursorAboveTheClients() throws IOException {
        String poll = "?offset=now&live=long-poll&wait=1ms";
        long first = Long.parseLong(get(poll).header("stream-cursor"));
        long second = Long.parseLong(get(poll + "&cursor=" + first).header("stream-cursor"));
        get("?offset=now&live=sse&cursor=" + second);
        long third = Long.parseLong(client.until("true}").replaceAll("(?s).*\"streamCursor\":\"([0-9]+).*", "$1"));

        assertThat(second).isGreaterThan(first);
        assertThat(third).isGreaterThan(second);
    }

    @Test
    void shouldCountIntervalsInTheCursor() {
        Instant now = Instant.parse("2024-10-09T00:01:01Z");

        assertThat(StreamCursor.after(Optional.of("2"), now).at(now)).isEqualTo("3");
        assertThat(StreamCursor.after(Optional.of("no number"), now).at(now.plusSeconds(20)))
                .isEqualTo("4");
    }

    @Test
    void shouldNotReturnTheReservedOffsetForAnEmptyStream() throws IOException {
        String position = get("?offset=now").header("stream-next-offset");
        node.log.append(2);

        assertThat(position).isNotEqualTo("-1").isLessThan("0000000000000000");
        assertThat(get("?offset=" + position).text()).startsWith("[{\"id\":\"e0\"");
        node.log.trimTo(1);
        assertThat(get("?offset=" + position).status())
                .as("an event was missed")
                .isEqualTo(410);
    }

    @Test
    void shouldSayAtOnceThatAFilteredStreamIsUpToDate() throws Exception {
        node.groups.events.insert(Events.ORDERS, "{\"id\":1}", "{\"id\":2}");
        StreamGrowth growth = new StreamGrowth(node.stored);
        FollowStream follow = new FollowStream(
                node.storedEvents::read,
                node.stored,
                growth,
                new StreamEnd(node.stored, growth, () -> node.caughtUp),
                node.readers,
                node.contact,
                Duration.ofHours(1));
        List<ReaderFilter> none = List.of(ReaderFilter.of(new EventFilter(List.of(), List.of(), "record.id > 3")));
        Response.Feed feed = follow
        .new Following(
                new FollowStream.Reader(
                        "main",
                        EventFraming.SSE,
                        none,
                        false,
                        ReaderTransforms.NONE,
                        new StreamCursor(0),
                        ReadRange.ALL),
                0,
                false,
                Runnable::run);

        List<byte[]> piece = feed.next().get(1, TimeUnit.MINUTES);

        assertThat(new String(piece.get(piece.size() - 1), StandardCharsets.US_ASCII))
                .contains("0000000000000001", "\"upToDate\":true");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Text/Event-Stream | text/event-stream",
                "text/event-stream, application/json;q=0 | text/event-stream",
                "text/event-stream; q=0.0 | application/json",
                "application/json;q=0.5, text/event-stream | text/event-stream",
                "text/event-stream, application/json | application/json",
                "text/event-stream;Q=0.2, application/x-ndjson | application/x-ndjson",
                "text/event-stream, application/x-ndjson | text/event-stream",
                "application/x-ndjson;q=0.5 | application/x-ndjson"
            })
    void shouldReadAcceptAsAList(String accept, String type) throws IOException {
        assertThat(call("GET", STREAM + "?offset=now", "Accept: " + accept).header("content-type"))
                .isEqualTo(type);
    }
}

package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class EventStreamTest {

    private static final String TYPE = "Content-Type: text/event-stream";
    private static final String BEGIN = "retry: 500\n: connected\n\n";

    private final FakeNode first = new FakeNode();
    private final FakeNode second = new FakeNode();
    private final PenstockClient client =
            new PenstockClient(List.of(first.url(), second.url()), "id.secret", ClientOptions.defaults());

    @AfterEach
    void close() {
        first.close();
        second.close();
    }

    private static String piece(int last, String... ids) {
        return "id: 000000000000000" + last + "\nevent: data\ndata: [{\"id\":\"" + String.join("\"},{\"id\":\"", ids)
                + "\"}]\n\nid: 000000000000000" + last + "\nevent: control\ndata: {\"upToDate\":true}\n\n";
    }

    @Test
    void shouldContinueOnAnotherNodeBehindTheLastPieceThatArrivedWhole() {
        // given
        String cut = piece(5, "d", "e").substring(0, 40);
        first.responses(200, BEGIN + piece(2, "a", "b") + piece(3, "c") + cut, TYPE);
        second.responses(200, BEGIN + piece(5, "d", "e"), TYPE);
        List<PenstockException> faults = new ArrayList<>();
        FollowOptions options = FollowOptions.from("latest")
                .tables("public.orders", "audit.*")
                .where("record.a > 1")
                .onRetry(faults::add);

        // when
        List<String> ids = new ArrayList<>();
        try (EventStream stream = client.follow("main", options)) {
            for (Event event : stream) {
                ids.add(event.id());
                if (ids.size() == 5) {
                    break;
                }
            }
        }

        // then
        assertThat(ids).containsExactly("a", "b", "c", "d", "e");
        assertThat(faults).hasSize(1);
        String path = "GET /v1/streams/main?live=sse&tables=public.orders%2Caudit.*&where=record.a%20%3E%201&offset=";
        assertThat(first.asked()).containsExactly(path + "now");
        assertThat(second.asked()).containsExactly(path + "0000000000000003");
    }

    @Test
    void shouldReportEachPositionOnceTheEventsBeforeItAreHandled() {
        String passed = "id: 0000000000000007\nevent: control\ndata: {}\n\n";
        first.responses(200, BEGIN + piece(2, "a", "b") + passed + piece(9, "c", "d"), TYPE);
        List<String> seen = new ArrayList<>();

        try (EventStream stream =
                client.follow("main", FollowOptions.at("latest")).onPosition(seen::add)) {
            for (Event event : stream) {
                seen.add(event.id());
                if (event.id().equals("d")) {
                    break;
                }
            }
        }

        assertThat(seen).containsExactly("a", "b", "0000000000000002", "0000000000000007", "c", "d");
        for (String position : List.of("-000000000000001", "0000000000000007_proof")) {
            assertThat(FollowOptions.after(position + "\n").from()).isEqualTo(position);
        }
    }

    @Test
    void shouldReadMessagesOfAnyForm() {
        List<String> bodies = List.of("{\"offset\":1}", "[1,{}]", "\"text\"", "19.90", "true", "{\"__value\":{}}");
        first.responses(200, "id: 0000000000000009\nevent: data\ndata: [" + String.join(",", bodies) + "]\n\n", TYPE);

        try (EventStream stream = client.follow("main", FollowOptions.from("earliest"))) {
            Iterator<Event> events = stream.iterator();
            for (String body : bodies) {
                Event event = events.next();
                assertThat(event.body()).hasToString(body);
                assertThat(new Message("r", 1, Instant.EPOCH, null, event, false).toJson())
                        .endsWith("\"event\":" + body + "}");
            }
        }
    }

    @Test
    void shouldThrowWhatDoesNotPass() {
        first.responses(410, "{\"code\":\"OFFSET_TRIMMED\",\"detail\":\"the events are gone\"}");
        Iterator<Event> events = client.follow("main", FollowOptions.from("7")).iterator();

        assertThatThrownBy(events::hasNext)
                .isInstanceOfSatisfying(
                        PenstockException.class, e -> assertThat(e.code()).isEqualTo("OFFSET_TRIMMED"));
    }

    @Test
    void shouldEndTheLoopWhenAnotherThreadClosesIt() throws Exception {
        // given: a response without an end
        CompletableFuture<Void> asked = new CompletableFuture<>();
        first.otherwise(request -> {
            asked.complete(null);
            return new FakeNode.Response(-1, "", List.of());
        });
        EventStream stream = client.follow("main", FollowOptions.from("earliest"));
        CompletableFuture<Boolean> more =
                CompletableFuture.supplyAsync(() -> stream.iterator().hasNext(), Thread::startVirtualThread);
        asked.get();

        // when
        stream.close();

        // then
        assertThat(more.get()).isFalse();
    }
}

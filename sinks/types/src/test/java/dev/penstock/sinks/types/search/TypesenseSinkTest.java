package dev.penstock.sinks.types.search;

import static dev.penstock.sinks.types.search.Rows.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.search.SearchHttp.Response;
import dev.penstock.sinks.types.search.SearchSettings.Credentials;
import dev.penstock.sinks.types.search.SearchSettings.Mapping;
import dev.penstock.storage.model.Action;
import dev.penstock.testkit.Seed;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs against a stand-in in memory, which is quick, so it also tests what all search sinks share. */
@ExtendWith(Seed.InFailures.class)
class TypesenseSinkTest extends SearchSinkContract {

    private TypesenseStandIn server = new TypesenseStandIn();

    @Override
    SearchEngine engine() {
        return SearchEngine.TYPESENSE;
    }

    @Override
    URI endpoint() {
        return URI.create("http://stand-in.invalid/");
    }

    @Override
    Credentials credentials() {
        return Credentials.ofKey(TypesenseStandIn.KEY);
    }

    @Override
    SearchHttp http() {
        return server;
    }

    @Override
    Map<String, JsonNode> documents(String index) {
        return server.documents(index);
    }

    @Override
    String refusedRow(String id) {
        return "{'id':'" + id + "','shape':'secret'}";
    }

    @Test
    void shouldEqualTheTableWithManySeeds() throws Exception {
        for (long seed : Seed.draw(20).toArray()) {
            server = new TypesenseStandIn();
            assertEqualsTheTableUnderFaults(seed, 60);
        }
    }

    @Test
    void shouldKeepAColumnNamedIdThatIsNotTheKey() throws Exception {
        write(
                rows.add(Action.INSERT, "docs", "{'tenant':7,'id':42}", "{'tenant':7,'id':42}", "{}"),
                rows.insert("{'id':5}"));

        assertDocs("{'id':'7_42','tenant':7,'penstock_row_id':42}", "{'id':'5'}");
    }

    @Test
    void shouldKeepTheNameOfACollectionANameInTheUrl() throws Exception {
        String name = "a b+c?d#e%2F&\u00eb";

        write(indexBy(event -> name), rows.insert("{'id':'a'}"));

        assertThat(documents(name)).containsOnlyKeys("a");
    }

    @Test
    void shouldReadLargeDocumentsAFewAtATime() throws Exception {
        String large = "x".repeat(900_000);
        write(IntStream.range(0, 6)
                .mapToObj(i -> rows.insert("{'id':" + i + ",'large':'" + large + "'}"))
                .toArray(SinkEvent[]::new));

        write(IntStream.range(0, 6)
                .mapToObj(i -> rows.update("{'id':" + i + ",'tags':{'a':1}}", "large"))
                .toArray(SinkEvent[]::new));

        assertThat(documents("docs").values())
                .hasSize(6)
                .allMatch(row -> row.has("tags") && row.path("large").asText().equals(large));
    }

    @Test
    void shouldFinishABatchThatTakesLongerThanTheTimeoutInSeveralAttempts() throws Exception {
        write(rows.insert("{'id':'a','large':'text'}"));
        AtomicLong nanos = new AtomicLong();
        SearchHttp slow = request -> {
            nanos.addAndGet(500_000_000);
            return server.send(request);
        };
        Sink sink = engine().sink(
                        new SearchSettings(endpoint(), credentials(), Mapping.DEFAULT, 1_000),
                        slow,
                        CompletableFuture::completedFuture,
                        nanos::get);
        List<SinkEvent> batch = List.of(rows.move("'a'", "{'id':'b'}", "large"));

        assertThat(send(sink, batch)).containsExactly(Outcome.deferred("the batch needs more time than the timeout"));
        assertThat(send(sink, batch)).containsExactly(Outcome.ACCEPTED);

        assertThat(documents("docs")).isEqualTo(Map.of("b", json("{'id':'b','large':'text'}")));
    }

    @Test
    void shouldRefuseADeleteByAnotherKey() throws Exception {
        List<Outcome> outcomes = send(
                rows.insert("{'id':7,'code':1}"), rows.add(Action.DELETE, "docs", "{'code':7}", "{'code':7}", "{}"));

        assertThat(outcomes.get(1).reason()).contains("replica identity");
        assertThat(documents("docs")).containsOnlyKeys("7");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "200 | <html>secret</html> | DESTINATION",
                "200 | {\"success\":true} | DESTINATION",
                "301 | secret | CONFIGURATION",
                "400 | secret | CONFIGURATION",
                "403 | secret | CONFIGURATION",
                "404 | secret | CONFIGURATION",
                "422 | secret | DESTINATION",
                "429 | secret | DESTINATION",
                "503 | secret | DESTINATION"
            })
    void shouldBlameNoEventForAResponseWithoutAResultForEachLine(int status, String body, Fault fault)
            throws Exception {
        Sink sink = sink(Mapping.DEFAULT, request -> new Response(status, "", 0, body.getBytes(UTF_8)));

        List<Outcome> outcomes = send(sink, List.of(rows.insert("{'id':1}"), rows.insert("{'id':2}"), rows.delete(3)));

        assertThat(outcomes).allSatisfy(outcome -> {
            assertThat(outcome.fault()).isEqualTo(fault);
            assertThat(outcome.reason()).doesNotContain("secret");
        });
    }

    @Test
    void shouldWriteNothingAsAFormerLeader() throws Exception {
        AtomicLong currentTerm = new AtomicLong(1);
        Sink sink = engine().sink(
                        new SearchSettings(endpoint(), credentials(), Mapping.DEFAULT, TIMEOUT_MILLIS),
                        server,
                        term -> term == currentTerm.get()
                                ? CompletableFuture.completedFuture(term)
                                : CompletableFuture.failedFuture(new IllegalStateException()),
                        System::nanoTime);
        sink.open(1);
        send(sink, List.of(rows.insert("{'id':'a'}")));
        currentTerm.set(2);

        assertThat(send(sink, List.of(rows.delete("'a'"))).get(0).reason()).contains("still the leader");

        assertDocs("{'id':'a'}");
    }

    @Test
    void shouldWriteNothingAfterAnEventThatCannotBecomeADocument() throws Exception {
        List<Outcome> outcomes =
                send(rows.insert("{'id':'a'}"), rows.add(Action.INSERT, "docs", "", "{}", "{}"), rows.delete("'a'"));

        assertThat(outcomes).extracting(Outcome::fault).containsExactly(Fault.NONE, Fault.INVALID_EVENT, Fault.EVENT);
        assertDocs("{'id':'a'}");
    }

    @Test
    void shouldBlameAServerThatConfirmsNothingWithinTheTimeout() throws Exception {
        AtomicLong nanos = new AtomicLong();
        Sink sink = engine().sink(
                        new SearchSettings(endpoint(), credentials(), Mapping.DEFAULT, 1_000),
                        server,
                        CompletableFuture::completedFuture,
                        () -> nanos.addAndGet(1_000_000_000));

        assertThat(send(sink, List.of(rows.insert("{'id':'a'}"))))
                .containsExactly(
                        Outcome.unavailable("Typesense has not finished the batch within the timeout of 1000 ms"));
    }
}

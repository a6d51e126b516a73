package dev.penstock.sinks.types.search;

import static dev.penstock.sinks.Outcome.ACCEPTED;
import static dev.penstock.sinks.types.search.Rows.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkContract;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.search.SearchHttp.Response;
import dev.penstock.sinks.types.search.SearchSettings.Credentials;
import dev.penstock.sinks.types.search.SearchSettings.Mapping;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.model.Action;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What all search sinks must do. The server of each method has no indexes, and takes requests of at most 1 MiB. */
abstract class SearchSinkContract extends SinkContract {

    static final long TIMEOUT_MILLIS = 600_000;
    static final Response LOST = new Response(0, "the connection was closed", 0, new byte[0]);
    static final Mapping TRUNCATING = new Mapping(Optional.empty(), Optional.empty(), Optional.empty(), true);

    final Rows rows = new Rows();
    private boolean reachable = true;

    abstract SearchEngine engine();

    abstract URI endpoint();

    abstract Credentials credentials();

    abstract SearchHttp http();

    /** Returns the documents of an index by their ids, without a field that only holds the id. */
    abstract Map<String, JsonNode> documents(String index) throws Exception;

    /** Returns a row that the server refuses once it has the row {'id':'good','shape':{'a':1}}. It has the text secret. */
    abstract String refusedRow(String id);

    Sink sink(Mapping mapping, SearchHttp http) {
        return engine().sink(new SearchSettings(endpoint(), credentials(), mapping, TIMEOUT_MILLIS), http);
    }

    @Override
    protected Sink newSink() {
        return sink(Mapping.DEFAULT, request -> reachable ? http().send(request) : LOST);
    }

    @Override
    protected Sink newMisconfiguredSink() {
        Credentials wrong = Credentials.ofKey("wrong");
        return engine().sink(new SearchSettings(endpoint(), wrong, Mapping.DEFAULT, TIMEOUT_MILLIS), http());
    }

    @Override
    protected void setReachable(boolean reachable) throws Exception {
        this.reachable = reachable;
    }

    /** An index has no order of arrival. The id of each row of the contract is its offset plus one. */
    @Override
    protected List<Long> storedOffsets() throws Exception {
        return Stream.concat(documents("orders").keySet().stream(), documents("customers").keySet().stream())
                .map(id -> Long.parseLong(id) - 1)
                .sorted()
                .toList();
    }

    static List<Outcome> send(Sink sink, List<SinkEvent> events) throws Exception {
        return sink.send(new SinkBatch(events, 1, 1)).join();
    }

    List<Outcome> send(SinkEvent... events) throws Exception {
        return send(newSink(), List.of(events));
    }

    /** Sends as the runner does for a sink with dead letters, which goes on after each event that is refused. */
    List<Outcome> sendPastRefusals(SinkEvent... events) throws Exception {
        List<Outcome> all = new ArrayList<>();
        while (all.size() < events.length) {
            List<Outcome> outcomes = send(newSink(), List.of(events).subList(all.size(), events.length));
            long accepted = outcomes.stream().takeWhile(Outcome::isAccepted).count();
            outcomes.stream().limit(accepted + 1).forEach(all::add);
        }
        return all;
    }

    void write(Mapping mapping, SinkEvent... events) throws Exception {
        assertThat(send(sink(mapping, http()), List.of(events))).containsOnly(ACCEPTED);
    }

    void write(SinkEvent... events) throws Exception {
        write(Mapping.DEFAULT, events);
    }

    void assertDocs(String... expected) throws Exception {
        assertThat(documents("docs").values())
                .containsExactlyInAnyOrderElementsOf(
                        Stream.of(expected).map(Rows::json).toList());
    }

    static Mapping indexBy(Function<SinkEvent, String> index) {
        return new Mapping(Optional.of(index), Optional.empty(), Optional.empty(), true);
    }

    @Test
    void shouldKeepUnchangedValuesAndDropRemovedKeysOfJson() throws Exception {
        write(rows.insert("{'id':'a','note':'one','large':'text','tags':{'x':1,'y':2}}"));

        write(rows.update("{'id':'a','note':'two','tags':{'x':1}}", "large"));
        assertDocs("{'id':'a','note':'two','large':'text','tags':{'x':1}}");

        write(rows.update("{'id':'a','note':null}", "large", "tags"));
        assertDocs("{'id':'a','note':null,'large':'text','tags':{'x':1}}");

        write(rows.update("{'id':'a','note':'four','large':'new','tags':{'z':3}}"));
        assertDocs("{'id':'a','note':'four','large':'new','tags':{'z':3}}");
    }

    @Test
    void shouldMoveUnchangedValuesWithAChangedKey() throws Exception {
        write(rows.insert("{'id':'a','note':'one','large':'text'}"), rows.insert("{'id':'x','large':'other'}"));
        SinkEvent[] batch = {
            rows.move("'a'", "{'id':'b','note':'two'}", "large"),
            rows.update("{'id':'b','note':'three'}", "large"),
            rows.move("'b'", "{'id':'c','note':'four'}", "large"),
            rows.insert("{'id':'a','note':'five','large':'again'}"),
            rows.move("'x'", "{'id':'y','large':'whole'}")
        };

        write(batch);
        write(batch);

        assertDocs(
                "{'id':'c','note':'four','large':'text'}",
                "{'id':'a','note':'five','large':'again'}",
                "{'id':'y','large':'whole'}");
    }

    @Test
    void shouldKeepUnchangedValuesAnywhereInABody() throws Exception {
        Mapping pages = new Mapping(Optional.empty(), Optional.empty(), Optional.of(Rows::page), false);
        for (SinkEvent event : List.of(
                rows.insert("{'id':'a','note':'one','n':1,'large':'text'}"),
                rows.update("{'id':'a','note':'two','n':2}", "large"),
                rows.move("'a'", "{'id':'b','note':'three','n':3}", "large"))) {
            write(pages, Rows.withBody(event, Rows.page(event)));
        }

        assertThat(documents("docs")).containsOnlyKeys("b");
        assertThat(documents("docs").get("b").path("page")).isEqualTo(json("{'n':3,'text':'text'}"));
    }

    @Test
    void shouldGiveEachKeyADocumentOfItsOwnAndDeleteIt() throws Exception {
        List<String> keys = List.of(
                "{'a':'x_y','b':'z'}",
                "{'a':'x','b':'y_z'}",
                "{'a':'7','b':'42'}",
                "{'a':'','b':''}",
                "{'a':'../? &,`]','b':'Zo\u00eb\\n'}",
                "{'a':'" + "k".repeat(600) + "','b':'1'}",
                "{'a':'" + "k".repeat(600) + "','b':'2'}");
        String table = "Odd \"table\"/?*";
        String index = engine().names().indexOf("public", table);

        write(keys.stream()
                .map(key -> rows.add(Action.INSERT, table, key, key, "{}"))
                .toArray(SinkEvent[]::new));
        assertThat(documents(index)).hasSize(keys.size()).containsKey("7_42");

        write(keys.stream()
                .skip(1)
                .map(key -> rows.add(Action.DELETE, table, key, key, "{}"))
                .toArray(SinkEvent[]::new));
        assertThat(documents(index).values())
                .extracting(row -> row.path("a").asText())
                .containsExactly("x_y");
    }

    @Test
    void shouldRoundNoNumber() throws Exception {
        write(
                rows.insert("{'id':9007199254740992,'n':1,'large':-9223372036854775807}"),
                rows.insert("{'id':9007199254740993,'n':1,'large':9223372036854775807}"));

        write(rows.move(9007199254740993L, "{'id':9007199254740995,'n':9007199254740997}", "large"));

        assertThat(documents("docs")).containsOnlyKeys("9007199254740992", "9007199254740995");
        assertThat(documents("docs").get("9007199254740995").toString())
                .contains("\"n\":9007199254740997", "\"large\":9223372036854775807");
    }

    @Test
    void shouldTruncateOnlyIfTheSettingSaysSo() throws Exception {
        SinkEvent gap = rows.add(Action.GAP, "", "", "{}", "{}");
        write(TRUNCATING, gap, rows.truncate(), rows.delete("'none'"));
        write(rows.insert("{'id':'a'}"), rows.events.insert("orders", "\"stays\""), rows.truncate());
        assertDocs("{'id':'a'}");

        SinkEvent[] batch = {rows.insert("{'id':'b'}"), rows.truncate(), rows.insert("{'id':'c'}")};
        write(TRUNCATING, batch);
        write(TRUNCATING, batch);

        assertDocs("{'id':'c'}");
        assertThat(documents("orders")).hasSize(1);
    }

    @Test
    void shouldMoveADocumentWhoseIndexChanges() throws Exception {
        Mapping byNote = indexBy(
                event -> Documents.parse(event.json()).at("/record/note").asText());
        write(byNote, rows.insert("{'id':'a','note':'orders','large':'text'}"));

        write(byNote, rows.add(Action.UPDATE, "{'id':'a','note':'docs'}", "{'note':'orders'}", "large"));

        assertDocs("{'id':'a','note':'docs','large':'text'}");
        assertThat(documents("orders")).isEmpty();
    }

    @Test
    void shouldRefuseOnlyTheBadEventsOfABatchAndQuoteNoValue() throws Exception {
        write(rows.insert("{'id':'good','shape':{'a':1}}"));

        List<Outcome> outcomes = sendPastRefusals(
                rows.insert("{'id':'a'}"),
                rows.insert(refusedRow("b")),
                rows.insert("{'id':'c'}"),
                rows.update(refusedRow("c")),
                rows.insert("{'id':'d'}"));

        assertThat(outcomes)
                .extracting(Outcome::fault)
                .containsExactly(Fault.NONE, Fault.INVALID_EVENT, Fault.NONE, Fault.INVALID_EVENT, Fault.NONE);
        assertThat(outcomes.get(1).reason()).contains("because of its field").doesNotContain("secret");
        assertDocs("{'id':'good','shape':{'a':1}}", "{'id':'a'}", "{'id':'c'}", "{'id':'d'}");
    }

    @Test
    void shouldKeepTheOldDocumentIfItsCopyIsRefused() throws Exception {
        write(rows.insert("{'id':'good','shape':{'a':1}}"), rows.insert("{'id':'a','large':'text'}"));

        List<Outcome> outcomes = send(rows.move("'a'", refusedRow("b"), "large"), rows.update("{'id':'b'}", "large"));

        assertThat(outcomes).extracting(Outcome::counts).containsExactly(true, false);
        assertThat(outcomes).noneMatch(Outcome::isAccepted);
        assertDocs("{'id':'good','shape':{'a':1}}", "{'id':'a','large':'text'}");
    }

    @Test
    void shouldNameTheLimitForAnEventThatIsTooLarge() throws Exception {
        List<Outcome> outcomes = sendPastRefusals(
                rows.insert("{'id':'a'}"),
                rows.insert("{'id':'b','large':'" + " ".repeat(1_050_000) + "'}"),
                rows.insert("{'id':'c'}"));

        assertThat(outcomes).extracting(Outcome::fault).containsExactly(Fault.NONE, Fault.INVALID_EVENT, Fault.NONE);
        assertThat(outcomes.get(1).reason()).contains("larger than the server's");
        assertDocs("{'id':'a'}", "{'id':'c'}");
    }

    @Test
    void shouldWriteAndDeleteAFullBatch() throws Exception {
        write(IntStream.range(0, 1_000)
                .mapToObj(i -> rows.insert("{'id':'row-" + i + "'}"))
                .toArray(SinkEvent[]::new));

        write(IntStream.range(1, 1_000)
                .mapToObj(i -> rows.delete("'row-" + i + "'"))
                .toArray(SinkEvent[]::new));

        assertDocs("{'id':'row-0'}");
    }

    @Test
    void shouldEqualTheTableAlthoughResponsesAndPositionsAreLost() throws Exception {
        assertEqualsTheTableUnderFaults(1, 60);
    }

    /** Sends as the runner does: it stores its position now and then, and after each batch that is cut short. */
    void assertEqualsTheTableUnderFaults(long seed, int count) throws Exception {
        Random random = new Random(seed);
        Workload workload = new Workload(random, count);
        Random network = new Random(seed);
        SearchHttp lossy = request -> {
            Response response = http().send(request);
            return !request.method().equals("GET") && network.nextInt(12) == 0 ? LOST : response;
        };
        Sink sink = sink(Mapping.DEFAULT, lossy);
        List<SinkEvent> log = workload.events;
        int stored = 0;
        int next = 0;
        while (next < log.size()) {
            List<Outcome> outcomes = send(sink, log.subList(next, Math.min(log.size(), next + 1 + random.nextInt(20))));
            assertThat(outcomes).noneMatch(Outcome::counts);
            int accepted =
                    (int) outcomes.stream().takeWhile(Outcome::isAccepted).count();
            next += accepted;
            if (random.nextInt(4) == 0) {
                sink = sink(Mapping.DEFAULT, lossy);
                next = stored;
            } else if (accepted < outcomes.size() || random.nextInt(3) == 0) {
                stored = next;
            }
        }
        assertThat(documents("docs")).as("seed %d", seed).isEqualTo(workload.table);
    }

    /** Makes a request beside the sink, which must succeed or find nothing. */
    JsonNode call(String method, String path, String body, Map<String, String> headers) throws InterruptedException {
        Map<String, String> all = new HashMap<>(headers);
        all.put("content-type", "application/json");
        byte[] bytes = body.isEmpty() ? new byte[0] : Documents.bytes(json(body));
        Response response = http().send(new SearchHttp.Request(
                method, URI.create(endpoint() + path), all, bytes, TIMEOUT_MILLIS, Integer.MAX_VALUE));
        JsonNode json = Documents.parse(response.body());
        assertThat(response.status()).as("%s %s", response.failure(), json).isIn(200, 201, 202, 404);
        return json;
    }

    @Test
    void shouldTakeAnyJsonAndOddValuesOfTypedColumns() throws Exception {
        String columns = "id int4, ratio float8, at timestamptz";
        write(rows.typed(columns, "{'id':0,'ratio':1,'at':'2026-11-21T10:00:00+00:00'}"));
        List<String> shapes =
                List.of("{'a':1}", "{'a':{'b':'x'},'':1,'a..b':2}", "'text'", "7", "[1,{'a':[]},[null,'x']]", " null");

        write(IntStream.range(0, shapes.size())
                .mapToObj(i -> rows.typed(
                        columns + ", doc jsonb",
                        "{'id':" + (i + 1) + ",'ratio':'" + (i % 2 == 0 ? "NaN" : "-Infinity")
                                + "','at':'infinity','doc':" + shapes.get(i) + "}"))
                .toArray(SinkEvent[]::new));

        Map<String, JsonNode> stored = documents("docs");
        for (int i = 0; i < shapes.size(); i++) {
            assertThat(stored.get(Integer.toString(i + 1)).get("doc")).isEqualTo(Rows.json(shapes.get(i)));
        }
    }

    @Test
    void shouldReadListAndRepairItsCopy() throws Exception {
        SinkEvent same = rows.insert("{'id':'a','note':'ä','tags':{'y':1.50,'x':null},'fractions':"
                + new Random(1).doubles(5_000).boxed().toList() + "}");
        write(same, rows.insert("{'id':'b','note':'wrong'}"), rows.insert("{'id':'surplus'}"));
        try (Copy copy = engine().copy(
                        new SearchSettings(endpoint(), credentials(), Mapping.DEFAULT, TIMEOUT_MILLIS),
                        http(),
                        new ReentrantLock())) {
            List<Copy.Row> expected =
                    copy.rows(List.of(same, rows.insert("{'id':'b','note':'right'}"), rows.insert("{'id':'missing'}")));
            Predicate<Copy.Row> isStored =
                    row -> row.digests().equals(copy.stored(expected).get(row.place()));
            List<String> ids = new ArrayList<>();
            copy.list("docs", Optional.empty(), ids::add);
            copy.list("absent", Optional.empty(), ids::add);
            assertThat(ids).containsExactlyInAnyOrder("a", "b", "surplus");
            assertThat(expected).filteredOn(isStored).containsExactly(expected.get(0));

            String stream = new SinkBatch(List.of(same), 1, 1).origin().stream();
            copy.repair(() ->
                    new Copy.Repair(expected.subList(1, 3), List.of(new Copy.Place("docs", "surplus")), stream, 0));

            assertThat(expected).allMatch(isStored);
            assertThat(documents("docs")).containsOnlyKeys("a", "b", "missing");
        }
    }

    @Test
    void shouldKeepTheLastSignatureOfEachIndexUnlessTheIndexNamesItsStream() {
        try (Copy copy = engine().copy(
                        new SearchSettings(endpoint(), credentials(), Mapping.DEFAULT, TIMEOUT_MILLIS),
                        http(),
                        new ReentrantLock())) {
            assertThat(copy.signature("unsigned")).isEmpty();

            copy.sign("docs", "of one cluster");
            copy.sign("docs", "of another");

            assertThat(copy.signature("docs")).isEqualTo(engine() == SearchEngine.ELASTICSEARCH ? "" : "of another");
            assertThat(copy.signature("unsigned")).isEmpty();
            assertThat(copy.isEmpty("docs")).isTrue();
        }
    }

    /** How often a sink asks for the end of a task depends on the server's speed. */
    @Test
    void shouldWriteABatchWithAtMostTwoRequestsForEachIndex() {
        AtomicInteger requests = new AtomicInteger();
        SearchHttp counting = request -> {
            requests.addAndGet(request.url().getPath().startsWith("/tasks/") ? 0 : 1);
            return http().send(request);
        };

        assertThat(roundTripsOfABatch(() -> sink(Mapping.DEFAULT, counting), requests::get))
                .isBetween(1, 4);
    }

    @Test
    void shouldCreateNoIndexBeforeTheClusterKnowsThatItWasMissing() throws Exception {
        MissingIndexes cluster = new MissingIndexes();
        SinkBatch first = cluster.batch(rows.insert("{'id':'a'}"));
        cluster.leads = false;
        assertThatIllegalStateException().isThrownBy(() -> newSink().send(first).join());

        cluster.leads = true;
        newSink().send(first).join();
        newSink().send(cluster.batch(rows.insert("{'id':'b'}"))).join();

        assertThat(cluster.reported).containsExactly("docs");
    }
}

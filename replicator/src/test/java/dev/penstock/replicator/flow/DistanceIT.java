package dev.penstock.replicator.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.emit.EmitServer;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.PgEmitServer;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import dev.penstock.testkit.DelayRelay;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A source at a round trip of 20 ms. */
@Tag("slow")
class DistanceIT extends PostgresTestBase {

    private static final RowReader.Request REQUEST = new RowReader.Request("x", "t", "", "", 10);
    private static final List<String> MARKERS = List.of("a", "b", "c", "d");

    private DelayRelay relay;
    private SourceConfig config;
    private PgServer server;

    @BeforeEach
    void prepare() throws Exception {
        source.sql(
                "grant usage on schema x to public",
                "alter default privileges in schema x grant select on tables to public",
                "create type mood as enum ('calm')",
                "create type pair as (a int)",
                "create table t(id int primary key, v text, m mood, p pair[])",
                "create publication penstock for table t");
        relay = source.relay();
        config = source.configThrough(relay);
        server = new PgServer(Replicator.settings(config, 1));
    }

    @AfterEach
    void disconnect() throws Exception {
        server.abort();
        relay.close();
    }

    /** Returns the count of a repetition, for which all is connected and prepared. Each request is one write, so a busy machine adds none. */
    private int roundTrips(Executable work) throws Throwable {
        work.execute();
        int before = relay.roundTrips();
        work.execute();
        return relay.roundTrips() - before;
    }

    @Test
    void shouldReadAndMarkEightChunksInFourRoundTrips() throws Throwable {
        RowReader reader = server.rows();

        int count = roundTrips(() -> assertThat(reader.mark(
                        REQUEST,
                        reader.read(REQUEST, new SnapshotGate().nextRead()).shape(),
                        Collections.nCopies(8, "marker")))
                .isTrue());

        assertThat(count).isEqualTo(4);
        assertThat(reader.chunksPerRead()).isEqualTo(8);
    }

    @Test
    void shouldFetchAndMarkRowsWithoutAKeyInTwoRoundTrips() throws Throwable {
        source.sql("alter table t drop constraint t_pkey", "insert into t select generate_series(1, 30)");
        RowReader reader = server.rows();
        RowReader.Rows held =
                reader.hold(REQUEST, new SnapshotGate().nextRead()).orElseThrow();

        assertThat(roundTrips(
                        () -> reader.mark(REQUEST, reader.fetch(REQUEST, held).shape(), MARKERS)))
                .isEqualTo(2);
    }

    @Test
    void shouldReadAndMarkDocumentsInThreeRoundTrips() throws Throwable {
        DocumentSource documents = server.documents(config.numbers(), 1 << 20);
        var definition =
                new DocumentDefinition("docs", DocumentTree.root(new TableName("x", "t"), List.of(), List.of()), 0, "");

        int count = roundTrips(() -> {
            documents.begin(definition);
            documents.read(List.of(List.of("1")), bytes -> {});
            documents.mark(MARKERS);
        });

        assertThat(count).isEqualTo(3);
    }

    @Test
    void shouldSendMessagesInOneRoundTrip() throws Throwable {
        try (EmitServer.Session session = new PgEmitServer(Replicator.settings(config, 1)).connect()) {
            assertThat(roundTrips(
                            () -> session.emit(Collections.nCopies(50, new EmitServer.Message("jobs", new byte[10])))))
                    .isEqualTo(1);
        }
    }

    @Test
    void shouldDescribeTheTablesOfABacklogTogether() throws Exception {
        source.sql(
                "do $$ begin for i in 1..60 loop execute format('create table many_%s(id int primary key)', i); end loop; end $$");
        int xid = Integer.parseInt(source.ask("select pg_current_xact_id()"));
        Set<Integer> oids = Arrays.stream(
                        source.ask("select string_agg(oid::text, ',') from pg_class where relname ~ '^many_[0-9]+$'")
                                .split(",", -1))
                .map(Integer::valueOf)
                .collect(Collectors.toSet());
        SourceSession session = server.connect();
        List<Relation> tables = session.describe(oids, List.of()).tables().values().stream()
                .map(table -> table.relation())
                .toList();
        int before = relay.roundTrips();

        for (Relation table : tables) {
            session.awaitSeen(xid, 0);
            assertThat(session.keys(table).orElseThrow().primaryKey()).containsExactly("id");
            assertThat(session.describeAfter(xid, table).tables()).containsOnlyKeys(table.oid());
        }

        // It takes 6, and as many again whenever the views expire meanwhile.
        assertThat(relay.roundTrips() - before).isLessThan(30);
        source.sql("alter table many_1 add later int");
        int later = Integer.parseInt(source.ask("select pg_current_xact_id()"));
        assertThat(session.describeAfter(later, tables.get(0))
                        .table(tables.get(0).oid())
                        .orElseThrow()
                        .attributes())
                .hasSize(2);
    }

    @Test
    void shouldNoticeEachAlterationOfATableThatItHasLookedUp() throws Exception {
        source.needs(15, "row filters");
        relay.setRoundTrip(Duration.ZERO);
        RowReader reader = server.rows();
        for (String alteration : List.of(
                "alter table t add w int",
                "alter table t rename w to z",
                "alter table t replica identity full",
                "alter table t drop constraint t_pkey, add primary key (id, m)",
                "alter type mood rename to temper",
                "alter publication penstock set table t where (id > 0)",
                "alter publication penstock set table t (id, m, p)")) {
            String shape = reader.read(REQUEST, new SnapshotGate().nextRead()).shape();
            source.sql("grant insert on t to public", "revoke insert on t from public");
            assertThat(reader.mark(REQUEST, shape, MARKERS)).isTrue();

            source.sql(alteration);

            assertThat(reader.mark(REQUEST, shape, MARKERS)).as(alteration).isFalse();
        }
        var types = reader.read(REQUEST, new SnapshotGate().nextRead()).types();
        source.sql("alter type pair add attribute b int");
        assertThat(reader.read(REQUEST, new SnapshotGate().nextRead()).types()).isNotEqualTo(types);
    }

    @Test
    void shouldEndWithTheLatestStateOfRowsThatShareASnapshot() throws Exception {
        source.sql("insert into t select n, repeat('x', 1000) from generate_series(1, 8000) n");
        source.start(config, source.log, 1);

        source.log.backfill("x", "t", "", 0);
        await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(5)).until(() -> {
            source.sql("update t set v = 'changed' where id = (select (random() * 8000)::int)");
            return isDone();
        });
        source.sql("insert into t values (0, 'end')");
        await().until(() -> source.log.events().stream().anyMatch(event -> event.action() == Action.INSERT));

        Map<String, String> last = new HashMap<>();
        source.log.events().stream()
                .filter(event -> event.key().length > 0)
                .forEach(event -> last.put(new String(event.key(), UTF_8), record(event)));
        assertThat(last.size()).isEqualTo(8001);
        assertThat(last.values().stream().filter(row -> row.contains("changed")).count())
                .isEqualTo(Long.parseLong(source.ask("select count(*) from t where v = 'changed'")));
    }

    @Test
    void shouldReadEachRowWithoutAKeyOnce() throws Exception {
        source.sql(
                "create table bare as select generate_series(1, 70000) n", "alter publication penstock add table bare");
        source.log.copy = OptionalInt.of(1);
        source.start(config, source.log, 1);

        source.log.backfill("x", "bare", "", 0);
        await().atMost(Duration.ofMinutes(2)).until(this::isDone);

        assertThat(source.log.events().stream()
                        .filter(event -> event.action() == Action.READ)
                        .map(DistanceIT::record)
                        .toList())
                .isEqualTo(IntStream.rangeClosed(1, 70_000)
                        .mapToObj(n -> "{\"n\":" + n + "}")
                        .toList());
    }

    private boolean isDone() {
        return source.log.backfills().get(0).phase() == BackfillState.Phase.DONE;
    }

    private static String record(ChangeEvent event) {
        return new String(event.record(), UTF_8);
    }
}

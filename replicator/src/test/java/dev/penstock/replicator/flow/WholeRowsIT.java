package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.rows.PgValueReader;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.LaterChange;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.json.UnreadValues;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.DelayRelay;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A source that re-selects unchanged TOAST values. A large value is one letter many times, which the lines show as that letter in brackets. */
@Tag("slow")
class WholeRowsIT extends PostgresTestBase {

    private static final String POSTS =
            "create table t(id int primary key, n int, body text); alter table t alter body set storage external";

    private static final String[] PARTITIONED = {
        "create table t(id int primary key, n int, body text) partition by range (id)",
        "alter table t alter body set storage external",
        "create table t0 partition of t for values from (0) to (10)",
        "create table t1 partition of t for values from (10) to (20)",
        "insert into t values (1, 0, big('a')), (11, 0, big('b'))"
    };

    @BeforeEach
    void prepare() throws SQLException {
        source.sql(
                "grant usage on schema x to public",
                "alter default privileges in schema x grant select on tables to public",
                "create function big(letter text) returns text immutable return repeat(letter, 4000)");
    }

    private static SourceConfig whole(SourceConfig config) {
        return config.withOptions(CaptureSettings.OF_NEW_SOURCE);
    }

    private Replicator start() {
        return source.start(whole(source.config()), source.log, 2);
    }

    /** Commits these statements while nobody reads the slot, so that the table is ahead of all their events. */
    private void commitUnread(String publication, String... statements) throws SQLException {
        source.publish(publication).close();
        source.awaitInactive();
        source.sql(statements);
    }

    private List<ChangeEvent> changes(int count) {
        return await().pollInterval(Duration.ofMillis(10))
                .until(
                        () -> source.log.events().stream()
                                .filter(event -> event.action() != Action.SCHEMA)
                                .toList(),
                        events -> events.size() >= count);
    }

    private List<String> rows(int count) {
        return changes(count).stream()
                .map(event -> event.action().word() + " "
                        + JsonSlice.of(event.record()).written()
                        + (event.unchanged().length == 0
                                ? ""
                                : " " + JsonSlice.of(event.unchanged()).texts()))
                .map(line -> line.replaceAll("([a-z])\\1{3999}", "<$1>").replace("\"", ""))
                .toList();
    }

    private static List<String> unread(ChangeEvent event) {
        return UnreadValues.stored(JsonSlice.of(event.unparsed()));
    }

    /** Returns for each event the action and the index of the first event of the later change that it names, or an empty text. */
    private List<String> superseders(int count) {
        List<ChangeEvent> events = changes(count);
        List<Lsn> commits =
                events.stream().map(event -> event.position().commitLsn()).toList();
        return events.stream()
                .map(event -> LaterChange.stored(JsonSlice.of(event.unparsed()))
                        .map(later -> later.action().word() + " " + commits.indexOf(later.commitLsn()))
                        .orElse(""))
                .toList();
    }

    private static boolean hasBody(ChangeEvent event) {
        return JsonSlice.of(event.record()).members().containsKey("body");
    }

    private static String inLoop(int times, String statements) {
        return "do $$ begin for i in 1..%d loop %s; commit; end loop; end $$".formatted(times, statements);
    }

    private static void awaitCauses(Replicator replicator, String... causes) {
        await().untilAsserted(
                        () -> assertThat(replicator.status().unreadValues()).containsExactly(causes));
    }

    @Test
    void shouldRenderWhatItReadsAsTheStreamDoesWhateverTheKey() throws SQLException {
        source.sql("create type mood as enum ('calm')", "create type pair as (a int, b text)", """
                create table t(k text collate "POSIX", n int, c char(3), b bytea, m mood, at timestamptz, ids int[], p pair, cash money,
                    body text, doc jsonb, raw bytea, list timestamptz[], nested pair, primary key (at, k, c, b, m, ids, p, cash))""");
        for (String column : List.of("body", "doc", "raw", "list", "nested")) {
            source.sql("alter table t alter " + column + " set storage external");
        }
        source.sql("create publication penstock for table t");
        start();

        source.sql("""
                insert into t values (E'it''s \\\\ "ä", ?', 0, 'a', '\\x00ff', 'calm', now(), '{1,2}', (1, 'a b'), 1.5, big('ä'),
                    jsonb_build_object('a', big('a')), cast(big('b') as bytea), array_fill(now(), '{500}'), (1, big('c')))""", "update t set n = 0");

        List<ChangeEvent> events = changes(2);
        assertThat(events.get(1).record()).isEqualTo(events.get(0).record());
        assertThat(JsonSlice.of(events.get(1).unchanged()).texts())
                .containsExactly("body", "doc", "raw", "list", "nested");
    }

    @Test
    void shouldGiveNoValueOfAnotherRowThatHasTakenTheKey() throws SQLException {
        source.sql(POSTS, "insert into t select id, 0, big('a') from generate_series(1, 5) id");
        commitUnread(
                "for table t",
                "update t set n = 1",
                "delete from t where id in (1, 2)",
                "update t set id = 6 where id = 3",
                "update t set body = big('c') where id = 4",
                "insert into t values (1, 7, big('b')), (3, 7, big('b'))",
                "update t set n = 8 where id = 1");

        start();

        assertThat(rows(12))
                .filteredOn(row -> row.startsWith("update"))
                .containsExactly(
                        "update {id:1,n:1} [body]",
                        "update {id:2,n:1} [body]",
                        "update {id:3,n:1} [body]",
                        "update {id:4,n:1} [body]",
                        "update {id:5,n:1,body:<a>} [body]",
                        "update {id:6,n:1,body:<a>} [body]",
                        "update {id:4,n:1,body:<c>}",
                        "update {id:1,n:8,body:<b>} [body]");
    }

    @Test
    void shouldGiveNoValueThatALaterChangeHasWrittenAndNameThatChange() throws SQLException {
        source.sql(
                POSTS,
                "alter table t add doc text, alter doc set storage external",
                "insert into t select id, 0, big('a'), big('d') from generate_series(1, 4) id",
                "create table u (like t including all); insert into u table t");
        commitUnread(
                "for table t, u",
                "update t set n = 1 where id = 1",
                "update t set body = big('b') where id = 1",
                "update t set body = null where id = 1",
                "update t set n = 1 where id = 2",
                "delete from t where id = 2",
                "update t set n = 1 where id = 3",
                "update t set id = 2 where id = 3",
                "update u set n = 1 where id = 4",
                "update t set n = 1 where id = 4",
                "truncate u");

        start();

        assertThat(rows(10))
                .filteredOn(row -> row.startsWith("update"))
                .containsExactly(
                        "update {id:1,n:1,doc:<d>} [body, doc]",
                        "update {id:1,n:1,body:<b>,doc:<d>} [doc]",
                        "update {id:1,n:1,body:null,doc:<d>} [doc]",
                        "update {id:2,n:1} [body, doc]",
                        "update {id:3,n:1} [body, doc]",
                        "update {id:2,n:1,body:<a>,doc:<d>} [body, doc]",
                        "update {id:4,n:1} [body, doc]",
                        "update {id:4,n:1,body:<a>,doc:<d>} [body, doc]");
        assertThat(superseders(10))
                .containsExactly("update 1", "", "", "delete 4", "", "update 6", "", "truncate 9", "", "");
    }

    @ParameterizedTest
    @CsvSource({"update t set body = null, update", "delete from t, delete", "update t set id = 2, update"})
    void shouldNameALaterChangeFarAheadThatLeavesNoValueToRead(String later, String action) throws SQLException {
        source.sql(POSTS, "create table other(id int)", "insert into t values (1, 0, big('a'))");
        commitUnread(
                "for table t, other", "update t set n = 1", "insert into other select generate_series(1, 5000)", later);

        start();

        assertThat(superseders(5002)).first().isEqualTo(action + " 5001");
    }

    @Test
    void shouldNameNoLaterChangeBesideNodesThatDoNotKnowTheMember() throws SQLException {
        source.log.featureLevel = Feature.EXACT_VALUES.level() - 1;
        source.sql(POSTS, "insert into t values (1, 0, big('a'))");
        commitUnread("for table t", "update t set n = 1", "update t set body = big('b')");

        start();

        assertThat(changes(2)).map(WholeRowsIT::unread).containsExactly(List.of("body"), List.of());
        assertThat(superseders(2)).containsExactly("", "");
    }

    /** The last one leaves the announcement as it was, although another column has the name body. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "alter table t alter body type text using translate(body, 'a', 'b')",
                "alter table t alter body type text using translate(body, 'a', 'b'); update t set n = 2",
                "alter table t alter id type int using 3 - id",
                "alter publication penstock drop table t; update t set body = big('b'); alter publication penstock add table t",
                "alter publication penstock set (publish = 'insert'); update t set body = big('b');"
                        + " alter publication penstock set (publish = 'insert, update, delete, truncate')",
                "alter table t drop n; update t set body = big('b'), tail = big('c')",
                "alter table t drop n; alter table t rename body to n; alter table t rename tail to body; alter table t add tail text;"
                        + " update t set n = big('b')"
            })
    void shouldGiveNoValueThatAMigrationMayHaveChanged(String migration) throws SQLException {
        source.sql(
                "create table t(id int primary key, n text, body text, tail text); alter table t alter body set storage external",
                "insert into t values (1, 0, big('a'), ''), (2, 0, big('z'), '')");
        commitUnread("for table t", "update t set n = 1 where id = 1");
        source.sql(migration.split("; "));

        start();

        assertThat(rows(1)).first().isEqualTo("update {id:1,n:1,tail:} [body]");
        assertThat(unread(changes(1).getFirst())).containsExactly("body");
    }

    /** The order of the ids suggests that the rewrite has come first. */
    @Test
    void shouldGiveNoValueOfARewriteThatBeganBeforeTheUpdate() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a'))");
        commitUnread("for table t");
        try (Connection other = source.connect();
                Statement migration = other.createStatement()) {
            migration.execute("begin; select txid_current()");
            source.sql("update t set n = 1");
            migration.execute(
                    "alter table x.t alter body type text using translate(body, 'a', 'b'), alter body set storage external; commit");
        }
        source.sql("insert into t values (2, 0, big('c'))", "update t set n = 1 where id = 2");

        start();

        assertThat(rows(3)).startsWith("update {id:1,n:1} [body]").endsWith("update {id:2,n:1,body:<c>} [body]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "vacuum full t",
                "alter table t add extra float default random()",
                "alter table t alter body set not null"
            })
    void shouldGiveTheValueAcrossAMigrationThatLeavesItAsItIs(String migration) throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a'))");
        commitUnread("for table t", "update t set n = 1", migration);

        start();

        assertThat(rows(1)).containsExactly("update {id:1,n:1,body:<a>} [body]");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shouldGiveNoValueThatWasWrittenWhileItsPartitionWasDetached(boolean viaRoot) throws SQLException {
        source.sql(PARTITIONED);
        commitUnread(
                "for table t with (publish_via_partition_root = " + viaRoot + ")",
                "update t set n = 1 where id = 1",
                "alter table t detach partition t0",
                "update t0 set body = big('x')",
                "alter table t attach partition t0 for values from (0) to (10)",
                "update t set n = 2 where id = 1");

        start();

        assertThat(rows(2)).containsExactly("update {id:1,n:1} [body]", "update {id:1,n:2,body:<x>} [body]");
    }

    @Test
    void shouldFollowTheRowsOfARootWithTheFullIdentityByItsPrimaryKey() throws SQLException {
        source.sql(PARTITIONED);
        source.sql(
                "alter table t replica identity full", "create table u (like t including all); insert into u table t");
        commitUnread(
                "for table t, u with (publish_via_partition_root)",
                "update u set n = 1 where id = 1",
                "update t set n = 1 where id = 1",
                "update t set n = 1 where id = 11",
                "update t set body = big('c') where id = 1");

        start();

        assertThat(changes(4)).map(WholeRowsIT::hasBody).containsExactly(true, false, true, true);
    }

    @Test
    void shouldReadUnderAGrantOnThePublishedColumns() throws SQLException {
        source.needs(15, "lists of columns");
        source.sql(
                POSTS,
                "alter table t add secret text",
                "insert into t values (1, 0, big('a')), (2, 0, big('a'))",
                "revoke all on t from public; grant select (id, n, body) on t to public");
        commitUnread("for table t (id, n, body)", "update t set n = 1", "update t set body = big('b') where id = 1");
        start();
        changes(3);

        source.sql("update t set n = 2 where id = 1");

        assertThat(rows(4))
                .containsExactly(
                        "update {id:1,n:1} [body]",
                        "update {id:2,n:1,body:<a>} [body]",
                        "update {id:1,n:1,body:<b>}",
                        "update {id:1,n:2,body:<b>} [body]");
    }

    /** Only each partition has a key, so the root has two rows with the id 1. */
    @ParameterizedTest
    @ValueSource(strings = {"select", "select (id, n, body, part)"})
    void shouldReadAPartitionThroughItsAncestor(String privilege) throws SQLException {
        source.sql(
                "create table t(id int not null, n int, body text, part int) partition by list (part)",
                "alter table t alter body set storage external",
                "create schema hidden",
                "create table hidden.t0 partition of t (primary key (id)) for values in (0)",
                "create table hidden.mid partition of t default partition by hash (id)",
                "create table hidden.t1 partition of hidden.mid (primary key (id)) for values with (modulus 1, remainder 0)",
                "insert into t values (1, 0, big('a'), 0), (1, 0, big('b'), 1)",
                "revoke all on t from public; grant " + privilege + " on t to public",
                "create publication penstock for table t");
        start();

        source.sql("update t set n = 1");

        assertThat(rows(2))
                .containsExactlyInAnyOrder(
                        "update {id:1,n:1,body:<a>,part:0} [body]", "update {id:1,n:1,body:<b>,part:1} [body]");
    }

    @Test
    void shouldTryTheQueryOfATableThatIsNotPublishedYet() throws Exception {
        source.sql(POSTS, "revoke all on t from public; grant select (id) on t to public");
        int oid = Integer.parseInt(source.ask("select cast(cast('t' as regclass) as oid)"));
        PgSettings settings = Replicator.settings(source.config(), 1);
        try (Connection reader = source.connect();
                Statement role = reader.createStatement()) {
            role.execute("set role " + SourceHarness.ROLE);

            assertThat(new PgValueReader(settings, reader).trial(oid).orElseThrow())
                    .contains("needs SELECT on it");
            source.sql("grant select (body) on t to public");
            assertThat(new PgValueReader(settings, reader).trial(oid)).isEmpty();
            source.sql("begin; lock table t");
            assertThat(new PgValueReader(settings, reader).trial(oid)).isEmpty();
            source.sql("rollback", "create publication penstock for table t with (publish = 'update')");
            assertThat(new PgValueReader(settings, reader).trial(oid).orElseThrow())
                    .contains("leaves out inserts");
        }
    }

    @Test
    void shouldKeepTheBudgetOfAHotRowForItsLastUpdate() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, repeat('-', 5 << 20)), (2, 0, repeat('-', 10000))");
        commitUnread("for table t", inLoop(20, "update t set n = i"));

        start();

        List<ChangeEvent> events = changes(40);
        List<ChangeEvent> large = events.stream()
                .filter(event -> JsonSlice.of(event.key()).written().contains("1"))
                .toList();
        assertThat(large).hasSize(20).filteredOn(WholeRowsIT::hasBody).containsExactly(large.getLast());
        assertThat(superseders(40))
                .filteredOn(later -> later.startsWith("update"))
                .hasSize(19);
        assertThat(events).filteredOn(WholeRowsIT::hasBody).hasSize(21);
    }

    @Test
    void shouldNotReadARowThatIsOverItsBudgetAndNameItsTable() throws SQLException {
        source.sql(
                POSTS, "insert into t values (1, 0, repeat('-', 12 << 20))", "create publication penstock for table t");
        Replicator replicator = start();
        source.sql("update t set n = 1");
        changes(1);

        // A query would fail now, and add a cause.
        source.sql("revoke all on t from public", "update t set n = 2");

        assertThat(changes(2)).map(WholeRowsIT::unread).containsExactly(List.of(), List.of("body"));
        awaitCauses(replicator, "x.t has a row that is updated too often for the size of its unchanged values");
    }

    @Test
    void shouldReadARowAgainAfterItsLargeValueWasReplacedByASmallOne() throws SQLException {
        source.sql(
                POSTS, "insert into t values (1, 0, repeat('-', 10 << 20))", "create publication penstock for table t");
        start();
        source.sql("update t set n = 1");
        changes(1);
        source.sql("update t set body = big('b')");
        changes(2);

        source.sql("update t set n = 2");

        assertThat(changes(3)).map(WholeRowsIT::hasBody).containsExactly(true, true, true);
    }

    /** Between the two parts are more changes than the source holds in memory. */
    @ParameterizedTest
    @ValueSource(strings = {"commit; begin", "select 1", "savepoint s"})
    void shouldTellAnotherRowFromTheSameOneFarAhead(String boundary) throws SQLException {
        source.sql(
                POSTS,
                "create table other(body text); alter table other alter body set storage external",
                "insert into t select id, 0, big('a') from generate_series(1, 4) id");
        commitUnread("for table t, other", """
                begin; update t set n = 1; %s;
                insert into other select repeat('-', 200000) from generate_series(1, 120);
                delete from t where id in (1, 2); insert into t values (1, 7, big('b'));
                update t set id = 2 where id = 3; update t set n = 2 where id = 4; commit""".formatted(boundary));

        start();

        assertThat(rows(129))
                .hasSize(129)
                .filteredOn(row -> row.startsWith("update"))
                .containsExactly(
                        "update {id:1,n:1} [body]",
                        "update {id:2,n:1} [body]",
                        "update {id:3,n:1} [body]",
                        "update {id:4,n:1,body:<a>} [body]",
                        "update {id:2,n:1,body:<a>} [body]",
                        "update {id:4,n:2,body:<a>} [body]");
    }

    @Test
    void shouldGiveNoValueWhoseWriterIsBeyondItsReach() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a')), (2, 0, big('a'))");
        commitUnread(
                "for table t",
                "update t set n = 1",
                "insert into t select generate_series(3, 200100)",
                "delete from t where id = 1; insert into t values (1, 7, big('b'))");

        start();

        assertThat(changes(2).subList(0, 2)).map(WholeRowsIT::unread).containsExactly(List.of("body"), List.of());
    }

    /** The stream does not name a subtransaction, and nothing makes Postgres flush what the open transaction has written. */
    @Test
    void shouldReadARowOfASubtransactionBesideAnOpenTransaction() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a'))", "create publication penstock for table t");
        start();

        try (Connection other = source.connect();
                Statement statement = other.createStatement()) {
            statement.execute("begin; savepoint s; update t set n = 1; commit; begin; insert into t values (2)");

            assertThat(rows(1)).containsExactly("update {id:1,n:1,body:<a>} [body]");
        }
    }

    @Test
    void shouldFindColumnsByTheirNumbersAndLeaveOutThoseThatAreRetypedDroppedOrExcluded() throws SQLException {
        source.needs(15, "lists of columns");
        source.sql("create table t(id int primary key, n int, a text, b text, c text, d text, e text)");
        for (String column : List.of("a", "b", "c", "d", "e")) {
            source.sql("alter table t alter " + column + " set storage external");
        }
        source.sql(
                "insert into t values (1, 0, big('a'), big('b'), big('c'), big('d'), big('e'))",
                "create publication penstock for table t");
        Replicator first = start();
        source.sql("update t set n = 1");
        changes(1);
        first.close();
        source.awaitInactive();
        source.sql(
                "update t set n = 2",
                "alter table t rename a to was_a; alter table t rename id to key; alter table t rename to u",
                "alter table u alter c type varchar, drop d",
                "alter publication penstock set table u (key, n, was_a, b, c)");

        source.start(whole(source.config()), source.log, 3);

        assertThat(rows(2)).last().isEqualTo("update {id:1,n:2,a:<a>,b:<b>} [a, b, c, d, e]");
        assertThat(changes(2)).map(WholeRowsIT::unread).containsExactly(List.of(), List.of("c"));
    }

    @Test
    void shouldFollowAMigrationOfATableThatItHasRead() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a'))", "create publication penstock for table t");
        start();
        source.sql("update t set n = 1");
        changes(1);

        source.sql(
                "update t set n = 2; alter table t rename body to was; alter table t add body text default 'hidden'");
        changes(2);
        source.sql("update t set n = 3; alter table t rename to u");

        assertThat(rows(3))
                .endsWith("update {id:1,n:2,body:<a>} [body]", "update {id:1,n:3,was:<a>,body:hidden} [was]");
    }

    @Test
    void shouldReadPartitionsAndRowsThatEnterARowFilter() throws SQLException {
        source.needs(15, "row filters");
        source.sql(
                "create table t(id int primary key, n int, body text) partition by hash (id)",
                "alter table t alter body set storage external",
                "create table t0 partition of t for values with (modulus 2, remainder 0)",
                "create table t1 partition of t for values with (modulus 2, remainder 1)",
                "insert into t values (1, 0, big('a')), (20, 0, big('b'))",
                "create publication penstock for table t where (id < 10) with (publish_via_partition_root)");
        start();

        source.sql("update t set n = 1", "update t set id = 2 where id = 20");

        assertThat(rows(2)).first().isEqualTo("update {id:1,n:1,body:<a>} [body]");
        assertThat(rows(2).get(1)).startsWith("insert {id:2,n:1,body:<b>}");
    }

    @Test
    void shouldGoOnWithoutTheValueAndNameTheCauseUntilItEnds() throws SQLException {
        source.sql(POSTS, "insert into t values (1, 0, big('a'))");
        commitUnread("for table t", "update t set n = 1");
        Replicator replicator;
        try (Connection other = source.connect();
                Statement migration = other.createStatement()) {
            migration.execute("begin; lock table t");
            replicator = start();
            changes(1);
            awaitCauses(replicator, "x.t cannot be read, because it is locked");
        }
        source.sql("alter table t enable row level security", "update t set n = 2");
        changes(2);
        awaitCauses(
                replicator,
                "x.t cannot be read, because the role penstock_reader needs SELECT on it, USAGE on its schema, and BYPASSRLS if it has policies");

        source.sql("alter table t disable row level security");
        awaitCauses(replicator);
        source.sql("update t set n = 3");

        assertThat(rows(3))
                .containsExactly(
                        "update {id:1,n:1} [body]", "update {id:1,n:2} [body]", "update {id:1,n:3,body:<a>} [body]");
    }

    @Test
    void shouldLeaveOutOnlyWhatDoesNotFitAndReadLargeRowsInSeveralQueries() throws SQLException {
        source.sql(
                POSTS,
                "alter table t add huge text",
                "insert into t select id, 0, big('a'), repeat('-', 3 << 20) from generate_series(1, 6) id",
                "insert into t values (7, 0, big('a'), repeat('-', 17 << 20)), (8, 0, big('a'), repeat('\"', 9 << 20))");
        commitUnread("for table t", "update t set n = 1");

        start();

        List<ChangeEvent> events = changes(8);
        assertThat(events)
                .allMatch(event -> JsonSlice.of(event.record()).members().containsKey("body")
                        && Omissions.of(event).isEmpty());
        assertThat(events).map(event -> event.record().length >> 20).containsExactly(3, 3, 3, 3, 3, 3, 0, 0);
    }

    @Test
    void shouldReadManyRowsWithFewQueries() throws Exception {
        source.sql(POSTS, "insert into t select id, 0, big('a') from generate_series(1, 1000) id");
        commitUnread(
                "for table t",
                "do $$ begin for i in 1..1000 loop update t set n = 1 where id = i; commit; end loop; end $$");

        try (DelayRelay relay = source.relay()) {
            source.start(whole(source.configThrough(relay)), source.log, 2);

            assertThat(rows(1000)).allMatch(row -> row.contains("body:<a>"));
            assertThat(relay.roundTrips()).isLessThan(200);
        }
    }
}

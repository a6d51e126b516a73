package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.Action;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Effects of a publication: column lists, row filters, generated columns, all tables, unusual names. */
class PublicationCasesIT extends PostgresTestBase {

    private void refused(String sql, String state) {
        assertThatThrownBy(() -> source.sql(sql))
                .isInstanceOfSatisfying(
                        SQLException.class, e -> assertThat(e.getSQLState()).isEqualTo(state));
    }

    @Test
    void shouldShowListedColumnsOnly() throws SQLException {
        // given
        source.needs(15, "column lists");
        source.sql("create table t(b text, id int primary key, a text)");
        source.publish("for table t (id, a)");

        // when
        source.sql("insert into t values ('hidden', 1, 'x')", "update t set b = 'changed'", "delete from t");

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"a\":\"x\"}",
                        "update x.t key={\"id\":1} {\"id\":1,\"a\":\"x\"}",
                        "delete x.t key={\"id\":1} {\"id\":1}");
    }

    /** Nothing else would show it: the deletes just do not arrive. */
    @Test
    void shouldSayWhichOperationsAreNotPublished() throws SQLException {
        // given
        source.sql("create table t(id int primary key)");

        // when
        Replicator replicator = source.publish("for table t with (publish = 'insert, update')");

        // then
        await().until(() -> replicator
                .status()
                .detail()
                .whole()
                .startsWith("publication 'penstock' leaves out delete, truncate: consumers never receive these."));
        assertThat(replicator.status().code()).isEqualTo("ok");
    }

    /** An update that moves a row into the filter is an insert, one that moves it out is a delete. */
    @Test
    void shouldFollowRowsIntoAndOutOfAFilter() throws SQLException {
        // given
        source.needs(15, "row filters");
        source.sql("create table t(id int primary key, a text, b int)", "alter table t replica identity full");
        source.publish("for table t where (a = 'in')");

        // when
        source.sql(
                "insert into t values (1, 'in', 1), (2, 'out', 2)",
                "update t set a = 'out' where id = 1",
                "update t set a = 'in' where id = 2",
                "update t set b = 3 where id = 2",
                "update t set b = 4 where id = 1",
                "truncate t");

        // then
        assertThat(source.lines(5))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"a\":\"in\",\"b\":1}",
                        "delete x.t key={\"id\":1} {\"id\":1,\"a\":\"in\",\"b\":1}",
                        "insert x.t key={\"id\":2} {\"id\":2,\"a\":\"in\",\"b\":2}",
                        "update x.t key={\"id\":2} {\"id\":2,\"a\":\"in\",\"b\":3} was={\"b\":2}",
                        "truncate x.t");
    }

    @Test
    void shouldGoOnWhereAFilterForbidsTheApplicationItsUpdates() throws SQLException {
        // given
        source.needs(15, "row filters");
        source.sql("create table t(id int primary key, a text)");
        source.publish("for table t where (a = 'in')");

        // when
        source.sql("insert into t values (1, 'in')");
        refused("update t set a = 'out'", "42P10");
        refused("delete from t", "42P10");
        source.sql("insert into t values (2, 'out'), (3, 'in')");

        // then
        assertThat(source.lines(2))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"a\":\"in\"}",
                        "insert x.t key={\"id\":3} {\"id\":3,\"a\":\"in\"}");
    }

    @Test
    void shouldLeaveOutGeneratedColumns() throws SQLException {
        // given
        source.sql("create table t(g int generated always as (id * 2) stored, id int primary key, a text)");
        source.stream("x.t");

        // when
        source.sql("insert into t(id, a) values (1, 'x')", "update t set a = 'y'", "delete from t");

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"a\":\"x\"}",
                        "update x.t key={\"id\":1} {\"id\":1,\"a\":\"y\"}",
                        "delete x.t key={\"id\":1} {\"id\":1}");
    }

    @Test
    void shouldShowGeneratedColumnsThatArePublished() throws SQLException {
        // given
        source.needs(18, "publish_generated_columns");
        source.sql(
                "create table t(id int primary key, g int generated always as (id * 2) stored,"
                        + " v int generated always as (id * 3) virtual)",
                "create table l(id int primary key, g int generated always as (id * 2) stored, a int)");
        source.publish("for table t, l (id, g) with (publish_generated_columns = stored)");

        // when
        source.sql("insert into t(id) values (1)", "update t set id = 2", "insert into l values (3, default, 4)");

        // then: virtual columns are never sent
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"g\":2}",
                        "update x.t key={\"id\":2} {\"id\":2,\"g\":4} was={\"id\":1}",
                        "insert x.l key={\"id\":3} {\"id\":3,\"g\":6}");
    }

    @Test
    void shouldGoOnWhereAGeneratedColumnForbidsTheApplicationItsUpdates() throws SQLException {
        // given
        source.needs(18, "the check of generated columns in a replica identity");
        source.sql(
                "create table t(id int primary key, g int generated always as (id * 2) stored)",
                "alter table t replica identity full");
        source.stream("x.t");

        // when
        source.sql("insert into t(id) values (1)");
        refused("update t set id = 2", "42P10");
        source.sql("insert into t(id) values (3)");

        // then
        assertThat(source.lines(2))
                .containsExactly("insert x.t key={\"id\":1} {\"id\":1}", "insert x.t key={\"id\":3} {\"id\":3}");
    }

    @Test
    void shouldShowNoEventForWhatIsNoRowOfATable() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key)",
                "insert into t values (1)",
                "create unlogged table u(id int primary key)",
                "create sequence s",
                "create materialized view m as select * from t");
        source.publish("for all tables");

        // when
        source.sql(
                "begin",
                "select * from t for update",
                "commit",
                "select nextval('s')",
                "insert into u values (2)",
                "create temporary table mine(id int primary key)",
                "insert into mine values (3)",
                "refresh materialized view m",
                "vacuum full t",
                "select lo_create(0)",
                "update t set id = 9 where id = 8",
                "delete from t where id = 8",
                "create table made as select 1 as a");

        // then
        assertThat(source.lines(1)).containsExactly("insert x.made {\"a\":1}");
    }

    @Test
    void shouldShowATableThatComesAndGoesWithinATransaction() throws SQLException {
        // given
        source.publish("for all tables");

        // when
        source.sql(
                "begin",
                "create table n(id int primary key)",
                "insert into n values (1)",
                "truncate n",
                "drop table n",
                "commit");

        // then
        assertThat(source.lines(2)).containsExactly("insert x.n key={\"id\":1} {\"id\":1}", "truncate x.n");
    }

    /** Servers before 14.18, 15.13, 16.9 and 17.5 lose all later changes of the table here. */
    @Test
    void shouldTakeATableThatIsAddedWhileATransactionWritesIt() throws SQLException {
        // given
        source.sql("create table t(id int primary key)", "create table late(id int primary key)");
        source.stream("x.t");

        // when
        try (Connection open = source.connect();
                Statement transaction = open.createStatement()) {
            open.setAutoCommit(false);
            transaction.execute("insert into late values (1)");
            source.sql("alter publication penstock add table late", "insert into t values (2)");
            transaction.execute("insert into late values (3)");
            open.commit();
        }
        source.sql("insert into late values (4)");

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.t key={\"id\":2} {\"id\":2}",
                        "insert x.late key={\"id\":3} {\"id\":3}",
                        "insert x.late key={\"id\":4} {\"id\":4}");
    }

    private List<String> inserted() {
        return source.log.events().stream()
                .filter(event -> event.action() == Action.INSERT)
                .map(event -> new String(event.key(), StandardCharsets.UTF_8).replaceAll("\\D", ""))
                .toList();
    }

    /** Up to version 17 the slot fails for ever at the first change without a publication; from 18 on it is silent. */
    @Test
    void shouldRecordAGapWhereThePublicationWasCreatedAgain() throws Exception {
        // given
        source.sql("create table t(id int primary key)");
        Replicator replicator = source.stream("x.t");

        // when
        source.sql(
                "insert into t values (1)",
                "drop publication penstock",
                "insert into t values (2)",
                "create publication penstock for table t",
                "insert into t values (3)");

        // then
        SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
        assertThat(replicator.status().code()).isIn("publication_missing", "publication_recreated");
        assertThat(EventText.lines(source.log.events())).last().asString().startsWith("gap ");

        // and: after an operator accepts the gap it continues; from 18 on with the changes committed in the meantime
        source.sql("insert into t values (4)");
        replicator.acceptGap().get(30, TimeUnit.SECONDS);
        source.sql("insert into t values (5)");
        await().until(() -> inserted().contains("5"));
        if (Integer.parseInt(source.ask("show server_version_num")) >= 180_000) {
            assertThat(inserted()).containsExactly("1", "3", "4", "5");
        }
    }

    @Test
    void shouldRecordEachGapOfASourceThatHasNoChangesYet() throws Exception {
        // given
        String omitted = "alter publication penstock rename to other; insert into t default values;"
                + " alter publication other rename to penstock";
        source.sql("create table t(id serial primary key)");
        Replicator replicator = source.stream("x.t");

        // when
        source.sql(omitted);

        // then
        SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);

        // when it happens again after the gap was accepted
        replicator.acceptGap().get(30, TimeUnit.SECONDS);
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
        source.sql(omitted);

        // then
        assertThat(source.events(2)).extracting(event -> event.action()).containsExactly(Action.GAP, Action.GAP);
    }

    @Test
    void shouldRecordAGapWhereThePublicationOfAnIdleDatabaseWasCreatedAgain() throws Exception {
        source.sql("create table t(id int primary key)");
        source.stream("x.t");

        source.sql("drop publication penstock; insert into t values (1); create publication penstock for table t");

        assertThat(source.events(1)).extracting(event -> event.action()).containsExactly(Action.GAP);
    }

    /** The publication is the same one as before. From 18 on only a warning says that changes are left out. */
    @Test
    void shouldRecordAGapWhereThePublicationHadAnotherNameForAWhile() throws Exception {
        // given: a role that wants no warnings
        source.sql(
                "create table t(id int primary key)",
                "alter role " + SourceHarness.ROLE + " in database " + source.database
                        + " set client_min_messages = 'error'");
        Replicator replicator = source.stream("x.t");
        source.sql("insert into t values (1)");
        source.events(1);

        // when
        source.sql(
                "alter publication penstock rename to other",
                "insert into t values (2)",
                "alter publication other rename to penstock",
                "insert into t values (3)");

        // then
        SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);
        assertThat(replicator.status().code()).isEqualTo("publication_missing");
        assertThat(source.lines(2).get(1)).startsWith("gap ");

        // and
        replicator.acceptGap().get(30, TimeUnit.SECONDS);
        source.sql("insert into t values (4)");
        await().until(() -> inserted().contains("4"));
        assertThat(inserted()).doesNotContain("2");
    }

    /** Postgres waits for the lock when it lists the published tables. */
    @Test
    void shouldGoOnWhileAnotherTableIsLocked() throws SQLException {
        // given: a new leader, which queries them at once
        source.sql("create table t(id int primary key)", "create table busy(id int primary key)");
        source.stream("x.t", "x.busy").close();
        try (Connection open = source.connect();
                Statement transaction = open.createStatement()) {
            open.setAutoCommit(false);
            transaction.execute("lock table busy in access exclusive mode");
            source.start(source.config(), source.log, 2);

            // when
            source.sql("insert into t values (1)");

            // then
            assertThat(source.lines(1)).containsExactly("insert x.t key={\"id\":1} {\"id\":1}");
        }
    }

    @Test
    void shouldTakeNamesOfPublicationAndSlotThatNeedQuotes() throws SQLException {
        // given
        String publication = "We\"ird 'pub, é;--";
        source.sql("create table t(id int primary key)", "create publication \"We\"\"ird 'pub, é;--\" for table t");
        SourceConfig config = source.config().withNames("1_select", publication, List.of());
        Replicator replicator = source.start(config, source.log, 1);

        // when
        source.sql("insert into t values (1)");

        // then
        assertThat(source.lines(1)).containsExactly("insert x.t key={\"id\":1} {\"id\":1}");
        replicator.close();
        source.dropSlot("1_select");
    }
}

package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.SourcePosition;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Unusual transactions: prepared, replicated, spilled, nested, with truncates. */
class TransactionCasesIT extends PostgresTestBase {

    @Test
    void shouldPlacePreparedTransactionsWhereTheyCommit() throws SQLException {
        // given
        source.sql("create table t(id int primary key)");
        source.stream("x.t");

        // when
        source.sql(
                "begin",
                "insert into t values (1)",
                "savepoint s",
                "insert into t values (2)",
                "prepare transaction 'kept'",
                "insert into t values (3)",
                "begin",
                "insert into t values (4)",
                "prepare transaction 'undone'",
                "insert into t values (5)",
                "commit prepared 'kept'",
                "rollback prepared 'undone'",
                "insert into t values (6)");

        // then
        List<ChangeEvent> events = source.events(5);
        assertThat(EventText.lines(events))
                .containsExactly(
                        "insert x.t key={\"id\":3} {\"id\":3}",
                        "insert x.t key={\"id\":5} {\"id\":5}",
                        "insert x.t key={\"id\":1} {\"id\":1}",
                        "insert x.t key={\"id\":2} {\"id\":2}",
                        "insert x.t key={\"id\":6} {\"id\":6}");
        assertThat(events).extracting(event -> event.position().ordinal()).containsExactly(0L, 0L, 0L, 1L, 0L);
        assertThat(events).extracting(ChangeEvent::position).isSortedAccordingTo(SourcePosition::compareTo);
        assertThat(events.get(3).xid())
                .isEqualTo(events.get(2).xid())
                .isLessThan(events.get(0).xid());
    }

    @Test
    void shouldTakeTransactionsOfAnyOrigin() throws SQLException {
        // given
        source.sql("create table t(id int primary key)");
        source.stream("x.t");
        String origin = "of " + source.database;

        // when: as a subscriber applies the changes of another server
        source.sql(
                "select pg_replication_origin_create('" + origin + "')",
                "select pg_replication_origin_session_setup('" + origin + "')",
                "begin",
                "insert into t values (1)",
                "select pg_replication_origin_xact_setup('0/1234', '2001-02-03 04:05:06.789012+00')",
                "insert into t values (2)",
                "commit",
                "select pg_replication_origin_session_reset()",
                "insert into t values (3)",
                "select pg_replication_origin_drop('" + origin + "')");

        // then: times decrease between transactions, positions never do
        List<ChangeEvent> events = source.events(3);
        assertThat(EventText.lines(events))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1}",
                        "insert x.t key={\"id\":2} {\"id\":2}",
                        "insert x.t key={\"id\":3} {\"id\":3}");
        assertThat(events).extracting(event -> event.position().ordinal()).containsExactly(0L, 1L, 0L);
        assertThat(events.get(0).commitMicros()).isEqualTo(981_173_106_789_012L);
        assertThat(events.get(2).position().isAfter(events.get(1).position())).isTrue();
    }

    @Test
    void shouldTakeATransactionThatTheServerSpilled() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key, a text)",
                "alter role " + SourceHarness.ROLE + " in database " + source.database
                        + " set logical_decoding_work_mem = '64kB'");
        if (Integer.parseInt(source.ask("show server_version_num")) >= 170_000) {
            // Limit for the application's transactions, below the time that it takes to decode this one.
            source.sql("alter role " + SourceHarness.ROLE + " in database " + source.database
                    + " set transaction_timeout = '50ms'");
        }
        source.stream("x.t");

        // when
        source.sql(
                "begin",
                "insert into t select g, 'row ' || g from generate_series(1, 20000) g",
                "savepoint s",
                "insert into t select g, 'gone' from generate_series(20001, 40000) g",
                "rollback to s",
                "insert into t values (20001, 'row 20001')",
                "commit");

        // then
        List<ChangeEvent> events = source.events(20_001);
        for (int i = 0; i < events.size(); i++) {
            assertThat(events.get(i).position().ordinal()).isEqualTo(i);
            assertThat(EventText.line(events.get(i)))
                    .isEqualTo("insert x.t key={\"id\":" + (i + 1) + "} {\"id\":" + (i + 1) + ",\"a\":\"row " + (i + 1)
                            + "\"}");
        }
        await().until(() -> !"0"
                .equals(source.ask(
                        "select spill_txns from pg_stat_replication_slots where slot_name = '" + source.slot + "'")));
    }

    /** Two tables have the name, one after the other; rows of the first have its shape at the time of their change. */
    @Test
    void shouldDistinguishATableFromTheNextOneOfItsName() throws SQLException {
        // given
        source.sql("create table t(id int primary key, a text)");
        source.stream("x.t");

        // when
        source.sql(
                "begin",
                "insert into t values (1, 'x')",
                "drop table t",
                "create type kind as (n numeric, moods text[])",
                "create table t(a kind, id uuid primary key)",
                "alter publication penstock add table t",
                "insert into t values ('(1.50,\"{p,q}\")', 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11')",
                "alter table t drop constraint t_pkey",
                "alter table t add n int primary key default 7",
                "commit",
                "delete from t");

        // then
        String first = "{\"n\":\"1.50\",\"moods\":[\"p\",\"q\"]}";
        String id = "\"id\":\"a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11\"";
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1,\"a\":\"x\"}",
                        "insert x.t key={" + id + "} {\"a\":" + first + "," + id + "}",
                        "delete x.t key={\"n\":7} {\"n\":7}");
    }

    @Test
    void shouldNumberTruncatesLikeOtherEvents() throws SQLException {
        // given
        source.sql(
                "create table t(id int primary key)",
                "create table u(id int primary key references t)",
                "create table unheard(id int primary key)");
        source.stream("x.t", "x.u");

        // when
        source.sql(
                "begin",
                "insert into t values (1)",
                "truncate unheard, t, u restart identity cascade",
                "insert into t values (2)",
                "savepoint s",
                "truncate u",
                "rollback to s",
                "commit");

        // then
        List<ChangeEvent> events = source.events(4);
        assertThat(EventText.lines(events))
                .containsExactly(
                        "insert x.t key={\"id\":1} {\"id\":1}",
                        "truncate x.t",
                        "truncate x.u",
                        "insert x.t key={\"id\":2} {\"id\":2}");
        assertThat(events).extracting(event -> event.position().ordinal()).containsExactly(0L, 1L, 2L, 3L);
    }

    @Test
    void shouldShowRowsThatOneStatementWritesTogetherInTheirOrder() throws SQLException {
        // given: rows of a COPY or of one INSERT share their LSN
        source.sql("create table t(id int primary key)", "create table other(id int primary key)");
        source.stream("x.t", "x.other");

        // when
        source.sql("with w as (insert into t values (3), (1), (2) returning id) insert into other select id from w");

        // then
        List<ChangeEvent> events = source.events(6);
        assertThat(EventText.lines(events).subList(0, 6))
                .containsExactlyInAnyOrder(
                        "insert x.t key={\"id\":3} {\"id\":3}",
                        "insert x.t key={\"id\":1} {\"id\":1}",
                        "insert x.t key={\"id\":2} {\"id\":2}",
                        "insert x.other key={\"id\":3} {\"id\":3}",
                        "insert x.other key={\"id\":1} {\"id\":1}",
                        "insert x.other key={\"id\":2} {\"id\":2}");
        assertThat(events).extracting(event -> event.position().ordinal()).containsExactly(0L, 1L, 2L, 3L, 4L, 5L);
    }
}

package dev.penstock.spring;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SqlTextTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/* a /* nested */ comment */ INSERT into t values (1)",
                "-- it's a comment\nupdate t set a = 1 -- and another",
                "with gone as (delete from t returning *) select * from gone",
                "with one as (select 1) merge into t using one on true when matched then delete",
                "select E'it\\'s'; truncate t",
                "select pg_catalog.pg_logical_emit_message(true, 'outbox', ?)",
                "do $$ begin perform 1; end $$"
            })
    void shouldFindAWrite(String sql) {
        assertThat(SqlText.of(sql).writes()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "select \"",
                "select '; delete from t', $a$; delete from t$a$, \"; delete\" from t -- ; delete from t",
                "(select count(*) from t where a in (1) and (b or c)) union (select max(a) from u)",
                "with one as (select * from t for update) select * from one for no key update",
                "set local lock_timeout = 5; show all",
                "explain update t set a = 1"
            })
    void shouldFindNothingInARead(String sql) {
        assertThat(SqlText.of(sql).writes()).isFalse();
        assertThat(SqlText.of(sql).functions()).isEmpty();
    }

    @Test
    void shouldNameWhatIsCalled() {
        assertThat(SqlText.of("select Shop.Pay (1), \"Ship\"(2); {? = call bill}")
                        .functions())
                .containsExactlyInAnyOrder("pay", "Ship", "bill");
    }
}

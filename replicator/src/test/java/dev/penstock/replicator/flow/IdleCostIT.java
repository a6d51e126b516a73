package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.testkit.DelayRelay;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The repeated checks of a source fetch lists of tables only when these have changed. */
class IdleCostIT extends PostgresTestBase {

    private static Coverage check(SourceProbe probe) throws Exception {
        return probe.coverage(Set.of("x.other_1"), new TableFilter(List.of("x.*")).patterns());
    }

    @Test
    void shouldNotListTablesAgainWhileOnlyRowsChange() throws Exception {
        source.sql("create publication penstock", """
                do $$ begin for n in 1..100 loop
                  execute format('create table other_%1$s (id int); create table sent_%1$s (id int);'
                    'alter publication penstock add table sent_%1$s', n);
                end loop; end $$""");
        try (DelayRelay relay = source.relay();
                SourceProbe probe = new PgServer(Replicator.settings(source.configThrough(relay), 1)).probe()) {
            relay.setRoundTrip(Duration.ZERO);
            long bytes = 0;
            // The driver prepares a statement at its fifth use.
            for (int round = 0; round < 7; round++) {
                source.sql(
                        "insert into other_1 values (1)", "create temporary table t" + round + " (id int primary key)");
                long before = relay.bytes();
                assertThat(check(probe).uncovered()).hasSize(100);
                bytes = relay.bytes() - before;
            }

            assertThat(bytes).isLessThan(1_000);
        }
    }

    @Test
    void shouldNoticeEachChangeOfTheIdentityOfAnUnloggedTable() throws Exception {
        source.sql(
                "create publication penstock for all tables",
                "create unlogged table t (id int not null)",
                "create unique index i on t (id)");
        try (SourceProbe probe = new PgServer(Replicator.settings(source.config(), 1)).probe()) {
            for (String change : List.of(
                    "alter table t replica identity using index i",
                    "drop index i",
                    "alter table t replica identity default; alter table t add primary key (id)",
                    "alter table t drop constraint t_pkey")) {
                Coverage before = check(probe);

                source.sql(change);

                assertThat(check(probe)).as(change).isNotEqualTo(before);
            }
        }
    }

    @Test
    void shouldNoticeEachChangeOfWhatIsNotPublished() throws Exception {
        source.sql("create publication penstock", "create table t (id int not null)");
        PgServer server = new PgServer(Replicator.settings(source.config(), 1));
        try (SourceProbe probe = server.probe()) {
            assertThat(probe.coverage(Set.of(), List.of()).uncovered()).isEmpty();
            assertThat(probe.coverage(Set.of("x.t"), List.of()).uncovered()).containsExactly("x.t");
            for (String change : List.of(
                    "create view v as select 1",
                    "alter view v rename to w",
                    "alter view w set schema public",
                    "create unlogged table u ()",
                    "drop table u",
                    "alter schema public rename to y",
                    "alter publication penstock set (publish = 'insert')")) {
                Coverage before = check(probe);

                source.sql(change);

                assertThat(check(probe)).as(change).isNotEqualTo(before);
            }
        }
    }
}

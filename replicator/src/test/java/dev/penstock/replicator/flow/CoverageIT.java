package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the publication covers, while it and its tables change. */
@Order(1)
@Tag("slow")
class CoverageIT extends PostgresTestBase {

    @BeforeEach
    void prepare() throws SQLException {
        source.sql("create table t(id int primary key)");
    }

    @Test
    void shouldShowATableThatWasCreatedAgainBesideThePublication() throws SQLException {
        // given
        source.sql("create table u(id int primary key)");
        Replicator replicator = source.stream("x.t", "x.u");
        await().until(() -> replicator.status().coverage().tables().equals(List.of("x.t", "x.u")));

        // when
        source.sql("drop table u", "create table u(id int primary key)", "insert into u values (1)");

        // then: the status shows it, and it is no gap
        await().until(() -> replicator.status().coverage().uncovered().equals(List.of("x.u")));
        assertThat(replicator.status().state()).isEqualTo(SourceStatus.State.STREAMING);

        // and: so does the next leader's
        replicator.close();
        Replicator next = source.start(source.config(), source.log, 2);
        await().until(() -> next.status().coverage().uncovered().equals(List.of("x.u")));
        source.sql("alter publication penstock add table u", "insert into u values (2)");
        assertThat(source.lines(1)).containsExactly("insert x.u key={\"id\":2} {\"id\":2}");
        await().until(() -> next.status().coverage().uncovered().isEmpty());
    }

    /** FOR TABLE includes only existing children, and groups may need columns that are gone. */
    @Test
    void shouldKnowColumnsAndChildrenThatCameLater() throws SQLException {
        // given
        source.sql("create table p(id int primary key, a int)", "create table c1(primary key (id)) inherits (p)");
        Replicator replicator = source.stream("x.t", "x.p");
        await().until(() -> replicator.status().coverage().tables().equals(List.of("x.c1", "x.p", "x.t")));
        assertThat(replicator.status().coverage().children()).isEmpty();

        // when
        source.sql("create table c2(primary key (id)) inherits (p)", "alter table p rename a to b");

        // then
        await().until(() -> replicator.status().coverage().uncovered().equals(List.of("x.c2")));
        assertThat(replicator.status().coverage().children()).isEqualTo(Map.of("x.c2", "x.p"));
        if (Integer.parseInt(source.ask("show server_version_num")) >= 150_000) {
            assertThat(replicator.status().coverage().columns().get("x.p")).containsExactly("id", "b");
            assertThat(replicator.status().coverage().oldValues().get("x.p")).containsExactly("id");

            // and: a replica identity of all columns
            source.sql("alter table p replica identity full");
            await().until(() -> !replicator.status().coverage().oldValues().containsKey("x.p"));
        }
    }

    @Test
    void shouldNotMissPartitionsThatAreSentUnderOtherNames() throws SQLException {
        // given
        source.sql(
                "create table r(id int primary key) partition by range (id)",
                "create table r1 partition of r for values from (0) to (10)",
                "create table r2(id int primary key)");
        Replicator replicator = source.stream("x.r", "x.r2");
        await().until(() -> source.log.publishedTables().equals(List.of("x.r1", "x.r2")));

        // when
        source.sql(
                "alter table r attach partition r2 for values from (10) to (20)",
                "alter publication penstock set (publish_via_partition_root = true)");

        // then
        await().until(() -> replicator.status().coverage().tables().equals(List.of("x.r")));
        assertThat(replicator.status().coverage().uncovered()).isEmpty();

        // and: the other way
        source.sql("alter publication penstock set (publish_via_partition_root = false)");
        await().until(() -> replicator.status().coverage().tables().equals(List.of("x.r1", "x.r2")));
        assertThat(replicator.status().coverage().uncovered()).isEmpty();

        // and: a partition that is detached is missing
        source.sql("alter publication penstock drop table r2", "alter table r detach partition r2");
        await().until(() -> replicator.status().coverage().uncovered().equals(List.of("x.r2")));
    }

    /** As after a load into a new table: no event says that rows came and went. */
    @Test
    void shouldSayThatAnotherTableTookAName() throws SQLException {
        // given
        Replicator replicator = source.publish("for all tables");
        await().until(() -> replicator.status().coverage().oids().containsKey("x.t"));
        assertThat(replicator.status().detail().whole()).isEmpty();

        // when
        source.sql("create table new(id int primary key)", "begin; drop table t; alter table new rename to t; commit");

        // then
        await().until(() -> replicator.status().detail().whole().startsWith("another table has taken the name x.t"));
        assertThat(replicator.status().code()).isEqualTo("ok");

        // and: until its rows are sent
        source.sql("grant usage on schema x to " + SourceHarness.ROLE, "grant select on t to " + SourceHarness.ROLE);
        source.log.backfill("x", "t", "", 0);
        await().until(() -> replicator.status().detail().whole().isEmpty());
    }

    @Test
    void shouldNotMissATableThatWasForgotten() throws SQLException {
        // given
        source.sql("create schema \"my.schema\"", "create table \"my.schema\".u(id int primary key)");
        Replicator replicator = source.stream("x.t", "\"my.schema\".u");
        await().until(() -> source.log.publishedTables().equals(List.of("\"my.schema\".u", "x.t")));
        source.sql("alter publication penstock drop table \"my.schema\".u");
        await().until(() -> replicator.status().coverage().uncovered().equals(List.of("\"my.schema\".u")));

        // when
        source.log.recordTables(List.of("x.t")).join();

        // then
        await().until(() -> replicator.status().coverage().uncovered().isEmpty());
        assertThat(source.log.publishedTables()).containsExactly("x.t");
    }
}

package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.OldRow;
import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Partitioned tables, published as one table or by their leaves. */
class PartitionCasesIT extends PostgresTestBase {

    private static final String[] TABLES = {
        "create table r(id int primary key, v text) partition by range (id)",
        "create table r1 partition of r for values from (0) to (10)",
        "create table r2(v text, id int not null)",
        "alter table r attach partition r2 for values from (10) to (20)",
        "create table last(id int primary key)"
    };

    /** The second leaf has its columns in another order. */
    @Test
    void shouldShowRowsOfTheRootWhereItIsPublishedAsOne() throws SQLException {
        // given
        source.sql(TABLES);
        source.publish("for table r, last with (publish_via_partition_root = true)");

        // when
        source.sql(
                "insert into r values (1, 'a'), (11, 'b')",
                "insert into r2(v, id) values ('c', 12)",
                "update r set v = 'd' where id = 11",
                "update r set id = 13 where id = 1",
                "delete from r1",
                "delete from r where id = 12",
                "truncate r1",
                "truncate r",
                "insert into last values (1)");

        // then: a row that moves to another leaf is deleted and inserted, and only the root's truncate is an event
        assertThat(source.lines(9))
                .containsExactly(
                        "insert x.r key={\"id\":1} {\"id\":1,\"v\":\"a\"}",
                        "insert x.r key={\"id\":11} {\"id\":11,\"v\":\"b\"}",
                        "insert x.r key={\"id\":12} {\"id\":12,\"v\":\"c\"}",
                        "update x.r key={\"id\":11} {\"id\":11,\"v\":\"d\"}",
                        "delete x.r key={\"id\":1} {\"id\":1}",
                        "insert x.r key={\"id\":13} {\"id\":13,\"v\":\"a\"}",
                        "delete x.r key={\"id\":12} {\"id\":12}",
                        "truncate x.r",
                        "insert x.last key={\"id\":1} {\"id\":1}");
    }

    /** The partition decides the contents of an old row, but Postgres marks it as complete by the root's identity. */
    @Test
    void shouldTakeNoValueForNullThatAPartitionDoesNotLog() throws SQLException {
        // given
        source.sql(
                "create table f(id int primary key, v text, big text) partition by range (id)",
                "create table f1 partition of f for values from (0) to (10)",
                "create table f2 partition of f for values from (10) to (20)",
                "alter table f replica identity full",
                "alter table f1 replica identity full",
                "alter table f alter column big set storage external",
                "alter table f1 alter column big set storage external",
                "alter table f2 alter column big set storage external");
        source.publish("for table f with (publish_via_partition_root = true)");

        // when
        source.sql(
                "insert into f values (1, null, 'x'), (11, 'a', repeat('y', 5000))",
                "update f set v = 'b' where id = 1",
                "update f set v = 'b' where id = 11",
                "update f set id = 12 where id = 11",
                "delete from f where id = 12",
                "alter table f2 replica identity full",
                "insert into f values (13, null, 'z')",
                "update f set v = 'c' where id = 13",
                "delete from f where id = 13");

        // then
        List<ChangeEvent> events = source.events(9);
        assertThat(EventText.lines(events).subList(3, 9))
                .containsExactly(
                        "update x.f key={\"id\":11} {\"id\":11,\"v\":\"b\"} unchanged=[\"big\"] unparsed=[],\"old_row\":\"key\"",
                        "update x.f key={\"id\":12} {\"id\":12,\"v\":\"b\"} was={\"id\":11} unchanged=[\"big\"] unparsed=[],\"old_row\":\"key\"",
                        "delete x.f key={\"id\":12} {\"id\":12}",
                        "insert x.f key={\"id\":13} {\"id\":13,\"v\":null,\"big\":\"z\"}",
                        "update x.f key={\"id\":13} {\"id\":13,\"v\":\"c\",\"big\":\"z\"} was={\"v\":null} unparsed=[],\"old_row\":\"full\"",
                        "delete x.f key={\"id\":13} {\"id\":13,\"v\":\"c\",\"big\":\"z\"}");
    }

    @ParameterizedTest
    @CsvSource({"full, 12, FULL, KEY", "default, 12, FULL, -", "full, 11, -, -", "default, 11, -, -"})
    void shouldTellForEachUpdateWhetherItsOldRowIsWhole(String identity, int level, String ofFull, String ofKeyed)
            throws SQLException {
        // given
        source.log.featureLevel = level;
        source.sql(
                "create table f(id int primary key, n int, v text) partition by range (id)",
                "create table f1 partition of f for values from (0) to (10)",
                "create table f2(v text, n int, id int not null)",
                "alter table f attach partition f2 for values from (10) to (20)",
                "alter table f replica identity " + identity,
                "alter table f1 replica identity full",
                "insert into f values (1, 0, null), (11, 0, null)");
        source.publish("for table f with (publish_via_partition_root = true)");

        // when
        source.sql(
                "update f set v = 'a' where id = 11",
                "update f set v = 'a' where id = 1",
                "update f set id = 12 where id = 11");

        // then
        List<ChangeEvent> events = source.events(3);
        assertThat(events)
                .map(event -> new String(event.changes(), StandardCharsets.UTF_8))
                .containsExactly("", "{\"v\":null}", "{\"id\":11}");
        assertThat(events)
                .map(event -> OldRow.stored(JsonSlice.of(event.unparsed()))
                        .map(OldRow::name)
                        .orElse("-"))
                .containsExactly(ofKeyed, ofFull, ofKeyed);
    }

    @Test
    void shouldShowRowsOfTheLeavesOtherwise() throws SQLException {
        // given
        source.sql(TABLES);
        source.publish("for table r");

        // when
        source.sql(
                "insert into r values (1, 'a'), (11, 'b')",
                "update r set id = 13 where id = 1",
                "truncate r",
                "truncate r1");

        // then
        assertThat(source.lines(7))
                .containsExactly(
                        "insert x.r1 key={\"id\":1} {\"id\":1,\"v\":\"a\"}",
                        "insert x.r2 key={\"id\":11} {\"v\":\"b\",\"id\":11}",
                        "delete x.r1 key={\"id\":1} {\"id\":1}",
                        "insert x.r2 key={\"id\":13} {\"v\":\"a\",\"id\":13}",
                        "truncate x.r1",
                        "truncate x.r2",
                        "truncate x.r1");
    }

    /** The stream does not announce it: for Postgres only the root has changed, and not the partition with the row. */
    @Test
    void shouldFollowANewNameOfTheRoot() throws SQLException {
        // given
        source.sql(TABLES);
        source.publish("for table r with (publish_via_partition_root = true)");
        source.sql("insert into r values (1, 'a')");
        source.events(1);

        // when
        source.sql("alter table r rename to q", "insert into q values (2, 'b')", "update q set v = 'c' where id = 2");

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.r key={\"id\":1} {\"id\":1,\"v\":\"a\"}",
                        "insert x.q key={\"id\":2} {\"id\":2,\"v\":\"b\"}",
                        "update x.q key={\"id\":2} {\"id\":2,\"v\":\"c\"}");
    }

    /** The catalog has the latest name, also while rows from before are read. */
    @Test
    void shouldFollowANewNameOfTheRootWhereTheSourceIsBehind() throws SQLException {
        // given
        source.sql(TABLES);
        source.publish("for table r with (publish_via_partition_root = true)").close();

        // when
        source.sql(
                "insert into r values (1, 'a')",
                "alter table r rename to q",
                "insert into q values (2, 'b')",
                "alter schema x rename to y",
                "insert into y.q values (3, 'c')");
        source.start(source.config(), source.log, 2);

        // then: of several new names only the last is known
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.r key={\"id\":1} {\"id\":1,\"v\":\"a\"}",
                        "insert x.r key={\"id\":2} {\"id\":2,\"v\":\"b\"}",
                        "insert y.q key={\"id\":3} {\"id\":3,\"v\":\"c\"}");
    }

    @Test
    void shouldNameThePartitionedTablesOnlyOfAServerThatOverlooksAttachedPartitions() throws SQLException {
        source.sql(TABLES);
        source.sql("create publication penstock for table r, last");
        boolean overlooks = source.ask("show server_version_num").startsWith("14");

        SourcePreflight.Result checked = SourcePreflight.examine(source.config());

        assertThat(checked.problems()).isEmpty();
        assertThat(checked.losingPartitions()).isEqualTo(overlooks ? List.of("x.r") : List.of());
    }

    /** Version 14 decides once per connection whether a leaf is shown as its root. */
    @Test
    void shouldEndWithALeafThatIsDetachedAndTakeOneThatIsAttached() throws SQLException {
        // given
        source.needs(15, "leaves that leave the publication at once");
        source.sql(TABLES);
        source.publish("for table r, last with (publish_via_partition_root = true)");

        // when
        source.sql(
                "insert into r values (11, 'in')",
                "alter table r detach partition r2",
                "insert into r2 values ('out', 12)",
                "alter table r attach partition r2 for values from (10) to (20)",
                "insert into r2 values ('in again', 13)",
                "insert into last values (1)");

        // then
        assertThat(source.lines(3))
                .containsExactly(
                        "insert x.r key={\"id\":11} {\"id\":11,\"v\":\"in\"}",
                        "insert x.r key={\"id\":13} {\"id\":13,\"v\":\"in again\"}",
                        "insert x.last key={\"id\":1} {\"id\":1}");
    }
}

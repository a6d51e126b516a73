package dev.penstock.broker.cli.sources;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.client.GroupSpec;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A source stores what its definition names, whatever Postgres sends. Each test has a database and a source of its own. */
@Tag("slow")
@OnSharedCluster
class StoredPartsIT extends WithOwnSource {

    StoredPartsIT(TestCluster cluster) {
        super(cluster);
    }

    @Test
    void shouldDropAColumnBesideTheFullIdentityAlsoFromChangesThatWereNotReadYet() throws Exception {
        database(
                "beside", USERS + "alter table users replica identity full; create publication beside for table users");
        add();
        sources().pause(name);
        sql("insert into users values (1, 'ann', 's3cret', 'n')", "alter table users rename hash to digest");

        exclude("public.users", "digest");
        sql("update users set name = 'anne', digest = 'an0ther'", "delete from users");
        sources().resume(name);

        assertThat(stored())
                .containsExactly(
                        "users insert {id:1,name:ann,note:n}",
                        "users update {id:1,name:anne,note:n} {name:ann}",
                        "users delete {id:1,name:anne,note:n}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            renamed | alter table users rename hash to digest                                                    |
            swapped | alter table users rename hash to x; alter table users rename note to hash; alter table users rename x to note |
            moved   | alter table users rename to people; alter table people rename hash to digest               |
            gone    | alter table users rename hash to digest                                                    | alter table users drop digest
            ended   | alter table users rename hash to digest                                                    | drop table users
            turned  | alter table users rename hash to x; alter table users rename note to hash; alter table users rename x to note | drop table users
            """)
    void shouldKeepAColumnOutThroughMigrationsThatTheSourceIsBehind(String database, String before, String after)
            throws Exception {
        database(database, USERS + "create publication " + database + " for table users");
        add("public.users");
        exclude("public.users", "hash");
        sql("insert into users values (1, 'ann', 's3cret', 'n')");
        stored();
        sources().pause(name);

        sql(
                before,
                "insert into " + (before.contains("people") ? "people" : "users") + " values (2, 'bob', 's3cret', 'n')",
                after == null ? "select" : after);
        sources().resume(name);

        assertThat(stored())
                .hasSize(2)
                .noneMatch(event -> event.contains("s3cret"))
                .last()
                .asString()
                .contains("id:2,name:bob");
    }

    @Test
    void shouldDropAColumnFromPartitionsBackfillsAndLargeValuesUntilItIsIncluded() throws Exception {
        database("parts", """
                create table visits(id int primary key, address text, body text, n int) partition by list (id);
                create table first partition of visits for values in (1); create publication parts for table visits""");
        add("public.visits");
        exclude("public.visits", "address");
        String large = "(select string_agg(md5(i::text), '') from generate_series(1, 200) i)";

        sql(
                "alter table visits rename address to ip",
                "create table second (n int, body text, ip text, id int not null); alter table visits attach partition second for values in (2)",
                "insert into visits select id, 's3cret' || %1$s, 'text' || %1$s, 0 from generate_series(1, 2) id"
                        .formatted(large),
                "update visits set n = 1");
        sources().backfillShared(name, "public.second", null, null);

        assertThat(await().atMost(TIMEOUT).until(this::stored, events -> events.size() == 5))
                .allMatch(event -> event.contains("body:text") && !event.contains("ip:"));
        assertThat(cluster.client().json("/v1/streams/parts/events")).doesNotContain("\"ip\"");
        assertThatThrownBy(() -> sources().databases().includeColumns(name, "public.first", List.of("ip"), null, false))
                .hasMessageContaining("is excluded from public.visits");

        sources().databases().includeColumns(name, "public.visits", List.of("ip"), null, false);
        sql("update visits set ip = 'shown', body = '' where id = 1");
        assertThat(stored()).last().isEqualTo("first update {id:1,ip:shown,body:,n:1}");
    }

    @Test
    void shouldStoreOnlyTheNamedTablesOfAnAdoptedSlot() throws Exception {
        database("adopted", USERS + """
                create table salaries(id int primary key); create table days(id int primary key) partition by list (id);
                create table may partition of days for values in (5); create table june partition of days for values in (6);
                create publication adopted for table users, salaries, days""");
        sql(
                "select pg_create_logical_replication_slot('adopted', 'pgoutput')",
                "insert into salaries values (1); insert into users values (1); insert into days values (5), (6); truncate salaries, users");

        add("public.users", "public.may");

        assertThat(stored())
                .containsExactly(
                        "users insert {id:1,name:null,hash:null,note:null}",
                        "may insert {id:5}",
                        "users truncate null");
        assertThat(cluster.client().json("/v1/streams/adopted/tables")).doesNotContain("salaries", "june");
        assertThat(cluster.client().json("/v1/alerts")).doesNotContain("salaries", "june");
        assertThatThrownBy(() -> cluster.client()
                        .createGroup(GroupSpec.named("payroll").on(name).ofTables(List.of("public.salaries"))))
                .hasMessageContaining("penstock sources add-table")
                .hasMessageNotContaining("ALTER PUBLICATION");

        sources().databases().addTables(name, List.of("public.salaries"), null);
        sql("insert into salaries values (2)");
        assertThat(stored()).last().isEqualTo("salaries insert {id:2}");
    }

    @Test
    void shouldStoreARenamedTableAndAPartitionThatCameAndWentUnseen() throws Exception {
        database("unseen", USERS + """
                create table days(id int primary key) partition by list (id); create table may partition of days for values in (5);
                create publication unseen for table users, days""");
        add("public.users", "public.days");
        sql("insert into users values (1); insert into days values (5)");
        stored();
        sources().pause(name);

        sql(
                "alter table users rename to people",
                "insert into people values (2)",
                "create table june partition of days for values in (6)",
                "insert into days values (6)",
                "drop table june",
                "create table july partition of days for values in (7)",
                "insert into days values (7)",
                "alter table days detach partition july");
        sources().resume(name);

        assertThat(stored())
                .hasSize(5)
                .endsWith(
                        "people insert {id:2,name:null,hash:null,note:null}",
                        "june insert {id:6}",
                        "july insert {id:7}");
    }

    @Test
    void shouldStopStoringATableThatLeavesTheFileAndNoOther() throws Exception {
        database(
                "filed",
                USERS
                        + "create table a(id int primary key); create table b(id int primary key); create publication filed for table users, a, b");
        cluster.client()
                .resources()
                .apply(
                        file(
                                "tables: [public.marks, public.users, public.a], excluded_columns: {public.users: [hash]}"),
                        false,
                        false);
        sources().databases().addTables(name, List.of("public.b"), null);
        ObjectNode fewer = file("tables: [public.marks, public.users]");

        assertThat(cluster.client().resources().plan(fewer, false).toString())
                .contains("stops storing the changes of public.a,");
        cluster.client().resources().apply(fewer, false, false);
        sql("insert into a values (1); insert into b values (1); insert into users values (1, 'ann', 's3cret')");

        assertThat(stored()).containsExactly("b insert {id:1}", "users insert {id:1,name:ann,note:null}");
        assertThat(cluster.client().resources().export().toString())
                .contains("[\"public.b\",\"public.marks\",\"public.users\"]", "{\"public.users\":[\"hash\"]}");
        assertThat(cluster.client().json("/v1/alerts")).doesNotContain("tables_unpublished");
    }

    @Test
    void shouldRefuseAPartitionWhoseChangesHaveTheNameOfItsRoot() throws Exception {
        database("rooted", """
                create table days(id int primary key, n int) partition by list (id); create table may partition of days for values in (5);
                create publication rooted for table days with (publish_via_partition_root = true)""");

        assertThatThrownBy(() -> add("public.may")).hasMessageContaining("public.may under the name of its root");

        add("public.days");
        assertThatThrownBy(() -> exclude("public.may", "n"))
                .hasMessageContaining("exclude the column from public.days");
    }

    @Test
    void shouldStopWhereAnExcludedColumnHasBecomeTheKey() throws Exception {
        database("keyed", USERS + "create publication keyed for table users");
        add();
        exclude("public.users", "hash");

        sql(
                "alter table users drop constraint users_pkey, add primary key (id, hash)",
                "insert into users values (1, 'ann', 'h')");

        await().atMost(TIMEOUT)
                .until(() -> String.valueOf(sources().show(name).detail()).contains("include-column"));
        sources().databases().includeColumns(name, "public.users", List.of("hash"), null, false);
        assertThat(stored()).containsExactly("users insert {id:1,name:ann,hash:h,note:null}");
    }

    @ParameterizedTest
    @CsvSource({"bypart, false, public.events", "byroot, true, public.events", "both, false, public.*"})
    void shouldFollowAPartitionedCopyThatTakesTheNameOfATable(String database, boolean viaRoot, String named)
            throws Exception {
        database(database + "_copy", """
                create table events(id int primary key, hash text) partition by list (id); create table old partition of events default;
                create table events_new(id int primary key, hash text) partition by list (id); create table fresh partition of events_new default;
                create publication %s_copy for table events, events_new with (publish_via_partition_root = %s)""".formatted(database, viaRoot));
        add(named);
        exclude("public.events", "hash");
        sql("insert into events_new values (1, 'copied')");
        stored();

        sql(
                "alter table events rename to events_old; alter table events_new rename to events; insert into events values (2, 's3cret')");

        assertThat(stored()).last().isEqualTo((viaRoot ? "events" : "fresh") + " insert {id:2}");
    }

    @Test
    void shouldStoreAnUnseenPartitionWithANewColumnAndNoOtherTableThatIsGone() throws Exception {
        database("grown", """
                create table days(id int primary key) partition by list (id); create table may partition of days for values in (5);
                create table salaries(id int primary key, amount int); create publication grown for table days, salaries""");
        add("public.days");
        sql("insert into days values (5)");
        stored();
        sources().pause(name);

        sql(
                "alter table days add note text; create table june partition of days for values in (6)",
                "insert into days values (6, 'n'); insert into salaries values (1, 100)",
                "drop table june, salaries");
        sources().resume(name);

        assertThat(stored()).containsExactly("may insert {id:5}", "june insert {id:6,note:n}");
    }

    @Test
    void shouldStopAtAnExcludedKeyUnderTheFullIdentityAndNotBefore() throws Exception {
        database(
                "fullkey",
                USERS + "alter table users replica identity full; create publication fullkey for table users");
        add();
        exclude("public.users", "hash");
        sql("insert into users values (1, 'ann', 's3cret')");
        stored();
        sources().pause(name);

        sql(
                "insert into users values (2, 'bob', 's3cret')",
                "alter table users drop constraint users_pkey, add primary key (id, hash)",
                "insert into users values (3, 'eve', 'h')");
        sources().resume(name);

        await().atMost(TIMEOUT)
                .until(() -> String.valueOf(sources().show(name).detail()).contains("include-column"));
        sources().databases().includeColumns(name, "public.users", List.of("hash"), null, false);
        assertThat(stored()).hasSize(3).last().isEqualTo("users insert {id:3,name:eve,hash:h,note:null}");
        assertThat(cluster.client().json("/v1/streams/fullkey/events"))
                .contains("\"key\":{\"id\":2}", "\"key\":{\"id\":3,\"hash\":\"h\"}");
    }

    @Test
    void shouldNotExcludeAColumnOfARootThatAConsumerReadsInItsPartitions() throws Exception {
        database("reader", """
                create table days(id int primary key, n int) partition by list (id); create table may partition of days for values in (5);
                create publication reader for table days""");
        add();
        sql("insert into days values (5, 1)");
        stored();
        cluster.client()
                .createGroup(GroupSpec.named("counter")
                        .on(name)
                        .ofTables(List.of("public.may"))
                        .ofActions(List.of("insert"))
                        .matching("record.n > 0"));

        assertThatThrownBy(() -> exclude("public.days", "n")).hasMessageContaining("counter reads public.days.n");
    }
}

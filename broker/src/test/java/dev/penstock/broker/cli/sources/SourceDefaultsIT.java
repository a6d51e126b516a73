package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.SourceInfo;
import dev.penstock.client.Sources;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the commands make of a database when nothing but its tables is named. */
@OnSharedCluster
@Tag("slow")
class SourceDefaultsIT {

    private final TestCluster cluster;

    @TempDir
    Path home;

    SourceDefaultsIT(TestCluster cluster) {
        this.cluster = cluster;
    }

    /** Returns the URL of a new database, whose owner is no superuser. */
    private String database(String name, String statements) throws SQLException {
        cluster.postgres().execute("create database " + name + " owner " + TestCluster.ROLE);
        sql(name, statements);
        return cluster.postgres().url(TestCluster.ROLE + ":" + TestCluster.PASSWORD, name);
    }

    private void sql(String database, String statements) throws SQLException {
        cluster.postgres().executeIn(database, "set role " + TestCluster.ROLE, statements);
    }

    private CliRun run(String command) {
        Map<String, String> variables = Map.of(
                "PENSTOCK_URL", cluster.uri(cluster.follower(), "").toString(), "PENSTOCK_TOKEN", cluster.token());
        CliRun run = CliRun.of(new CliEnvironment(variables, home), command.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }

    private void awaitReady(String source) {
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client().sources().show(source).state().equals("streaming"));
    }

    @Test
    void shouldGiveEveryNewSourceSafeIdsAndWholeRowsAndLeaveAnExistingOneAlone() throws Exception {
        String url = database("ids", "create table t(id bigint primary key)");

        assertThat(run("sources add ids " + url + " --table public.*").err()).doesNotContain("bigint", "publication");
        awaitReady("ids");
        sql("ids", "insert into t values (9007199254740993)");
        SourceInfo byApi = cluster.client()
                .sources()
                .add(new Sources.NewSource("numbers", url, null, null, null, null, List.of(), null));

        assertThat(run("tail ids --at earliest --limit 1").out()).contains("\"9007199254740993\"");
        assertThat(byApi.warnings()).isNullOrEmpty();
        assertThat(cluster.client().json("/v1/sources/numbers")).contains("\"bigint\":\"safe\"", "\"whole_rows\":true");

        run("sources update numbers --bigint number --whole-rows=false");
        run("sources add numbers " + url);
        Path password = Files.writeString(home.resolve("password"), TestCluster.PASSWORD);
        String login =
                "url: '" + url.replace(":" + TestCluster.PASSWORD, "") + "', password: {file: '" + password + "'}";
        Path file = Files.writeString(
                home.resolve("sources.yaml"),
                "sources: [{name: numbers, " + login + ", numeric: number}, {name: filed, " + login + "}]");
        run("apply --file " + file);

        assertThat(cluster.client().json("/v1/sources/filed")).contains("\"bigint\":\"safe\"", "\"whole_rows\":true");
        assertThat(run("export").out())
                .containsSubsequence("name: numbers", "bigint: number", "whole_rows: false", "streams:")
                .containsOnlyOnce("whole_rows: false")
                .doesNotContain("bigint: safe", "whole_rows: true");
        assertThat(run("plan --file " + file).out()).doesNotContain("bigint", "whole_rows");
    }

    @Test
    void shouldRefuseAnUpdateThatLeavesOutAStoredTable() throws SQLException {
        String url = database("wide", """
                create table days(id int primary key) partition by list (id); create table day partition of days default;
                create table salaries(id int primary key); create publication wide for table days, salaries""");
        Sources sources = cluster.client().sources();
        List<String> fewer = List.of("public.days");

        run("sources add wide " + url + " --publication wide --table public.days,public.salaries");
        assertThatThrownBy(() -> sources.update("wide", Map.of("tables", fewer)))
                .hasMessageContaining("also stores public.salaries, which");
        sql("wide", "alter publication wide drop table salaries");
        assertThat(sources.update("wide", Map.of("tables", fewer)).name()).isEqualTo("wide");
    }

    @Test
    void shouldNameWhatTheCheckReportsAsAFailure() throws SQLException {
        String url = database("keyless", "create table t(n int); create publication penstock for table t");

        CliRun added = run("sources add keyless " + url);

        assertThat(cluster.client()
                        .sources()
                        .databases()
                        .check("keyless", List.of())
                        .findings())
                .filteredOn(finding -> finding.status().equals("fail"))
                .isNotEmpty()
                .allSatisfy(finding -> assertThat(added.err()).contains(finding.found()));
    }

    @Test
    void shouldRefuseATableThatTheExistingPublicationLacks() throws SQLException {
        String url = database(
                "lacking",
                "create table a(id int primary key); create table b(like a including all); create publication penstock for table a");
        Sources.NewSource both =
                new Sources.NewSource("lacking", url, null, null, null, null, List.of("public.a", "public.b"), null);

        assertThatThrownBy(() -> cluster.client().sources().add(both))
                .hasMessageContainingAll("lacks public.b", "ALTER PUBLICATION");

        sql("lacking", "alter publication penstock add table b");
        run("sources add lacking " + url + " --table public.*");
    }

    @Test
    void shouldExportAndWatchWhatWasAddedLater() throws Exception {
        String url = database(
                "grown",
                "create table a(id int primary key); create table b(like a including all);"
                        + " create table c(like a including all) partition by list (id); create table c1 partition of c default;"
                        + " create schema more; create table more.d(like a including all)");
        run("sources add grown " + url + " --table public.a");
        awaitReady("grown");
        run("sources add-table grown more.*");
        Path before =
                Files.writeString(home.resolve("before.yaml"), run("export").out());

        run("sources add-table grown public.b");
        sql("grown", "alter publication penstock add table c; create table more.e(like a including all)");

        await().atMost(TestCluster.TIMEOUT)
                .untilAsserted(() ->
                        assertThat(cluster.client().json("/v1/alerts")).contains("sources add-table grown more.e"));
        assertThat(cluster.client().json("/v1/resources")).contains("[\"more.*\",\"public.a\",\"public.b\"]");
        for (Path file : List.of(
                before,
                Files.writeString(home.resolve("after.yaml"), run("export").out()))) {
            assertThat(run("plan -f " + file + " --json").out()).contains("\"changes\":[]");
        }
    }
}

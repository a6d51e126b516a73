package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.NewNode;
import dev.penstock.client.DatabaseReport;
import dev.penstock.client.DatabaseReport.Finding;
import dev.penstock.client.Databases;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import dev.penstock.testkit.TestEndpoint;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** A node after {@code init}, whose only source has a name of its own and a role that owns the database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class FirstSourceIT {

    private NewNode node;
    private PenstockClient client;
    private Databases databases;
    private String url;

    /** The slot is older than its publication, so the source can be added only after the doctor's fix. */
    @BeforeAll
    void connect(@TempDir Path home) throws Exception {
        node = new NewNode(home);
        client = node.client;
        databases = client.sources().databases();
        url = "postgresql://app@localhost:" + node.postgres.port() + "/shop";
        node.postgres.executeIn(
                "postgres", "create role app login replication password 'first'", "create database shop owner app");
        sql(
                "create table orders(id bigint primary key, amount numeric)",
                "create table other(n int)",
                "select pg_create_logical_replication_slot('old', 'pgoutput')",
                "insert into other values (1)",
                "create publication pub for table orders");
        Sources.NewSource source = new Sources.NewSource("neondb", url, "first", null, "old", "pub", List.of(), "safe");

        List<Finding> failed = failed(databases.check(source));
        assertThat(failed).extracting(Finding::check).containsExactly("slot");
        assertThatThrownBy(() -> client.sources().add(source))
                .hasMessageContaining(failed.get(0).found());
        assertThat(failed(databases.fix(source, null, null))).hasSize(1);
        assertThat(failed(databases.fix(source, failed.get(0).fix().sql(), null)))
                .isEmpty();
        client.sources().add(source);
    }

    @BeforeEach
    void awaitThePublication() {
        await().atMost(Duration.ofSeconds(60))
                .until(() -> said("filters", "test", "--table", "public.other").contains("is not published"));
    }

    @AfterAll
    void stop() throws IOException {
        node.close();
    }

    private void sql(String... statements) throws SQLException {
        node.postgres.executeIn(
                "shop",
                Stream.concat(Stream.of("set role app"), Stream.of(statements)).toArray(String[]::new));
    }

    private static List<Finding> failed(DatabaseReport report) {
        return report.findings().stream()
                .filter(finding -> finding.status().equals("fail"))
                .toList();
    }

    private String said(String... arguments) {
        CliRun run = CliRun.of(node.cli, arguments);
        return ("exit " + run.exitCode() + " " + run.out() + run.err()).replaceAll("\\s+", " ");
    }

    @Test
    void shouldShowTheRefusalsOfTheClusterInTheCheck() {
        for (Sources.NewSource source : List.of(
                new Sources.NewSource("second", url, "first", null, "old", "pub", List.of(), null),
                new Sources.NewSource("neondb", url, "first", null, "fresh", "pub", List.of(), null))) {
            List<Finding> failed = failed(databases.check(source));

            assertThat(failed).extracting(Finding::check).containsExactly("source");
            assertThatThrownBy(() -> client.sources().add(source))
                    .hasMessageContaining(failed.get(0).found());
        }
    }

    @Test
    void shouldRefuseToLoseDeletesAndWarnOfThemUntilTheIdentityIsFull() {
        assertThat(said("groups", "create", "large", "--where", "record.amount > 100"))
                .contains("exit 2", "REPLICA IDENTITY FULL", "--accept missing_old_values");
        assertThat(said(
                        "groups",
                        "create",
                        "large",
                        "--where",
                        "record.amount > 100",
                        "--accept",
                        "missing_old_values"))
                .contains("exit 0", "cannot decide the deletes", "WAL");
        assertThat(said("sources", "replica-identity", "--table", "public.orders", "--dry-run", "--json"))
                .contains("\"applied\":false");
        assertThat(client.json("/v1/groups/large")).contains("\"needs_full_identity\":[\"public.orders\"]");

        assertThat(said("sources", "replica-identity", "--table", "public.orders"))
                .contains("exit 0", "ALTER TABLE", "WAL");

        await().atMost(Duration.ofSeconds(60))
                .until(() -> !client.json("/v1/groups/large").contains("warnings"));
    }

    @Test
    void shouldKeepAColumnOutOfTheLogAndNeverBreakWrites() throws SQLException {
        sql(
                "create table users(id int primary key, name text, pw text)",
                "create table whole(id int primary key, pw text)",
                "alter table whole replica identity full",
                "create table base(id int primary key, pw text)",
                "create table heir(primary key (id)) inherits (base)",
                "create table split(id int primary key, pw text) partition by list (id)",
                "create table piece partition of split default",
                "alter publication pub add table users where (id > 0), whole, base, split");
        Map.of("users id", "replica identity", "users pww", "no column pww", "gone n", "no such table")
                .forEach((asked, cause) -> assertThat(
                                said(("sources exclude-column --table public." + asked.replace(" ", " --column "))
                                        .split(" ", -1)))
                        .contains(cause)
                        .doesNotContain("exit 0"));

        assertThat(said("sources", "exclude-column", "--table", "public.users", "--column", "pw"))
                .contains("exit 0");
        sql(
                "insert into users values (0, 'filtered', ''), (1, 'ann', 's3cret')",
                "update users set name = 'bob' where id = 1");

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(client.json("/v1/streams/neondb/events"))
                        .contains("ann", "bob")
                        .doesNotContain("s3cret", "filtered"));
        assertThat(databases
                        .excludeColumns("neondb", "public.users", List.of("pw"), null, false)
                        .statements())
                .isEmpty();
        sql("drop table users, whole, heir, base, split");
    }

    @Test
    void shouldSetTheIdentityOfAllTablesOrNoneAndNeverBreakWrites() throws SQLException {
        sql(
                "create table parts(id int primary key) partition by list (id)",
                "create table part partition of parts default",
                "create table listed(id int primary key, n int)",
                "create table doubled(id int primary key, n int generated always as (2 * id) stored)",
                "create publication theirs for table listed(id), doubled",
                "reset role",
                "create table not_mine(id int primary key)");

        Map.of(
                        "listed",
                        "column list",
                        "doubled",
                        "generated columns",
                        "not_mine",
                        "must be owner",
                        "gone",
                        "no such table")
                .forEach((table, cause) -> assertThatThrownBy(() -> databases.setFullIdentity(
                                "neondb", List.of("public.parts", "public." + table), null, false))
                        .hasMessageContaining(cause));

        assertThat(databases
                        .setFullIdentity("neondb", List.of("public.parts"), null, false)
                        .statements())
                .hasSize(2);
        assertThat(databases
                        .setFullIdentity("neondb", List.of("public.parts"), null, false)
                        .statements())
                .isEmpty();
    }

    @Test
    void shouldKeepWhatAChangeDoesNotName() throws SQLException {
        for (String password : List.of("second", "first")) {
            node.postgres.execute("alter role app password '" + password + "'");
            assertThat(said("sources", "add", "neondb", url.replace("app@", "app:" + password + "@")))
                    .contains("exit 0");
        }
        assertThat(said("sources", "update", "--numeric", "number")).contains("exit 0");

        assertThat(client.json("/v1/resources"))
                .contains("\"numeric\":\"number\"", "\"slot\":\"old\"", "\"password\":")
                .doesNotContain("bigint", "whole_rows");
        assertThat(said("sources", "update", "neondb", url + "2")).contains("cannot change");
        assertThat(said("sources", "update", "nobody", "--bigint", "text")).contains("there is no 'nobody'");
    }

    @Test
    void shouldRefuseASourceThatNamesATableWithAnUnloggedPartition() throws Exception {
        sql(
                "create table visits(id int primary key) partition by list (id)",
                "create unlogged table visits_rest partition of visits default");
        Sources.NewSource source =
                new Sources.NewSource("visits", url, "first", null, null, "visits", List.of("public.visits"), "safe");

        assertThatThrownBy(() -> client.sources().add(source))
                .hasMessageContainingAll("no changes of public.visits_rest", "SET LOGGED");
        sql("drop table visits");
    }

    @Test
    void shouldPublishTheTablesOfAFileAndNoticeWhenOneLeaves(@TempDir Path directory) throws Exception {
        sql("create table items(id int primary key)", "reset role", "create table locked(id int primary key)");
        Path file = directory.resolve("resources.yaml");
        String text = "sources: [{name: neondb, url: '" + url
                + "', password: {env: KEPT, optional: true}, slot: old, publication: pub, bigint: safe, tables: [public.items]}]\nqueues: [{name: jobs}]";
        Files.writeString(file, text.replace("items", "locked"));
        assertThat(said("plan", "-f", file.toString())).contains("1 problem", "must be owner");

        Files.writeString(file, text);
        assertThat(said("plan", "-f", file.toString())).contains("ADD TABLE");
        assertThat(said("sources", "tables")).contains("public.items no");
        assertThat(said("apply", "-f", file.toString())).contains("exit 0");
        assertThat(said("sources", "tables")).contains("public.items yes");
        awaitThePublication();
        assertThat(said("plan", "-f", file.toString())).contains("No changes");

        sql("alter publication pub drop table items");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> said("plan", "-f", file.toString()).contains("ADD TABLE"));
    }

    @Test
    void shouldReachAWebhookOnThisMachine() throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            assertThat(said(
                            "webhooks",
                            "add",
                            "hook",
                            endpoint.url("/hook").replace("127.0.0.1", "localhost"),
                            "--table",
                            "*.*"))
                    .contains("exit 0");
            assertThat(said("webhooks", "test", "hook")).contains("exit 0");
            assertThat(said("webhooks", "pause", "hook")).contains("exit 0");
        }
    }

    @Test
    void shouldFailTheTestOfASinkUntilItsTableCanBeWritten() throws SQLException {
        node.postgres.executeIn("postgres", "create database reports owner app");
        String test = "sinks add postgres copy --dry-run --table public.orders --database "
                + url.replace("app@", "app:first@").replace("/shop", "/reports?sslmode=disable");
        assertThat(said((test + " --create-tables").split(" "))).contains("exit 0");
        assertThat(said((test + " --write-mode audit").split(" "))).contains("no table public.penstock_audit");
        assertThat(said((test + " --target-table 'shop_'+metadata.table").split(" ")))
                .contains("no table public.shop_orders");
        assertThat(said((test + " --target-table record.amount").split(" "))).contains("exit 0");

        for (List<String> faultAndFix : List.of(
                List.of("no table public.orders", "create table orders(id bigint, note text not null)"),
                List.of("no column \"amount\"", "alter table orders add amount numeric"),
                List.of("grant it DELETE, INSERT, SELECT, UPDATE", "grant all on orders to app"),
                List.of("needs a value for \"note\"", "alter table orders alter note set default ''"),
                List.of("no unique index", "alter table orders add primary key (id)"))) {
            assertThat(said(test.split(" "))).contains("exit 1", faultAndFix.get(0));
            node.postgres.executeIn("reports", faultAndFix.get(1));
        }

        assertThat(said(test.split(" "))).contains("exit 0");
    }
}

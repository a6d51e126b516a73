package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.NewNode;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.Terminal;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The offer of old values and what follows from it, on a node with the defaults whose source's role owns the database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class OldValuesIT {

    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private NewNode node;
    private PenstockClient client;
    private Path home;
    private String url;

    @BeforeAll
    void connect(@TempDir Path directory) throws Exception {
        home = directory;
        node = new NewNode(home);
        client = node.client;
        url = "postgresql://app@localhost:" + node.postgres.port() + "/";
        node.postgres.executeIn(
                "postgres", "create role app login replication password 'pw'", "create database shop owner app");
        sql(
                "create table first(id int primary key)",
                "create publication penstock for table first with (publish_generated_columns = stored)");
        client.sources().add(new Sources.NewSource("shop", url + "shop", "pw", null, null, null, List.of(), null));
        await().atMost(TIMEOUT)
                .until(() -> client.sources().show("shop").state().equals("streaming"));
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

    private void table(String name) throws SQLException {
        sql(
                "create table " + name + "(id int primary key, amount int, note text)",
                "alter publication penstock add table " + name);
    }

    private String identity(String table) throws SQLException {
        return node.postgres
                .queryIn("shop", "select relreplident from pg_class where relname = '" + table + "'")
                .getFirst();
    }

    /** In a command, ~ stands for a space within an argument. */
    private static String said(CliEnvironment cli, String command) {
        CliRun run = CliRun.of(
                cli,
                Stream.of(command.split(" ", -1))
                        .map(word -> word.replace('~', ' '))
                        .toArray(String[]::new));
        return ("exit " + run.exitCode() + " " + run.out() + run.err()).replaceAll("\\s+", " ");
    }

    private String script(String command) {
        return said(node.cli, command);
    }

    /** Runs a command at a terminal, which must ask exactly once. */
    private String answering(String answer, String command) {
        List<String> questions = new ArrayList<>();
        Terminal person = question -> {
            questions.add(question);
            return answer;
        };
        String said =
                said(new CliEnvironment(node.cli.environment(), home, () -> Optional.of(person), () -> {}), command);
        assertThat(questions).as(said).hasSize(1);
        return said;
    }

    private String file(String yaml) throws IOException {
        return Files.writeString(Files.createTempFile(home, "resources", ".yaml"), yaml)
                .toString();
    }

    private List<String> defined(String source) {
        return client.resources()
                .export()
                .path("sources")
                .valueStream()
                .filter(one -> one.path("name").asText().equals(source))
                .flatMap(one -> one.path("old_values").valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    private String alerts(String code) {
        return client.alerts().list().stream()
                .filter(alert -> alert.code().equals(code))
                .map(alert -> alert.summary() + " " + alert.fix())
                .collect(Collectors.joining());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            amounts | groups create amounts --table public.amounts --where record.amount~>~100
            pushed  | webhooks add pushed https://hook.invalid/ --table public.pushed --where record.amount~>~100
            tokens  | streams token shop --table public.tokens --where record.amount~>~100
            changed | groups update of_changed --where record.amount~>~100 --yes
            """)
    void shouldOfferTheStepOnceAndNeverTakeItSilently(String table, String command) throws SQLException {
        table(table);
        // This makes the leader read the publication, which a token does not wait for.
        assertThat(script("groups create of_" + table + " --table public." + table))
                .contains("exit 0");

        assertThat(script(command)).contains("exit 2", "RISK_NOT_ACCEPTED", "--old-values", "There is no estimate");
        assertThat(answering("n", command))
                .containsSubsequence("RISK_NOT_ACCEPTED", "REPLICA IDENTITY FULL;")
                .contains("exit 1", "not confirmed");
        assertThat(identity(table)).isEqualTo("d");

        assertThat(answering("y", command))
                .contains("exit 0", "ALTER TABLE \"public\".\"" + table + "\" REPLICA IDENTITY FULL");
        assertThat(identity(table)).isEqualTo("f");
        assertThat(defined("shop")).contains("public." + table);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pull_rows  | groups create pull_rows --mode rows --action insert,update,read
            push_rows  | webhooks add push_rows https://hook.invalid/ --mode rows --action insert,update,read
            pull_plain | groups create pull_plain --format row
            push_plain | webhooks add push_plain https://hook.invalid/ --format row
            """)
    void shouldNeedNoConfirmationForRows(String table, String command) throws SQLException {
        table(table);

        assertThat(script(command + " --table public." + table + " --where record.amount~>~100"))
                .contains("exit 0");
        assertThat(identity(table)).isEqualTo("d");
    }

    @Test
    void shouldEstimateTheWalWithTheLargeValues() throws SQLException {
        table("posts");
        sql(
                "alter table posts alter note set storage external",
                "insert into posts select n, n, repeat('x', 10000) from generate_series(1, 100) n",
                "update posts set amount = 0",
                "select pg_stat_force_next_flush()",
                "analyze posts");

        assertThat(script("groups create posts --table public.posts --where has(changes.amount) --old-values"))
                .contains("exit 0", "large values (TOAST)", "counted 100 such changes", "a day")
                .containsPattern("about 1\\d\\.\\d KiB more WAL");
    }

    @Test
    void shouldPrintTheSqlForTheOwnerWhichIsEnough() throws SQLException {
        sql(
                "reset role",
                "create table theirs(id int primary key, amount int)",
                "alter publication penstock add table theirs");
        String create = "groups create theirs --table public.theirs --where record.amount~>~100";
        String full = "ALTER TABLE \"public\".\"theirs\" REPLICA IDENTITY FULL";

        assertThat(script(create))
                .contains("exit 2", "as the owner of the tables: `" + full)
                .doesNotContain("replica-identity");
        assertThat(script("sources replica-identity shop --table public.theirs"))
                .containsSubsequence("Run this as the owner", full, "must be owner");
        sql("reset role", "create table unread(id int primary key)");
        assertThat(script("sources add-table shop public.unread"))
                .containsSubsequence(
                        "Run this as", "GRANT SELECT ON \"public\".\"unread\"", "ALTER PUBLICATION", "Reason:");
        sql("reset role", "drop table unread");
        assertThat(script(create + " --old-values")).contains("exit 2", full, "as their owner");
        sql("reset role", full);
        assertThat(script(create)).contains("exit 0");

        // and: once the definition has the table, an alert has the SQL when it loses the identity
        assertThat(script("sources replica-identity shop --table public.theirs"))
                .contains("exit 0", "already");
        sql("reset role", "alter table theirs replica identity default");
        await().atMost(TIMEOUT)
                .untilAsserted(
                        () -> assertThat(alerts("old_values_missing")).contains("their owner must run `" + full));
        sql("reset role", "drop table theirs");
    }

    @Test
    void shouldOfferNothingBesideAColumnList() throws SQLException {
        sql(
                "create table listed(id int primary key, amount int, pw text)",
                "alter publication penstock add table listed(id, amount)");

        assertThat(script("groups create listed --table public.listed --where record.amount~>~100 --old-values"))
                .contains("exit 2", "column list", "sources exclude-column")
                .doesNotContain("ALTER TABLE");
        assertThat(identity("listed")).isEqualTo("d");
    }

    @Test
    void shouldKeepNewPartitionsAtFullUntilTheTableIsRemoved() throws SQLException {
        sql(
                "create table visits(id int primary key, amount int) partition by list (id)",
                "create table visits_1 partition of visits for values in (1)",
                "alter publication penstock add table visits");
        assertThat(script("groups create visits --table public.visits --where record.amount~>~1 --old-values"))
                .contains("exit 0");

        sql("create table visits_2 partition of visits for values in (2)");
        await().atMost(TIMEOUT).until(() -> identity("visits_2").equals("f"));

        String remove = "sources replica-identity shop --table public.visits --remove";
        assertThat(script(remove)).contains("exit 2", "the consumer visits needs the old values");
        client.deleteGroup("visits");
        assertThat(script(remove)).contains("exit 0");
        assertThat(List.of(identity("visits"), identity("visits_1"), identity("visits_2")))
                .containsOnly("d");
        assertThat(defined("shop")).noneMatch(table -> table.contains("visits"));
    }

    @Test
    void shouldTakeFullBackWhileAVirtualColumnStopsTheWrites() throws SQLException {
        table("before");
        table("by_hand");
        assertThat(script("sources replica-identity shop --table public.before"))
                .contains("exit 0");
        String virtual = " add twice int generated always as (2 * amount) virtual";

        sql(
                "alter table before rename to later",
                "alter table by_hand replica identity full",
                "alter table later" + virtual,
                "alter table by_hand" + virtual);

        await().atMost(TIMEOUT)
                .untilAsserted(() ->
                        assertThat(alerts("old_values_missing")).contains("public.later", "virtual generated columns"));
        assertThat(alerts("writes_rejected"))
                .contains("ALTER TABLE \"public\".\"by_hand\" REPLICA IDENTITY DEFAULT")
                .doesNotContain("later");
        assertThat(List.of(identity("later"), identity("by_hand"))).containsExactly("d", "f");
        sql("insert into later values (1)", "update later set amount = 1", "delete from later");
        assertThat(defined("shop")).contains("public.later").doesNotContain("public.before");

        sql("drop table by_hand", "alter table later drop twice");
        await().atMost(TIMEOUT).until(() -> identity("later").equals("f"));
    }

    @Test
    void shouldPlanTheStepAndApplyAFileThatLacksItWithOneConfirmation() throws Exception {
        table("bills");
        table("items");
        String file = file("""
                groups:
                  - {name: bills, stream: shop, filter: {tables: [public.bills], where: record.amount > 1}}
                  - {name: items, stream: shop, filter: {tables: [public.items], where: has(changes.amount)}}
                """);

        assertThat(script("plan -f " + file))
                .contains("exit 0", "\"bills\" REPLICA IDENTITY FULL", "no estimate", "create group items");
        assertThat(script("apply -f " + file)).contains("exit 2", "--old-values");
        assertThat(identity("bills")).isEqualTo("d");

        assertThat(answering("y", "apply -f " + file)).contains("exit 0", "2 changes applied");
        assertThat(defined("shop")).contains("public.bills", "public.items");
    }

    @Test
    void shouldApplyAFileThatListsTheTablesWithoutAsking() throws Exception {
        node.postgres.executeIn("postgres", "create database crm owner app");
        node.postgres.executeIn(
                "crm",
                "set role app",
                "create table leads(id int primary key, n int)",
                "create table deals(id int primary key, n int)",
                "create table calls(id int primary key, n int)");
        Files.writeString(home.resolve("password"), "pw");
        String yaml = """
                sources: [{name: crm, url: 'URL', password: {file: password}, tables: [public.leads, public.deals], old_values: [public.TABLE]}]
                groups: [{name: TABLE, stream: crm, filter: {tables: [public.TABLE], where: has(changes.n)}}]
                """.replace("URL", url + "crm");
        try {
            for (String table : List.of("leads", "deals")) {
                String file = file(yaml.replace("TABLE", table));

                assertThat(script("plan -f " + file))
                        .contains("exit 0", "\"" + table + "\" REPLICA IDENTITY FULL", "no estimate");
                assertThat(script("apply -f " + file)).contains("exit 0", "2 changes applied");
                assertThat(script("plan -f " + file)).contains("No changes");
            }
            assertThat(defined("crm")).containsExactly("public.deals", "public.leads");

            // and: what a consumer needs of a table that the file adds is offered when it shows
            assertThat(answering(
                            "y",
                            "apply -f "
                                    + file(yaml.replace("], old_values: [", ", ")
                                            .replace("TABLE", "calls"))))
                    .contains("exit 0");
            assertThat(defined("crm")).contains("public.calls");
        } finally {
            client.sources().remove("crm", true);
        }
    }
}

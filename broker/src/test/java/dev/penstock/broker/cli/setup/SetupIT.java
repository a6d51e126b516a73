package dev.penstock.broker.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.NewNode;
import dev.penstock.client.Audit;
import dev.penstock.client.DatabaseReport;
import dev.penstock.client.DatabaseReport.Finding;
import dev.penstock.client.DatabaseTables;
import dev.penstock.client.Databases;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.Sources;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** From {@code penstock init} without a database to the first event, through the API alone. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
class SetupIT {

    private static final Databases.Account OWNER = new Databases.Account("postgres", "");

    private NewNode node;
    private PenstockClient client;
    private Databases databases;

    @BeforeAll
    void start(@TempDir Path home) throws Exception {
        node = new NewNode(home);
        client = node.client;
        databases = client.sources().databases();
    }

    @AfterAll
    void stop() throws IOException {
        node.close();
    }

    /** A new database with a role of its name, and the source that is to read it. */
    private Sources.NewSource database(String name, String... tables) throws SQLException {
        node.postgres.executeIn(
                "postgres", "create database " + name, "create role " + name + " login password 's3cret'");
        String url = "psql 'postgresql://" + name + ":s3cret@localhost:" + node.postgres.port() + "/" + name
                + "?sslmode=prefer&channel_binding=prefer'";
        return new Sources.NewSource(name, url, null, null, null, null, List.of(tables), null);
    }

    private static List<String> failed(DatabaseReport report) {
        return report.findings().stream()
                .filter(finding -> finding.status().equals("fail"))
                .map(Finding::check)
                .toList();
    }

    @Test
    void shouldCheckFixAndAddADatabaseAndThenATable() throws SQLException {
        // given
        Sources.NewSource shop = database("shop", "public.orders", "public.log");
        node.postgres.executeIn(
                "shop",
                "create table orders(id int primary key)",
                "create table log(line text)",
                "create table items(id int primary key)",
                "create table keyless(a int)");
        String full = "ALTER TABLE \"public\".\"log\" REPLICA IDENTITY FULL";
        String create =
                "CREATE PUBLICATION \"penstock\" FOR TABLE \"public\".\"orders\", \"public\".\"log\" WITH (publish_generated_columns = stored)";
        DatabaseReport before = databases.check(shop);
        assertThat(failed(before)).contains("replication_privilege", "publication", "tables");
        assertThat(before.toJson()).doesNotContain("s3cret");

        // when: a statement would break the application, or is not the doctor's
        for (String sql : List.of(create, "DROP TABLE orders")) {
            assertThatThrownBy(() -> databases.fix(shop, List.of(full, sql), OWNER))
                    .hasMessageContaining("statement 2 is not one of them");
        }
        String missing = "postgresql://shop@localhost:" + node.postgres.port() + "/missing";
        assertThatThrownBy(() -> databases.fix(
                        new Sources.NewSource("shop", missing, null, null, null, null, List.of(), null),
                        List.of(full),
                        OWNER))
                .hasMessageContaining("cannot connect to the database, so nothing was run");

        // then: the others are run on request, by a role that may
        assertThat(databases.fix(shop, List.of(full), null).refused())
                .extracting(DatabaseReport.Refused::sql)
                .containsExactly(full);
        assertThat(databases.fix(shop, List.of(full), OWNER).applied()).containsExactly(full);
        DatabaseReport after = databases.fix(shop, null, OWNER);
        assertThat(after.applied()).contains(create);
        assertThat(failed(after)).isEmpty();

        // when
        client.sources().add(shop);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> client.sources().show("shop").state().equals("streaming"));

        // then
        assertThat(client.json("/v1/sources/shop"))
                .contains("\"role\":\"shop\"", "\"origin\":\"cluster\"", "\"host\":\"localhost:")
                .doesNotContain("s3cret");
        assertThatThrownBy(() -> databases.addTables("shop", List.of("public.items", "public.keyless"), OWNER))
                .hasMessageContaining("REPLICA IDENTITY FULL");
        assertThatThrownBy(() -> databases.addTables("shop", List.of("public.itmes"), OWNER))
                .hasMessageContaining("no such table: public.itmes");
        assertThatThrownBy(() -> databases.addTables("shop", List.of("public.items"), null))
                .hasMessageContaining("ALTER PUBLICATION");
        assertThat(CliRun.of(node.cli, "sources", "add-table", "shop", "public.items", "--as", "postgres")
                        .out())
                .contains("ADD TABLE");
        assertThat(databases.addTables("shop", List.of("public.items"), null)).isEmpty();
        assertThat(CliRun.of(node.cli, "sources", "tables", "shop").out())
                .containsPattern("public.items +yes")
                .containsPattern("public.keyless +no");
        assertThat(CliRun.of(node.cli, "sources", "check", "shop").out())
                .contains("with 3 tables", "SKIP  20 dry run", "0 failed");
        node.postgres.executeIn("shop", "insert into items values (42)");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> client.json("/v1/streams/shop/events").contains("\"id\":42"));
        Audit changes = client.audit().administrative().outcome("allowed").since(Instant.EPOCH);
        List<Audit.Entry> entries = changes.list(1_000).entries();
        assertThat(entries)
                .extracting(Audit.Entry::operation)
                .contains("POST /v1/databases/fix", "POST /v1/sources/{source}/tables");
        Audit.Page first = changes.key(entries.get(0).key()).list(1);
        assertThat(first.entries().get(0).requestId()).isNotEmpty();
        assertThat(changes.after(first.next()).list(1_000).entries())
                .contains(entries.get(1))
                .doesNotContain(first.entries().get(0));
        assertThat(changes.until(Instant.EPOCH.plusSeconds(1)).list(1).entries())
                .isEmpty();
    }

    @Test
    void shouldListTablesOfEveryKind() throws SQLException {
        // given
        Sources.NewSource crm = database("crm");
        node.postgres.executeIn(
                "crm",
                "create table leads(b int, a bigint, note varchar(20), primary key (a, b))",
                "insert into leads select i, i from generate_series(1, 7) i",
                "analyze leads",
                "create schema \"my.app\"",
                "create unlogged table \"my.app\".\"<b>\"(id int primary key)",
                "create view recent as select * from leads",
                "create table parts(id int) partition by range (id)",
                "create table parts_1 partition of parts for values from (0) to (10)",
                "create table no_parts(id int) partition by list (id)",
                "create publication penstock for table leads, parts with (publish_via_partition_root)");

        // when
        DatabaseTables found = databases.tables(crm);

        // then
        assertThat(found.publicationExists()).isTrue();
        assertThat(found.tables())
                .extracting(table -> table.name() + " " + table.published() + " " + table.partitionOf() + " "
                        + (table.problem() != null))
                .containsExactly(
                        "public.leads true null false",
                        "public.no_parts false null false",
                        "public.parts true null true",
                        "\"my.app\".<b> false null true",
                        "public.parts_1 true public.parts true");
        DatabaseTables.Table leads = found.tables().get(0);
        assertThat(leads.key()).containsExactly("a", "b");
        assertThat(leads.estimatedRows()).isEqualTo(7);
        assertThat(leads.columns()).endsWith(new DatabaseTables.Column("note", "character varying(20)", true, false));
        assertThat(found.tables().get(2).estimatedRows()).isNull();
    }

    @Test
    void shouldSayWhyItCannotAskADatabase() {
        String missing = "postgresql://postgres@localhost:" + node.postgres.port() + "/missing";
        Sources.NewSource source = new Sources.NewSource("x", missing, null, null, null, null, List.of(), null);
        Sources.NewSource pasted = new Sources.NewSource(
                "x",
                missing.replace("postgres@", "postgres:[YOUR-PASSWORD]@"),
                null,
                null,
                null,
                null,
                List.of(),
                null);

        assertThat(failed(databases.check(source))).containsExactly("connection");
        assertThatThrownBy(() -> databases.tables(source)).hasMessageContaining("missing");
        assertThatThrownBy(() -> databases.check(pasted)).hasMessageContaining("placeholder");
        assertThatThrownBy(() -> databases.tables("x")).hasMessageContaining("there is no 'x'");
    }
}

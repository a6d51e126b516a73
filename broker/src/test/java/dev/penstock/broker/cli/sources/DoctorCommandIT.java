package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The whole way: from a database that lacks things to one that can be streamed from. */
@Tag("slow")
class DoctorCommandIT {

    @TempDir
    Path home;

    private TestPostgres postgres;
    private String place;

    @BeforeEach
    void start() throws IOException, SQLException {
        postgres = TestPostgres.started("max_slot_wal_keep_size=2GB");
        place = "localhost:" + postgres.port() + "/postgres";
        postgres.execute("create table public.orders(id int primary key)", "create role app login password 'hunter2'");
    }

    @AfterEach
    void stop() throws IOException {
        postgres.close();
    }

    @Test
    void shouldFindMendAndFindNothingMore() throws IOException {
        // when
        CliRun before = CliRun.of(home, "doctor", "postgres://app:hunter2@" + place, "--table", "public.orders");

        // then
        assertThat(before.exitCode()).isEqualTo(1);
        assertThat(before.out())
                .contains("OK     4 wal_level: logical\n")
                .contains("FAIL   5 replication privilege: role 'app' has no REPLICATION\n         why: ")
                .contains("         fix (with --fix): ALTER ROLE \"app\" REPLICATION;\n");

        // when
        CliRun mended = CliRun.of(
                home,
                "doctor",
                "postgres://app:hunter2@" + place,
                "--table",
                "public.orders",
                "--fix",
                "--fix-as",
                "postgres://postgres@" + place);

        // then
        assertThat(mended.err())
                .contains("as postgres: ALTER ROLE \"app\" REPLICATION")
                .contains("as postgres: CREATE PUBLICATION \"penstock\" FOR TABLE \"public\".\"orders\"");
        assertThat(mended.exitCode()).as(mended.out()).isZero();
        assertThat(mended.out()).contains("OK    20 dry run: a message came back");
        assertThat(CliRun.of(home, "doctor", "jdbc:postgresql://" + place + "?user=app&password=hunter2", "--fix"))
                .satisfies(again -> {
                    assertThat(again.exitCode()).isZero();
                    assertThat(again.err()).contains("no fix that --fix may run");
                });
    }

    @Test
    void shouldAssumeTheDefaultsOfANewSource() throws SQLException {
        postgres.execute(
                "create table posts (id bigint primary key, body text)",
                "insert into posts values (9007199254740993, 'a')",
                "analyze posts");

        CliRun run = CliRun.of(home, "doctor", "postgres://postgres@" + place, "--table", "public.posts");

        assertThat(run.out()).contains("tables: 1 table\n").doesNotContain("bigint", "whole_rows");
    }

    @Test
    void shouldExamineTheSourceOfAConfiguration() throws IOException, SQLException {
        // given
        postgres.execute("alter role app replication", "create publication penstock for table public.orders");
        Path password = Files.writeString(home.resolve("password"), "hunter2\n");
        CliRun init = CliRun.of(
                home,
                "init",
                "--nodes",
                "localhost",
                "--dir",
                home.resolve("c").toString(),
                "--database-url",
                "postgresql://app@" + place,
                "--table",
                "public.orders");
        String file = init.out().lines().findFirst().orElseThrow();

        // when
        CliRun run = CliRun.of(
                new CliEnvironment(Map.of("PENSTOCK_DB_PASSWORD", "hunter2"), home),
                "doctor",
                "--config",
                file,
                "--password-file",
                password.toString(),
                "--output",
                "json");

        // then
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        JsonNode report = new ObjectMapper().readTree(run.out());
        assertThat(report.get("database").asText()).isEqualTo("postgresql://" + place + " as app");
        assertThat(report.get("failed").asInt()).isZero();
        assertThat(report.get("findings")).anySatisfy(finding -> {
            assertThat(finding.get("check").asText()).isEqualTo("select_privilege");
            assertThat(finding.get("status").asText()).isEqualTo("warn");
            assertThat(finding.get("fix").get("safe").asBoolean()).isTrue();
            assertThat(finding.get("fix").get("sql").get(0).asText())
                    .isEqualTo("GRANT SELECT ON \"public\".\"orders\" TO \"app\"");
        });
        assertThat(run.out() + run.err()).doesNotContain("hunter2");
    }

    @Test
    void shouldDeclareTheRowsOfPublishedTables() throws SQLException {
        postgres.execute(
                "create type public.place as (x int, y float8)",
                "create domain public.amount as numeric(12,2) not null",
                "create table public.\"Odd one\"(id bigint primary key, tags text[], doc jsonb, place public.place,"
                        + " total public.amount, secret text, twice int generated always as (1) stored)");

        assertThat(CliRun.of(home, "types", "--typescript", "postgresql://postgres@" + place))
                .satisfies(run -> {
                    assertThat(run.exitCode()).isEqualTo(3);
                    assertThat(run.err()).contains("no publication 'penstock'");
                });

        postgres.execute(
                "create publication mine for table public.orders, public.\"Odd one\" (id, tags, doc, place, total)");
        CliRun run =
                CliRun.of(home, "types", "--typescript", "--publication", "mine", "postgresql://postgres@" + place);

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(run.out()).isEqualTo("""
                export interface Tables {
                    'public.Odd one': {
                        id: number | string;
                        tags: (string | null)[] | null;
                        doc: unknown;
                        place: {x: number | null; y: number | null} | null;
                        total: string | null;
                    };
                    'public.orders': {
                        id: number;
                    };
                }
                """);
    }

    @Test
    void shouldDeclareAnEnumAsTheUnionOfItsLabels() throws SQLException {
        postgres.execute(
                "create type public.state as enum ('new', 'it''s paid')",
                "alter type public.state add value 'draft' before 'new'",
                "create type public.size as enum ('S', 'L')",
                "create domain public.fit as public.size",
                "create type public.box as (size public.size)",
                "create table public.parcels(state public.state primary key, sizes public.size[], fit public.fit,"
                        + " box public.box)",
                "create publication parcels for table public.parcels");

        CliRun run =
                CliRun.of(home, "types", "--typescript", "--publication", "parcels", "postgresql://postgres@" + place);

        assertThat(run.out()).as(run.err()).isEqualTo("""
                export interface Tables {
                    'public.parcels': {
                        state: 'draft' | 'new' | 'it\\'s paid';
                        sizes: ('S' | 'L' | null)[] | null;
                        fit: 'S' | 'L' | null;
                        box: {size: 'S' | 'L' | null} | null;
                    };
                }
                """);
    }
}

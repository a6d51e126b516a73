package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Finding.Status;
import dev.penstock.replicator.doctor.Fix;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Facts of a real server, and the effect of each fix. Runs on Postgres 14 and later. The server serves only these
 * tests: a slot waits for every open transaction, which is one of the facts.
 */
@Tag("slow")
class DoctorIT {

    private static TestPostgres postgres;

    private SourceHarness source;

    @BeforeAll
    static void start() throws IOException {
        postgres = TestPostgres.started();
    }

    @AfterAll
    static void stop() throws IOException {
        postgres.close();
    }

    @BeforeEach
    void open() throws SQLException {
        source = new SourceHarness(postgres);
        source.sql("create table t(id int primary key, note text)");
    }

    @AfterEach
    void close() throws SQLException {
        source.close();
    }

    private static List<String> found(Report report, Check check) {
        return report.findings().stream()
                .filter(finding -> finding.check() == check)
                .map(finding -> finding.status() + " " + finding.found())
                .toList();
    }

    private static Finding one(Report report, Check check) {
        List<Finding> findings = report.findings().stream()
                .filter(finding -> finding.check() == check)
                .toList();
        assertThat(findings).hasSize(1);
        return findings.get(0);
    }

    private boolean isAtLeast(int version) throws SQLException {
        return Integer.parseInt(source.ask("show server_version_num")) >= version;
    }

    private SourceConfig as(String user, SourceConfig was) {
        return was.withAccount(was.jdbcUrl(), user, () -> SourceHarness.PASSWORD);
    }

    @Test
    void shouldFindNothingWrongAndLeaveNothingBehind() throws SQLException {
        // given
        source.sql(
                "create publication penstock for table t",
                "grant usage on schema x to " + SourceHarness.ROLE,
                "grant select on t to " + SourceHarness.ROLE);

        // when
        Report report = Doctor.examine(source.config("x.t"));

        // then
        assertThat(report.count(Status.FAIL)).as(report.toString()).isZero();
        assertThat(report.unreachable()).isFalse();
        assertThat(report.server()).startsWith("Postgres 1");
        assertThat(found(report, Check.TABLES)).singleElement().asString().startsWith("OK 1 table; large values");
        assertThat(found(report, Check.SELECT_PRIVILEGE)).containsExactly("OK on 1 table");
        assertThat(found(report, Check.DRY_RUN)).singleElement().asString().startsWith("OK a message came back");
        assertThat(report.findings().get(report.findings().size() - 1).check()).isEqualTo(Check.DRY_RUN);
        assertThat(source.ask("select count(*) from pg_replication_slots where slot_name like 'penstock_doctor%'"))
                .isEqualTo("0");
        assertThat(report.toString()).doesNotContain(SourceHarness.PASSWORD);
    }

    @Test
    void shouldWakeAWalsenderThatMissedTheTestMessage() throws SQLException, IOException {
        // given
        source.sql("create publication penstock for table t");
        try (SleepingWalsender proxy = new SleepingWalsender(PostgresAddress.of(postgres))) {
            SourceConfig direct = source.config("x.t");

            // when
            Report report = Doctor.examine(
                    direct.withAccount(proxy.jdbcUrl(source.database), direct.user(), direct.password()));

            // then
            assertThat(found(report, Check.DRY_RUN)).singleElement().asString().startsWith("OK a message came back");
            assertThat(proxy.missedCommits()).isPositive();
        }
    }

    @Test
    void shouldApplyTheFixesThatTheRolesMay() throws SQLException {
        // given
        String plain = "plain_" + source.database;
        source.sql(
                "create role " + plain + " login password '" + SourceHarness.PASSWORD + "'",
                "grant connect on database " + source.database + " to " + plain);
        SourceConfig config = as(plain, source.config("x.t"));
        Report before = Doctor.examine(config);
        assertThat(one(before, Check.REPLICATION_PRIVILEGE).status()).isEqualTo(Status.FAIL);
        assertThat(found(before, Check.REPLICATION_CONNECTION))
                .singleElement()
                .asString()
                .startsWith("FAIL role");
        assertThat(one(before, Check.SELECT_PRIVILEGE).status()).isEqualTo(Status.WARN);
        assertThat(one(before, Check.DRY_RUN).status()).isEqualTo(Status.SKIPPED);

        // when: its own role lacks the privileges
        FixResult own = Doctor.apply(config, before.statements(Fix::safe));

        // then
        assertThat(own.refused())
                .extracting(FixResult.Refused::sql)
                .contains("ALTER ROLE \"" + plain + "\" REPLICATION");
        assertThat(own.refused())
                .extracting(FixResult.Refused::detail)
                .anyMatch(detail -> detail.contains("permission denied"));
        assertThat(Doctor.examine(config).findings())
                .filteredOn(finding -> finding.status() == Status.FAIL)
                .hasSameSizeAs(before.findings().stream()
                        .filter(finding -> finding.status() == Status.FAIL)
                        .toList());

        // when: an administrator has them
        FixResult ran = Doctor.apply(as("postgres", config), before.statements(Fix::safe));
        assertThat(ran.refused()).isEmpty();

        // then
        assertThat(ran.applied())
                .containsExactlyInAnyOrder(
                        "ALTER ROLE \"" + plain + "\" REPLICATION",
                        "CREATE PUBLICATION \"penstock\" FOR TABLE \"x\".\"t\"" + source.publicationOptions(),
                        "GRANT USAGE ON SCHEMA \"x\" TO \"" + plain + "\"",
                        "GRANT SELECT ON \"x\".\"t\" TO \"" + plain + "\"");
        Report after = Doctor.examine(config);
        assertThat(after.count(Status.FAIL)).as(after.toString()).isZero();
        assertThat(one(after, Check.DRY_RUN).status()).isEqualTo(Status.OK);
        source.sql("drop owned by " + plain, "drop role " + plain);
    }

    @Test
    void shouldSeeWhatPublishingWouldBreak() throws SQLException {
        // given
        source.sql(
                "create table bare(a int)",
                "create table late(id int primary key deferrable)",
                "create table full_row(a int)",
                "alter table full_row replica identity full",
                "create table by_index(a int not null, b int)",
                "create unique index by_index_a on by_index(a)",
                "alter table by_index replica identity using index by_index_a",
                "create unlogged table fast(id int primary key)",
                "create view v as select 1 as a",
                "create table parts(id int, a int) partition by range (a)",
                "create table parts_1 partition of parts for values from (0) to (10)",
                "create table sums(id int primary key, a int, b int generated always as (a + 1) stored)");

        // when
        Report report = Doctor.examine(source.config(
                "x.bare", "x.late", "x.full_row", "x.by_index", "x.fast", "x.v", "x.parts", "x.sums", "x.none"));

        // then
        assertThat(found(report, Check.TABLES).contains("WARN generated columns: x.sums.b"))
                .isEqualTo(!isAtLeast(180_000));
        assertThat(found(report, Check.TABLES))
                .filteredOn(found -> !found.equals("WARN generated columns: x.sums.b"))
                .containsExactly(
                        "FAIL no ordinary or partitioned tables: x.v",
                        "FAIL unlogged: x.fast",
                        "FAIL no usable replica identity (no primary key that is immediate, or REPLICA IDENTITY NOTHING):"
                                + " x.bare, x.late, x.parts_1");
        assertThat(found(report, Check.PUBLICATION))
                .containsExactly("FAIL no such table: x.none", "FAIL publication 'penstock' does not exist");
        assertThat(report.statements(Fix::runnable)).noneMatch(sql -> sql.contains("PUBLICATION"));
    }

    @Test
    void shouldNameTheUnloggedTablesOfAPublicationAndOfAPattern() throws SQLException {
        source.sql(
                "create table parts(id int primary key) partition by list (id)",
                "create table logged partition of parts for values in (1)",
                "create unlogged table fast partition of parts default",
                "create unlogged table scratch(id int primary key)");
        String[] expected = {"FAIL unlogged: x.fast", "WARN left out because they are unlogged: x.scratch"};

        Report ofPattern = Doctor.examine(source.config("x.*"));
        source.sql("create publication penstock for all tables");
        Report ofPublication = Doctor.examine(source.config());

        assertThat(found(ofPattern, Check.TABLES)).containsExactly(expected);
        assertThat(found(ofPublication, Check.TABLES)).containsExactly(expected);
    }

    @Test
    void shouldKnowWhatIsPublished() throws SQLException {
        // given
        source.sql(
                "create table parts(id int, a int, primary key (id, a)) partition by range (a)",
                "create table parts_1 partition of parts for values from (0) to (10)",
                "create table parts_2 partition of parts for values from (10) to (20)",
                "create publication penstock for table parts");

        // then: published by its leaves, and by its root
        assertThat(found(Doctor.examine(source.config("x.parts", "x.parts_1")), Check.PUBLICATION))
                .containsExactly("OK publication 'penstock' with 3 tables");
        source.sql("alter publication penstock set (publish_via_partition_root = true)");
        assertThat(found(Doctor.examine(source.config("x.parts_2")), Check.PUBLICATION))
                .singleElement()
                .asString()
                .startsWith("OK");
        source.sql("alter table parts replica identity full", "alter table parts_1 replica identity full");
        Finding mix = one(Doctor.examine(source.config()), Check.TABLES);
        assertThat(mix.status()).isEqualTo(Status.FAIL);
        assertThat(mix.fix().sql()).containsExactly("ALTER TABLE \"x\".\"parts_2\" REPLICA IDENTITY FULL");

        // when
        Report report = Doctor.examine(source.config("x.t"));

        // then
        assertThat(one(report, Check.PUBLICATION).fix().sql())
                .containsExactly("ALTER PUBLICATION \"penstock\" ADD TABLE \"x\".\"t\"");
        assertThat(Doctor.apply(as("postgres", source.config()), report.statements(Fix::safe))
                        .refused())
                .isEmpty();
        source.sql("alter publication penstock set (publish = 'insert')");
        assertThat(found(Doctor.examine(source.config("x.t")), Check.PUBLICATION))
                .containsExactly("WARN publication 'penstock' leaves out update, delete, truncate");
    }

    @Test
    void shouldSeeKeysAndNumbersThatNeedCare() throws SQLException {
        // given
        source.sql(
                "create collation nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)",
                "create domain nickname as text collate nocase",
                "create table odd(a interval[], b text collate nocase, c nickname, d numeric, e numeric[], f jsonb,"
                        + " primary key (a, b, c, d, e) include (f))",
                "create table ids(id bigint primary key, small bigint, note text)",
                "insert into ids select 653247040368672769 + n, n, 'note ' || n from generate_series(1, 9) n",
                "analyze ids",
                "create publication penstock for table t, odd, ids",
                "grant usage on schema x to " + SourceHarness.ROLE,
                "grant select on all tables in schema x to " + SourceHarness.ROLE);

        // then
        assertThat(found(Doctor.examine(source.config()), Check.TABLES))
                .containsExactly(
                        "WARN keys that slow ordered groups down: x.odd.a, x.odd.b, x.odd.c",
                        "WARN bigint values beyond 2^53: x.ids.id");
    }

    @Test
    void shouldSeeListsAndFiltersThatBreakUpdates() throws SQLException {
        assumeTrue(isAtLeast(150_000), "there are none before");

        // given
        source.sql(
                "create table l(id int primary key, a int)",
                "create table f(id int primary key, a int)",
                "create table g(id int primary key, a int)",
                "create publication penstock for table l(a), f where (id > 1 and a > 1), g where (id > 1)");

        // then
        assertThat(found(Doctor.examine(source.config()), Check.TABLES))
                .containsExactly(
                        "FAIL x.f cannot be updated, because it is in publication 'penstock' with a row filter on a, which its replica identity lacks",
                        "FAIL x.l cannot be updated, because it is in publication 'penstock' with a column list that leaves out id of its replica identity");
    }

    @Test
    void shouldSeeTheSlotAndWhoReadsIt() throws SQLException {
        // given
        source.stream("t");

        // when
        Report report = Doctor.examine(source.config("x.t"));

        // then
        assertThat(found(report, Check.SLOT))
                .singleElement()
                .asString()
                .contains("is read by 'penstock:c1u5ter-:n1:1'");
        assertThat(found(report, Check.DRY_RUN)).singleElement().asString().contains("one of its events");
        assertThat(source.log.events()).isEmpty();
    }

    @Test
    void shouldAskForAFailoverSlotUntilItIsOne() throws SQLException {
        assumeTrue(isAtLeast(170_000), "there are none before");
        // given: a standby, and a slot from before there was one
        source.stream("t").close();
        source.awaitInactive();
        failover(false);
        source.sql("select pg_create_physical_replication_slot('" + source.slot + "_standby')");
        try {
            Finding before = one(Doctor.examine(source.config()), Check.FAILOVER);
            assertThat(before.found()).contains("the slot is not a failover slot");
            assertThat(before.fix().text()).contains("ALTER_REPLICATION_SLOT \"" + source.slot + "\" (FAILOVER true)");

            // when: with the proposed fix
            failover(true);

            // then
            assertThat(one(Doctor.examine(source.config()), Check.FAILOVER).found())
                    .contains("the slot is a failover slot");
        } finally {
            source.dropSlot(source.slot + "_standby");
        }
    }

    private void failover(boolean wanted) throws SQLException {
        try (Connection replication = DriverManager.getConnection(
                        source.config().jdbcUrl()
                                + "?user=postgres&replication=database&preferQueryMode=simple&assumeMinServerVersion=14");
                Statement statement = replication.createStatement()) {
            statement.execute("ALTER_REPLICATION_SLOT \"" + source.slot + "\" (FAILOVER " + wanted + ")");
        }
    }

    @Test
    void shouldSeeOpenAndPreparedTransactionsAndSlotsThatNobodyReads() throws SQLException {
        // given
        source.sql(
                "select pg_create_logical_replication_slot('" + source.slot + "_other', 'test_decoding')",
                "create publication penstock for table t",
                "begin",
                "insert into t values (1)",
                "prepare transaction 'forgotten'");
        try {
            // when
            Report report = Doctor.examine(source.config());

            // then
            assertThat(found(report, Check.OPEN_TRANSACTIONS))
                    .singleElement()
                    .asString()
                    .startsWith("WARN prepared 'forgotten' of postgres in " + source.database);
            assertThat(found(report, Check.OTHER_SLOTS))
                    .singleElement()
                    .asString()
                    .contains(source.slot + "_other");
            assertThat(found(report, Check.DRY_RUN))
                    .singleElement()
                    .asString()
                    .startsWith("WARN creating a temporary slot");
        } finally {
            source.sql("rollback prepared 'forgotten'");
            source.dropSlot(source.slot + "_other");
        }
    }

    @Test
    void shouldSayThatThereIsNobodyOrThatTheRoleIsRefused() {
        SourceConfig config = source.config("x.t");
        SourceConfig nowhere = new SourceConfig(
                "main",
                "jdbc:postgresql://localhost:1/shop",
                "app",
                () -> "s3cret",
                "penstock",
                "penstock",
                List.of(),
                "",
                "doctor",
                config.limits(),
                false,
                SettingValues.NONE);
        Report unreachable = Doctor.examine(nowhere);
        assertThat(unreachable.unreachable()).isTrue();
        assertThat(unreachable.findings()).hasSize(20);
        assertThat(unreachable.toString()).doesNotContain("s3cret");
        Report refused = Doctor.examine(as("nobody_here", config));
        assertThat(refused.unreachable()).isFalse();
        assertThat(one(refused, Check.CONNECTION).status()).isEqualTo(Status.FAIL);
    }

    @Test
    void shouldSeeAWalLevelThatIsNotEnough() throws IOException, SQLException {
        try (TestPostgres replica = TestPostgres.started("wal_level=replica");
                Connection connection = replica.connect();
                Statement statement = connection.createStatement()) {
            statement.execute("create table public.t(id int primary key)");
            statement.execute("create publication penstock for table public.t");
            SourceConfig elsewhere = source.config("public.t")
                    .withAccount("jdbc:postgresql://localhost:" + replica.port() + "/postgres", "postgres", () -> "");
            Report report = Doctor.examine(elsewhere);
            List<SetupProblem> problems = SourcePreflight.examine(elsewhere).problems();
            if (isAtLeast(190_000)) {
                assertThat(found(report, Check.DRY_RUN))
                        .singleElement()
                        .asString()
                        .startsWith("OK a message came back");
                assertThat(problems).isEmpty();
            } else {
                assertThat(found(report, Check.WAL_LEVEL)).containsExactly("FAIL replica, expected logical");
                assertThat(found(report, Check.DRY_RUN)).containsExactly("SKIPPED first fix check 4, wal_level");
                assertThat(problems).extracting(SetupProblem::code).containsExactly("wal_level");
                assertThat(problems.get(0).detail()).contains("ALTER SYSTEM SET wal_level = logical");
            }
        }
    }
}

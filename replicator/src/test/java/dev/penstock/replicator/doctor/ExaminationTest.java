package dev.penstock.replicator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.doctor.DatabaseState.DryRun;
import dev.penstock.replicator.doctor.DatabaseState.Link;
import dev.penstock.replicator.doctor.DatabaseState.OpenTransaction;
import dev.penstock.replicator.doctor.DatabaseState.OtherSlot;
import dev.penstock.replicator.doctor.DatabaseState.Replication;
import dev.penstock.replicator.doctor.DatabaseState.Role;
import dev.penstock.replicator.doctor.DatabaseState.StandbySlot;
import dev.penstock.replicator.doctor.Finding.Status;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Findings about server, role, connection, limits, standbys and the dry run. */
class ExaminationTest {

    private final HealthyDatabase made = new HealthyDatabase();

    /** Only finding of the check; fails if another check has a finding too. */
    private Finding bad(Check check, Status status) {
        List<Finding> findings = made.only(check);
        assertThat(findings).extracting(Finding::status).containsExactly(status);
        Finding finding = findings.get(0);
        assertThat(finding.found()).isNotEmpty();
        assertThat(finding.why()).isNotEmpty();
        assertThat(finding.fix().text() + finding.fix().sql()).isNotEqualTo("[]");
        return finding;
    }

    @Test
    void shouldFindAllWell() {
        assertThat(made.findings()).extracting(Finding::status).containsOnly(Status.OK);
        assertThat(made.findings())
                .extracting(finding -> finding.check().number())
                .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19);
    }

    @Test
    void shouldSeePoolersByHostAndByAnswer() {
        // given
        made.target = new Target(
                "ep-cool-1-pooler.eu.aws.neon.tech", "app", "s", "p", List.of(), "", 15_000, SettingValues.NONE);

        // then
        assertThat(bad(Check.CONNECTION, Status.FAIL).fix().text()).contains("ep-cool-1.eu.aws.neon.tech");
        made.target = new Target(
                "aws-0-eu.pooler.supabase.com", "app.abcd", "s", "p", List.of(), "", 15_000, SettingValues.NONE);
        assertThat(bad(Check.CONNECTION, Status.FAIL).fix().text()).contains("db.abcd.supabase.co:5432, as role app");
        made.target = new Target("db.example", "app", "s", "p", List.of(), "", 15_000, SettingValues.NONE);
        made.link = new Link(List.of("10.0.0.1"), Optional.empty(), "PostgreSQL 18.6", "4.5.1", "TLSv1.3");
        assertThat(bad(Check.CONNECTION, Status.FAIL).found()).contains("4.5.1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "PostgreSQL 11.2-YB-2.21.0.0-b0 on x86_64",
                "CockroachDB CCL v24.1.0",
                "PostgreSQL 8.0.2 on i686, Redshift 1.0.7"
            })
    void shouldRefuseWhatOnlySpeaksLikePostgres(String product) {
        Link link = new Link(List.of("10.0.0.1"), Optional.empty(), product, "", "TLSv1.3");
        List<Finding> findings = Examination.ofLink(made.target, link);
        assertThat(findings.get(0).status()).isEqualTo(Status.FAIL);
        assertThat(findings.get(0).found()).isEqualTo(product);
        assertThat(findings.subList(1, findings.size()))
                .extracting(Finding::status)
                .hasSize(19)
                .containsOnly(Status.SKIPPED);
    }

    @Test
    void shouldDistinguishAnUnreachableServerFromOneThatRefuses() {
        Refusal silent = new Refusal("unreachable", Failure.of("cannot connect"));
        Link four = new Link(List.of("10.0.0.1"), Optional.of(silent), "", "", "");
        Link six = new Link(List.of("2a05:d014::1"), Optional.of(silent), "", "", "");
        Link none = new Link(List.of(), Optional.of(silent), "", "", "");
        Link refused =
                new Link(List.of(), Optional.of(new Refusal("authentication_failed", Failure.of("no"))), "", "", "");

        assertThat(Examination.isUnreachable(four)).isTrue();
        assertThat(Examination.isUnreachable(refused)).isFalse();
        assertThat(remedy(four)).contains("firewall");
        assertThat(remedy(six)).contains("IPv6");
        assertThat(remedy(none)).contains("cannot be resolved");
        assertThat(remedy(refused)).doesNotContain("resolved");
    }

    private String remedy(Link link) {
        return Examination.ofLink(made.target, link).get(0).fix().text();
    }

    @Test
    void shouldWarnOfAnUnencryptedConnection() {
        made.link = new Link(List.of("10.0.0.1"), Optional.empty(), "PostgreSQL 18.6", "", "");
        assertThat(bad(Check.CONNECTION, Status.WARN).fix().text()).contains("sslmode=verify-full");
        made.target = new Target("localhost", "app", "s", "p", List.of(), "", 15_000, SettingValues.NONE);
        assertThat(made.of(Check.CONNECTION).status()).isEqualTo(Status.OK);
    }

    @ParameterizedTest
    @CsvSource({
        "130020, pgoutput",
        "140017, silently",
        "150012, silently",
        "160008, silently",
        "170004, silently",
        "140018, want of memory",
        "150013, want of memory",
        "160009, want of memory",
        "170005, want of memory"
    })
    void shouldRefuseVersionsThatLoseChangesOrCannotGoOn(int version, String why) {
        made.version = version;
        assertThat(made.of(Check.SERVER_VERSION).status()).isEqualTo(Status.FAIL);
        assertThat(made.of(Check.SERVER_VERSION).found()).contains("expected Postgres 14.19");
        assertThat(made.of(Check.SERVER_VERSION).why()).contains(why);
    }

    @ParameterizedTest
    @ValueSource(ints = {140_019, 150_014, 160_010, 170_006, 180_000, 190_001})
    void shouldTakeVersionsThatDoNot(int version) {
        made.version = version;
        assertThat(made.of(Check.SERVER_VERSION).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldRefuseAStandby() {
        made.inRecovery = true;
        assertThat(bad(Check.RECOVERY, Status.FAIL).fix().text()).contains("primary");
        made.version = 150_014;
        assertThat(bad(Check.RECOVERY, Status.FAIL).why()).contains("before Postgres 16");
    }

    @Test
    void shouldSayForEachVendorHowLogicalReplicationIsSwitchedOn() {
        made.walLevel = "replica";
        assertThat(bad(Check.WAL_LEVEL, Status.FAIL).fix())
                .isEqualTo(Fix.onRequest(
                        "run this, then restart Postgres", List.of("ALTER SYSTEM SET wal_level = logical")));
        made.vendor = Vendor.NEON;
        assertThat(bad(Check.WAL_LEVEL, Status.FAIL).fix().text()).contains("cannot be undone");
        made.vendor = Vendor.RDS;
        assertThat(bad(Check.WAL_LEVEL, Status.FAIL).fix().text()).contains("rds.logical_replication");
        made.vendor = Vendor.CLOUD_SQL;
        assertThat(bad(Check.WAL_LEVEL, Status.FAIL).fix().text()).contains("cloudsql.logical_decoding");
        assertThat(made.of(Check.WAL_LEVEL).fix().sql()).isEmpty();
    }

    /** Up to 18 it takes a restart. */
    @Test
    void shouldLeaveItToPostgresToSwitchLogicalDecodingOn() {
        made.version = 190_000;
        made.walLevel = "replica";
        assertThat(made.of(Check.WAL_LEVEL).status()).isEqualTo(Status.OK);
        made.walLevel = "minimal";
        assertThat(made.of(Check.WAL_LEVEL).status()).isEqualTo(Status.FAIL);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SELF_HOSTED")
    void shouldProposeNothingThatAHostedServerDoesNotAllow(Vendor vendor) {
        made.vendor = vendor;
        made.usedSlots = 10;
        made.usedWalSenders = 10;
        made.slotKeepBytes = -1;
        made.idleSlotSeconds = 60;
        made.synchronousStandbyNames = "*";
        made.standbySlots.add(new StandbySlot("standby", true));

        List<Fix> fixes = made.findings().stream().map(Finding::fix).toList();

        assertThat(fixes)
                .flatExtracting(Fix::sql)
                .noneMatch(sql -> sql.contains("ALTER SYSTEM") || sql.contains("reload"));
        assertThat(fixes).extracting(Fix::text).anyMatch(text -> text.endsWith(" set max_slot_wal_keep_size = '50GB'"));
    }

    @Test
    void shouldNameTheGrantThatLetsARoleReplicate() {
        made.role = new Role(false, false, false, true, true);
        assertThat(bad(Check.REPLICATION_PRIVILEGE, Status.FAIL).fix())
                .isEqualTo(Fix.safe("ALTER ROLE \"app\" REPLICATION"));
        made.vendor = Vendor.AURORA;
        assertThat(made.of(Check.REPLICATION_PRIVILEGE).fix()).isEqualTo(Fix.safe("GRANT rds_replication TO \"app\""));
        made.role = new Role(false, false, true, true, true);
        assertThat(made.of(Check.REPLICATION_PRIVILEGE).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldPassOnWhyThereIsNoReplicationConnection() {
        made.replication = new Replication(
                Optional.of(new Refusal("authentication_failed", Failure.of("no pg_hba.conf entry"))),
                "",
                0,
                OptionalLong.empty());
        Finding finding = made.of(Check.REPLICATION_CONNECTION);
        assertThat(finding.status()).isEqualTo(Status.FAIL);
        assertThat(finding.found()).contains("no pg_hba.conf entry");
        assertThat(finding.fix().text()).contains("pg_hba.conf");
        made.replication = new Replication(
                Optional.of(new Refusal("too_many_connections", Failure.of("raise it"))), "", 0, OptionalLong.empty());
        assertThat(made.of(Check.REPLICATION_CONNECTION).fix()).isEqualTo(Fix.NONE);
        assertThat(made.of(Check.WAL_SENDER_TIMEOUT).status()).isEqualTo(Status.SKIPPED);
    }

    @Test
    void shouldCountFreeSlotsAndWalsenders() {
        made.usedSlots = 10;
        assertThat(bad(Check.FREE_SLOTS, Status.FAIL).fix().sql())
                .containsExactly("ALTER SYSTEM SET max_replication_slots = 15");
        made.slot = Optional.of(HealthyDatabase.slotOf("penstock:c:n1:4"));
        assertThat(made.of(Check.FREE_SLOTS).status()).isEqualTo(Status.OK);
        made.slot = Optional.empty();
        made.usedSlots = 1;
        made.usedWalSenders = 10;
        assertThat(bad(Check.FREE_SLOTS, Status.FAIL).fix().sql())
                .containsExactly("ALTER SYSTEM SET max_wal_senders = 15");
        made.usedSlots = 10;
        assertThat(made.of(Check.FREE_SLOTS).fix().sql())
                .containsExactly(
                        "ALTER SYSTEM SET max_replication_slots = 15", "ALTER SYSTEM SET max_wal_senders = 15");
    }

    @Test
    void shouldWarnOfASlotWithoutLimitAndOfOneThatIsEasilyLost() {
        made.slotKeepBytes = -1;
        assertThat(bad(Check.SLOT_LIMITS, Status.WARN).why()).contains("disk is full");
        made.slotKeepBytes = 64L << 20;
        assertThat(bad(Check.SLOT_LIMITS, Status.WARN).found()).contains("64 MiB");
        made.idleSlotSeconds = 3_600;
        assertThat(made.only(Check.SLOT_LIMITS)).extracting(Finding::status).containsExactly(Status.WARN, Status.WARN);
    }

    @Test
    void shouldEvaluateTheEffectiveTimeout() {
        made.replication = new Replication(Optional.empty(), "7", 1, OptionalLong.of(0));
        assertThat(bad(Check.WAL_SENDER_TIMEOUT, Status.FAIL).found()).contains("we set 15000 ms");
        made.target = new Target("db.example", "app", "s", "penstock", List.of(), "", 2_000, SettingValues.NONE);
        made.replication = new Replication(Optional.empty(), "7", 1, OptionalLong.of(2_000));
        bad(Check.WAL_SENDER_TIMEOUT, Status.WARN);
    }

    @Test
    void shouldShowOpenTransactionsAndNeverEndThem() {
        made.openTransactions.add(new OpenTransaction("prepared 'x'", "app in shop", 90_000, "ROLLBACK PREPARED 'x'"));
        Finding finding = bad(Check.OPEN_TRANSACTIONS, Status.WARN);
        assertThat(finding.found()).isEqualTo("prepared 'x' of app in shop since 90000 s");
        assertThat(finding.fix().safe()).isFalse();
        made.openTransactions.clear();
        made.role = new Role(false, true, false, false, false);
        assertThat(made.of(Check.OPEN_TRANSACTIONS).found()).contains("pg_read_all_stats");
    }

    @Test
    void shouldNoteStandbys() {
        made.synchronousStandbyNames = "ANY 1 (a, b)";
        assertThat(bad(Check.SYNCHRONOUS_STANDBYS, Status.WARN).why()).contains("before its row is visible");
        assertThat(bad(Check.SYNCHRONOUS_STANDBYS, Status.WARN).fix().sql())
                .first()
                .asString()
                .contains("synchronized_standby_slots");
        made.synchronizedStandbySlots = "phys";
        made.standbySlots.add(new StandbySlot("phys", true));
        made.slot = Optional.of(new DatabaseState.Slot(
                "pgoutput", "shop", false, false, true, false, "reserved", "", 77, "penstock:c:n1:4"));
        assertThat(made.of(Check.SYNCHRONOUS_STANDBYS).status()).isEqualTo(Status.OK);
        made.synchronousStandbyNames = "ANY 1 (*)";
        assertThat(bad(Check.SYNCHRONOUS_STANDBYS, Status.FAIL).why()).contains("commits wait for it");
    }

    @Test
    void shouldAskForAFailoverSlotWhereThereIsAStandby() {
        made.standbySlots.add(new StandbySlot("phys", true));
        assertThat(bad(Check.FAILOVER, Status.WARN).fix().text()).doesNotContain("ALTER_REPLICATION_SLOT");
        made.slot = Optional.of(HealthyDatabase.slotOf("penstock:c:n1:4"));
        Finding finding = bad(Check.FAILOVER, Status.WARN);
        assertThat(finding.fix().text()).contains("ALTER_REPLICATION_SLOT \"penstock\" (FAILOVER true)");
        assertThat(finding.fix().sql()).contains("ALTER SYSTEM SET synchronized_standby_slots = 'phys'");
        made.version = 160_009;
        assertThat(made.of(Check.FAILOVER).status()).isEqualTo(Status.OK);
        made.version = 170_005;
        made.synchronizedStandbySlots = "phys";
        made.slot = Optional.of(new DatabaseState.Slot(
                "pgoutput", "shop", false, false, true, false, "reserved", "", 77, "penstock:c:n1:4"));
        assertThat(made.of(Check.FAILOVER).status()).isEqualTo(Status.OK);
    }

    /** The primary holds back every change for a standby that is down. */
    @Test
    void shouldFailWhereAStandbyIsWaitedForThatIsNotThere() {
        // given
        made.standbySlots.add(new StandbySlot("a", true));
        made.synchronizedStandbySlots = "a, \"gone\"";

        // then
        Finding finding = bad(Check.FAILOVER, Status.FAIL);
        assertThat(finding.found()).contains("names gone, which no standby reads");
        assertThat(finding.fix().sql()).contains("ALTER SYSTEM SET synchronized_standby_slots = 'a'");
        made.standbySlots.clear();
        made.standbySlots.add(new StandbySlot("gone", false));
        assertThat(bad(Check.FAILOVER, Status.FAIL).fix().sql())
                .contains("ALTER SYSTEM SET synchronized_standby_slots = ''");
    }

    @Test
    void shouldWarnOfClockEncodingAndSlotsThatNobodyReads() {
        made.clockAheadMillis = -61_000;
        assertThat(bad(Check.CLOCK, Status.WARN).found()).contains("61.0 s behind");
        made.clockAheadMillis = 0;
        made.encoding = "SQL_ASCII";
        bad(Check.ENCODING, Status.WARN);
        made.encoding = "LATIN1";
        made.otherSlots.add(new OtherSlot("busy", "shop", true, 5));
        made.otherSlots.add(new OtherSlot("forgotten", "shop", false, 30L << 30));
        Finding finding = bad(Check.OTHER_SLOTS, Status.WARN);
        assertThat(finding.found())
                .contains("forgotten (database shop, holds back 30 GiB)")
                .doesNotContain("busy");
        assertThat(finding.fix().sql()).containsExactly("SELECT pg_drop_replication_slot('forgotten')");
        assertThat(finding.fix().safe()).isFalse();
    }

    @Test
    void shouldMakeNoDryRunWhereItCannotWorkOrWouldBecomeAnEvent() {
        assertThat(obstacle()).isEmpty();
        made.walLevel = "replica";
        assertThat(obstacle()).contains("first fix check 4, wal_level");
        made.walLevel = "logical";
        made.slot = Optional.of(HealthyDatabase.slotOf("penstock:c:n1:4"));
        assertThat(obstacle().orElseThrow()).contains("one of its events");
        made.slot = Optional.empty();
        made.publication = Optional.empty();
        assertThat(obstacle().orElseThrow()).contains("no publication");
    }

    private Optional<String> obstacle() {
        return Examination.obstacleToDryRun(made.target, made.facts(), made.findings());
    }

    @Test
    void shouldEvaluateTheDryRun() {
        assertThat(Examination.ofDryRun(new DryRun(Optional.empty(), 12)).found())
                .contains("12 ms");
        Refusal blocked = new Refusal("slot_creation_blocked", Failure.of("waits"));
        assertThat(Examination.ofDryRun(new DryRun(Optional.of(blocked), 0)).status())
                .isEqualTo(Status.WARN);
        Refusal lost = new Refusal("no_round_trip", Failure.of("did not come back"));
        assertThat(Examination.ofDryRun(new DryRun(Optional.of(lost), 0)).status())
                .isEqualTo(Status.FAIL);
    }

    @ParameterizedTest
    @EnumSource(Vendor.class)
    void shouldSayHowLogicalDecodingIsTurnedOnAtEachVendor(Vendor vendor) {
        assertThat(vendor.walLevel().text()).isNotEmpty();
    }

    @Test
    void shouldKnowVendorsByHostAndByTheirRoles() {
        assertThat(Vendor.of("ep-x.eu-central-1.aws.neon.tech", Set.of(), false))
                .isEqualTo(Vendor.NEON);
        assertThat(Vendor.of("10.0.0.1", Set.of("rds_superuser"), false)).isEqualTo(Vendor.RDS);
        assertThat(Vendor.of("x.eu.rds.amazonaws.com", Set.of("rds_superuser"), true))
                .isEqualTo(Vendor.AURORA);
        assertThat(Vendor.of("10.0.0.1", Set.of("cloudsqlsuperuser"), false)).isEqualTo(Vendor.CLOUD_SQL);
        assertThat(Vendor.of("x.postgres.database.azure.com", Set.of(), false)).isEqualTo(Vendor.AZURE);
        assertThat(Vendor.of("db.abc.supabase.co", Set.of(), false)).isEqualTo(Vendor.SUPABASE);
        assertThat(Vendor.of("db.example", Set.of(), false)).isEqualTo(Vendor.SELF_HOSTED);
    }
}

package dev.penstock.replicator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Role;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.doctor.Finding.Status;
import dev.penstock.storage.model.IdentityAdvice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Findings about publication, tables and slot. */
class TableAndSlotChecksTest {

    private final HealthyDatabase made = new HealthyDatabase();

    private void only(Table... tables) {
        made.tables.clear();
        made.tables.addAll(List.of(tables));
    }

    @Test
    void shouldCreateAMissingPublicationOfTablesWithIdentity() {
        // given
        made.publication = Optional.empty();
        only(HealthyDatabase.unpublished("public.orders", true, "id"));
        made.role = new Role(false, true, false, true, true);

        // then
        Finding finding = made.of(Check.PUBLICATION);
        assertThat(finding.status()).isEqualTo(Status.WARN);
        assertThat(finding.fix())
                .isEqualTo(
                        Fix.safe(
                                "CREATE PUBLICATION \"penstock\" FOR TABLE \"public\".\"orders\" WITH (publish_generated_columns = stored)"));

        // when: the role has no privilege for it
        made.role = new Role(false, true, false, false, true);

        // then
        assertThat(made.of(Check.PUBLICATION).status()).isEqualTo(Status.FAIL);
        assertThat(made.of(Check.PUBLICATION).found()).contains("lacks CREATE on database 'shop'");
        only(HealthyDatabase.unpublished("public.orders", false, "id"));
        made.role = new Role(false, true, false, true, true);
        assertThat(made.of(Check.PUBLICATION).found()).contains("does not own public.orders");
    }

    @Test
    void shouldNeverCreateAPublicationThatBreaksTheApplicationsUpdates() {
        // given
        made.publication = Optional.empty();
        made.role = new Role(true, true, false, true, true);
        only(HealthyDatabase.unpublished("public.orders", true));

        // then
        assertThat(made.of(Check.PUBLICATION).fix().sql()).isEmpty();
        assertThat(made.of(Check.PUBLICATION).fix().safe()).isFalse();
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.FAIL);
        assertThat(made.of(Check.TABLES).fix().sql())
                .containsExactly("ALTER TABLE \"public\".\"orders\" REPLICA IDENTITY FULL");
        assertThat(made.of(Check.TABLES).fix().safe()).isFalse();
    }

    @Test
    void shouldNeverCreateAPublicationThatIsYoungerThanItsSlot() {
        made.publication = Optional.empty();
        made.role = new Role(true, true, false, true, true);
        only(HealthyDatabase.unpublished("public.orders", true, "id"));
        made.slot = Optional.of(HealthyDatabase.slotOf(""));
        assertThat(made.of(Check.PUBLICATION).status()).isEqualTo(Status.FAIL);
        assertThat(made.of(Check.PUBLICATION).fix().safe()).isFalse();
        assertThat(made.of(Check.PUBLICATION).fix().sql()).isEmpty();
    }

    @Test
    void shouldCreateAPublicationBesideASlotOfAnotherDatabase() {
        made.publication = Optional.empty();
        made.role = new Role(true, true, false, true, true);
        only(HealthyDatabase.unpublished("public.orders", true, "id"));
        made.slot = Optional.of(new Slot("pgoutput", "other", false, false, false, false, "reserved", "", 0, ""));

        assertThat(made.of(Check.PUBLICATION).found()).doesNotContain("slot");
        assertThat(made.of(Check.PUBLICATION).fix().sql()).isNotEmpty();
        assertThat(made.of(Check.SLOT).fix().text()).contains("--slot");
    }

    @Test
    void shouldAddWhatThePublicationLacks() {
        // given
        only(HealthyDatabase.unpublished("public.orders", true, "id"));

        // then
        Finding finding = made.of(Check.PUBLICATION);
        assertThat(finding.status()).isEqualTo(Status.FAIL);
        assertThat(finding.fix().sql())
                .containsExactly("ALTER PUBLICATION \"penstock\" ADD TABLE \"public\".\"orders\"");
        assertThat(finding.fix().safe()).isTrue();

        // when: on this release the statement itself loses changes
        made.version = 170_004;

        // then
        assertThat(made.of(Check.PUBLICATION).fix().safe()).isFalse();
    }

    @Test
    void shouldNameTablesThatDoNotExist() {
        only();
        made.publication = Optional.empty();
        assertThat(made.findings())
                .filteredOn(finding -> finding.check() == Check.PUBLICATION)
                .extracting(Finding::found)
                .containsExactly("no such table: public.orders", "publication 'penstock' does not exist");
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.SKIPPED);
    }

    @Test
    void shouldWarnOfOperationsThatAreNotPublished() {
        made.publication =
                Optional.of(new Publication(false, true, false, false, true, false, "", List.of(), Set.of(), false));
        assertThat(made.of(Check.PUBLICATION).found()).contains("leaves out update, delete");
        only(HealthyDatabase.table("public.orders", 'd'));
        assertThat(made.of(Check.TABLES).status()).as("nothing to identify").isEqualTo(Status.OK);
    }

    @Test
    void shouldTakeAnyIdentityThatWorks() {
        only(HealthyDatabase.table("public.orders", 'f'));
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.OK);
        only(HealthyDatabase.table("public.orders", 'i', "a", "b"));
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.OK);
        only(HealthyDatabase.table("public.orders", 'n'));
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.FAIL);
    }

    @Test
    void shouldNameEveryOddityOfTables() {
        // given
        only(
                odd("public.orders", 'v', false, List.of(), List.of(), false, false),
                odd("x.fast", 'r', true, List.of(), List.of(), false, false),
                odd("x.list", 'r', false, List.of("tenant"), List.of(), false, false),
                odd("x.rows", 'r', false, List.of(), List.of("region"), false, false),
                odd("x.rls", 'r', false, List.of(), List.of(), true, false),
                odd("x.parent", 'r', false, List.of(), List.of(), false, true));

        // then
        assertThat(made.only(Check.TABLES))
                .extracting(finding -> finding.status() + " " + finding.found())
                .containsExactly(
                        "FAIL no ordinary or partitioned tables: public.orders",
                        "FAIL unlogged: x.fast",
                        "FAIL x.list cannot be updated, because it is in publication 'penstock' with a column list that leaves out id of its replica identity",
                        "FAIL x.rows cannot be updated, because it is in publication 'penstock' with a row filter on region, which its replica identity lacks",
                        "WARN row-level security holds for role 'app': x.rls",
                        "WARN others inherit from x.parent");
    }

    @Test
    void shouldWarnOfLargeBigintsOnlyWhereTheyAreNumbers() {
        // given
        made.values = new DatabaseState.Values(List.of(), List.of("x.ids.id"));
        assertThat(made.of(Check.TABLES).found()).isEqualTo("bigint values beyond 2^53: x.ids.id");

        // when
        Target was = made.target;
        made.target = new Target(
                was.host(),
                was.user(),
                was.slot(),
                was.publication(),
                was.tables(),
                was.cluster(),
                was.walSenderTimeoutMillis(),
                SettingValues.NONE.with(CaptureSettings.BIGINT, "safe"));

        // then
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.OK);
    }

    private static Table odd(
            String name,
            char kind,
            boolean unlogged,
            List<String> listed,
            List<String> filtered,
            boolean rowSecurity,
            boolean children) {
        return new Table(
                name,
                kind,
                unlogged,
                'd',
                false,
                List.of(),
                HealthyDatabase.rejection(name, 'd', List.of("id"), listed, filtered, List.of()),
                children,
                rowSecurity,
                true,
                true,
                true,
                true,
                IdentityAdvice.NONE);
    }

    @Test
    void shouldWarnOfGeneratedColumnsThatAreNotSent() {
        only(new Table(
                "public.orders",
                'r',
                false,
                'd',
                true,
                List.of("total"),
                Optional.empty(),
                false,
                false,
                true,
                true,
                true,
                true,
                IdentityAdvice.NONE));
        assertThat(made.of(Check.TABLES).found()).contains("public.orders.total");
        assertThat(made.of(Check.TABLES).fix().sql())
                .containsExactly("ALTER PUBLICATION \"penstock\" SET (publish_generated_columns = stored)");
        made.publication =
                Optional.of(new Publication(false, true, true, true, true, false, "s", List.of(), Set.of(), false));
        assertThat(made.of(Check.TABLES).status()).isEqualTo(Status.OK);
        assertThat(made.of(Check.TABLES).found()).contains("'unchanged'");
    }

    @Test
    void shouldRefuseAnIdentityWithGeneratedColumnsThatAreNotSent() {
        only(new Table(
                "public.orders",
                'r',
                false,
                'f',
                false,
                List.of("total"),
                HealthyDatabase.rejection("public.orders", 'f', List.of("id"), List.of(), List.of(), List.of("total")),
                false,
                false,
                true,
                true,
                true,
                false,
                IdentityAdvice.NONE));

        assertThat(made.findings())
                .anySatisfy(
                        finding -> assertThat(finding.status() + " " + finding.found())
                                .isEqualTo(
                                        "FAIL public.orders cannot be updated, because it is in publication 'penstock' without the generated columns of its replica identity (total)"));
        // and: no fix publishes the table
        assertThat(made.of(Check.PUBLICATION).fix().safe()).isFalse();
    }

    @Test
    void shouldGrantWhatABackfillNeeds() {
        only(new Table(
                "x.orders",
                'r',
                false,
                'd',
                false,
                List.of(),
                Optional.empty(),
                false,
                false,
                false,
                false,
                true,
                true,
                IdentityAdvice.NONE));
        made.target =
                new Target("db.example", "app", "penstock", "penstock", List.of(), "", 15_000, SettingValues.NONE);
        Finding finding = made.of(Check.SELECT_PRIVILEGE);
        assertThat(finding.status()).isEqualTo(Status.WARN);
        assertThat(finding.fix())
                .isEqualTo(Fix.safe(
                        "GRANT USAGE ON SCHEMA \"x\" TO \"app\"", "GRANT SELECT ON \"x\".\"orders\" TO \"app\""));
    }

    @Test
    void shouldShortenLongLists() {
        only();
        for (int i = 0; i < 14; i++) {
            made.tables.add(HealthyDatabase.table("x.t" + i, 'd'));
        }
        assertThat(made.of(Check.TABLES).found()).endsWith("x.t9 and 4 more");
        assertThat(made.of(Check.TABLES).fix().sql()).hasSize(14);
    }

    @Test
    void shouldEvaluateAnExistingSlotByItsReader() {
        made.slot = Optional.of(HealthyDatabase.slotOf("penstock:c1u5ter-:n1:4"));
        assertThat(made.of(Check.SLOT).status()).isEqualTo(Status.OK);
        made.target =
                new Target("db", "app", "penstock", "penstock", List.of(), "c1u5ter-", 15_000, SettingValues.NONE);
        assertThat(made.of(Check.SLOT).status()).isEqualTo(Status.OK);
        made.target =
                new Target("db", "app", "penstock", "penstock", List.of(), "another-", 15_000, SettingValues.NONE);
        assertThat(made.of(Check.SLOT).status()).isEqualTo(Status.FAIL);
        made.slot = Optional.of(HealthyDatabase.slotOf("debezium"));
        assertThat(made.of(Check.SLOT).found()).contains("application_name 'debezium', pid 77");
        made.slot = Optional.of(HealthyDatabase.slotOf(""));
        assertThat(made.of(Check.SLOT).status()).isEqualTo(Status.WARN);
        assertThat(made.of(Check.SLOT).fix().sql())
                .as("a slot is never dropped")
                .isEmpty();
    }

    @Test
    void shouldEvaluateAnExistingSlotByItsState() {
        assertThat(slotFound("test_decoding", "shop", false, false, "reserved", ""))
                .contains("of plug-in 'test_decoding'");
        assertThat(slotFound("pgoutput", "other", false, false, "reserved", "")).contains("database 'other'");
        assertThat(slotFound("pgoutput", "shop", false, false, "lost", "")).contains("wal_status lost");
        assertThat(slotFound("pgoutput", "shop", false, false, "lost", "idle_timeout"))
                .contains("idle_timeout");
        made.inRecovery = true;
        assertThat(slotFound("pgoutput", "shop", false, true, "reserved", "")).contains("copy of one on the primary");
        made.inRecovery = false;
        assertThat(slotFound("pgoutput", "shop", false, true, "reserved", ""))
                .as("of a promoted server")
                .contains("exists, and nobody reads it");
        assertThat(slotFound("pgoutput", "shop", true, false, "reserved", "")).contains("two_phase");
        assertThat(slotFound("pgoutput", "shop", false, false, "unreserved", ""))
                .contains("about to be lost");
    }

    private String slotFound(
            String plugin, String database, boolean twoPhase, boolean synced, String walStatus, String lostBecause) {
        made.slot =
                Optional.of(new Slot(plugin, database, false, twoPhase, false, synced, walStatus, lostBecause, 0, ""));
        Finding finding = made.of(Check.SLOT);
        assertThat(finding.status()).isNotEqualTo(Status.OK);
        return finding.found();
    }
}

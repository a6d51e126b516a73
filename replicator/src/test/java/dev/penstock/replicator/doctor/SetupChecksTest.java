package dev.penstock.replicator.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.doctor.DatabaseState.Role;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Findings that prevent the set-up of a source. */
class SetupChecksTest {

    private final HealthyDatabase made = new HealthyDatabase();

    private List<String> codes(boolean standbyAllowed) {
        return Examination.ofSetup(made.target, made.facts(), standbyAllowed).stream()
                .map(Finding::code)
                .toList();
    }

    /** Before 16 it would be retried for ever. */
    @ParameterizedTest
    @CsvSource({
        "150014, false, false, ''",
        "150014, false, true, standby",
        "150014, true, true, standby",
        "160010, false, true, standby",
        "160010, true, true, ''"
    })
    void shouldTakeAStandbyOnlyWhereItDecodesAndIsMeant(int version, boolean allowed, boolean standby, String code) {
        made.version = version;
        made.inRecovery = standby;

        assertThat(codes(allowed)).isEqualTo(code.isEmpty() ? List.of() : List.of(code));
    }

    @ParameterizedTest
    @CsvSource({"180000, replica, wal_level", "190000, replica, ''", "190000, minimal, wal_level"})
    void shouldAskForTheWalLevelThatTheVersionNeeds(int version, String walLevel, String code) {
        made.version = version;
        made.walLevel = walLevel;

        assertThat(codes(false)).isEqualTo(code.isEmpty() ? List.of() : List.of(code));
    }

    @ParameterizedTest
    @CsvSource({"130020, FAIL", "140000, WARN", "160008, WARN", "160009, WARN", "160010, OK"})
    void shouldAcceptDecodingBugsButNoServerThatCannotBeRead(int version, Finding.Status status) {
        made.version = version;
        assertThat(made.of(Check.SERVER_VERSION).fix().text().contains("--accept-decoding-bugs"))
                .isEqualTo(status == Finding.Status.WARN);

        made.target = new Target(
                "db",
                "app",
                "penstock",
                "penstock",
                List.of(),
                "",
                15_000,
                SettingValues.NONE.with(CaptureSettings.ACCEPT_DECODING_BUGS, true));

        assertThat(made.of(Check.SERVER_VERSION).status()).isEqualTo(status);
        assertThat(codes(false).contains("server_version")).isEqualTo(status == Finding.Status.FAIL);
    }

    @Test
    void shouldNotAskForTheOwnerOfATableWhoseSchemaIsPublished() {
        made.publication = Optional.empty();
        made.role = new Role(false, true, false, true, true);
        made.tables.set(0, HealthyDatabase.unpublished("public.orders", false, "id"));
        assertThat(codes(false)).containsExactly("publication_missing");

        made.wholeSchemas = List.of("public");

        assertThat(codes(false)).isEmpty();
    }

    @Test
    void shouldCreateAPublicationOnlyOfTablesThatItMayPublish() {
        made.publication = Optional.empty();
        made.role = new Role(false, true, false, true, true);
        assertThat(codes(false)).isEmpty();

        made.tables.set(0, HealthyDatabase.unpublished("public.orders", true));
        assertThat(Examination.ofSetup(made.target, made.facts(), false))
                .singleElement()
                .satisfies(finding -> assertThat(finding.sentence())
                        .startsWith("publication 'penstock' does not exist, and ")
                        .endsWith("own UPDATEs and DELETEs of public.orders"));

        made.tables.clear();
        assertThat(codes(false)).containsExactly("table_missing");
    }

    /** Nodes of a new cluster look while another one of them creates publication and slot. */
    @Test
    void shouldNotBeStoppedByAnotherNodeThatSetsTheSourceUp() {
        made.publication = Optional.empty();
        made.role = new Role(false, true, false, true, true);
        made.slot = Optional.of(
                new Slot("pgoutput", "shop", true, false, true, false, "reserved", "", 77, "penstock:a:n2:1"));

        assertThat(codes(false)).isEmpty();
    }

    @Test
    void shouldStopAtASlotOfOthers() {
        made.slot = Optional.of(HealthyDatabase.slotOf("psql"));
        assertThat(codes(false)).containsExactly("slot_in_use");

        made.slot = Optional.of(new Slot("wal2json", "shop", false, false, true, false, "reserved", "", 0, ""));
        assertThat(codes(false)).containsExactly("slot_exists");
    }

    @Test
    void shouldNameEachObstacleOnce() {
        made.usedSlots = 10;
        made.role = new Role(false, false, false, false, true);

        assertThat(codes(false)).containsExactly("replication_privilege_missing", "too_many_slots");
    }
}

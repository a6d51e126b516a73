package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.slot.Removal.Kept;
import dev.penstock.replicator.setup.Doctor;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.SourceRemoval;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slots and publications that somebody else has created, or uses. */
@Tag("slow")
class AdoptionAndRemovalIT extends PostgresTestBase {

    private static final String PUBLISH = "create publication penstock for table t";
    private static final Kept NOTHING = new Kept(Optional.empty(), Optional.empty());

    @BeforeEach
    void haveATable() throws SQLException {
        source.sql("create table t(id int primary key)");
    }

    private static String slot(String name) {
        return "select pg_create_logical_replication_slot('" + name + "', 'pgoutput')";
    }

    private SourceConfig adopting() {
        return source.config().withAdoption(true);
    }

    private String refusal(SourceConfig config) {
        List<SetupProblem> problems = SourcePreflight.examine(config).problems();
        assertThat(problems).hasSize(1);
        return problems.get(0).detail();
    }

    @Test
    void shouldBeginWithTheChangesThatAnAdoptedSlotHolds() throws SQLException {
        source.sql(PUBLISH, slot(source.slot), "insert into t values (1)");

        assertThat(SourcePreflight.examine(adopting()).problems()).isEmpty();
        source.start(adopting(), source.log, 1);
        source.sql("delete from t");

        assertThat(source.events(2)).extracting(ChangeEvent::action).containsExactly(Action.INSERT, Action.DELETE);
    }

    @Test
    void shouldAdoptASlotOlderThanItsPublicationIfNothingChangedInBetween() throws SQLException {
        source.sql(slot(source.slot), PUBLISH, "insert into t values (1)");

        assertThat(SourcePreflight.examine(adopting()).problems()).isEmpty();
        source.start(adopting(), source.log, 1);

        assertThat(source.events(1)).extracting(ChangeEvent::action).containsExactly(Action.INSERT);
    }

    @Test
    void shouldRefuseASlotWithChangesFromBeforeItsPublicationUntilTheseAreGivenUp() throws SQLException {
        // given
        source.sql(slot(source.slot), "insert into t values (1)", PUBLISH, "insert into t values (2)");
        String advance = "SELECT pg_replication_slot_advance('" + source.slot + "', pg_current_wal_lsn())";

        // then
        assertThat(refusal(adopting())).contains("from before publication 'penstock' existed", advance);

        // when
        source.sql(advance);

        // then
        assertThat(SourcePreflight.examine(adopting()).problems()).isEmpty();
    }

    @Test
    void shouldRecordAGapForSuchChangesIfNoCheckHasSeenThem() throws SQLException {
        source.sql(slot(source.slot), "insert into t values (1)", PUBLISH);

        source.launch(adopting(), source.log, 1);

        assertThat(source.events(1)).extracting(ChangeEvent::action).containsExactly(Action.GAP);
    }

    @Test
    void shouldGoOnAfterThatGapIsAcceptedOnce() throws SQLException {
        // given
        source.sql(slot(source.slot), "insert into t values (1)", PUBLISH);
        Replicator replicator = source.launch(adopting(), source.log, 1);
        SourceHarness.awaitState(replicator, SourceStatus.State.STOPPED);

        // when
        replicator.acceptGap().orTimeout(30, TimeUnit.SECONDS).join();
        source.sql("insert into t values (2)");

        // then
        assertThat(source.events(2)).extracting(ChangeEvent::action).containsExactly(Action.GAP, Action.INSERT);
    }

    @Test
    void shouldAskForTheNameOfThePublicationIfItIsMissing() throws SQLException {
        source.sql("create publication crm for table t", slot(source.slot));

        assertThat(refusal(adopting())).contains("publication 'penstock' does not exist", "--publication");
    }

    @Test
    void shouldRefuseAPhysicalSlot() throws SQLException {
        source.sql(PUBLISH, "select pg_create_physical_replication_slot('" + source.slot + "')");
        try {
            assertThat(refusal(adopting())).contains("is a physical slot");
            assertThat(SourceRemoval.drop(source.config(), NOTHING, List.of()).slot())
                    .isPresent();
        } finally {
            source.dropSlot(source.slot);
        }
    }

    @Test
    void shouldRefuseATemporarySlot() throws SQLException {
        source.sql(PUBLISH, "select pg_create_logical_replication_slot('" + source.slot + "', 'pgoutput', true)");

        assertThat(refusal(adopting())).contains("it is temporary");
    }

    @Test
    void shouldNotAdoptASlotThatIsRead() throws SQLException {
        source.stream("t");
        SourceConfig stranger = adopting().withNode("another-cluster", "n1");
        FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);

        assertThat(refusal(stranger)).contains("is read by another consumer");
        SourceHarness.awaitCode(source.launch(stranger, log, 1), "slot_contested");
        assertThat(log.state()).isEmpty();
    }

    @Test
    void shouldWarnOfTablesThatAnExistingPublicationLacks() throws SQLException {
        source.sql(PUBLISH, "create table u(id int primary key)");

        assertThat(SourcePreflight.examine(source.config("x.t")).warnings()).isEmpty();
        assertThat(SourcePreflight.examine(source.config("x.t", "x.u")).warnings())
                .singleElement()
                .asString()
                .contains("lacks x.u,", "ALTER PUBLICATION");
    }

    @Test
    void shouldKeepAPublicationThatAnUnknownSlotMayRead() throws SQLException {
        // given
        String other = source.slot + "_other";
        source.sql(PUBLISH, slot(source.slot), slot(other));
        SourceConfig owner = source.config().withAccount(source.config().jdbcUrl(), "postgres", () -> "");

        // when
        Kept kept = SourceRemoval.drop(owner, NOTHING, List.of());

        // then
        assertThat(kept.slot()).isEmpty();
        assertThat(source.confirmed()).isEmpty();
        assertThat(kept.publication().orElseThrow()).contains("slot '" + other + "'");
        assertThat(source.ask("select count(*) from pg_publication")).isEqualTo("1");

        // when that slot is known to read another publication
        assertThat(SourceRemoval.drop(owner, NOTHING, List.of(other))).isEqualTo(NOTHING);
        assertThat(source.ask("select count(*) from pg_publication")).isEqualTo("0");
    }

    @Test
    void shouldKeepThePublicationOfAnotherRole() throws SQLException {
        source.sql(PUBLISH);

        assertThat(SourceRemoval.drop(source.config(), NOTHING, List.of())
                        .publication()
                        .orElseThrow())
                .contains("belongs to role 'postgres'", "DROP PUBLICATION");
    }

    @Test
    void shouldRecognizeAServerByAnyRole() {
        SourceConfig admin = source.config().withAccount(source.config().jdbcUrl(), "postgres", () -> "");

        assertThat(SourceRemoval.identify(source.config())).isPresent().isEqualTo(SourceRemoval.identify(admin));
    }

    @Test
    void shouldLeaveNoTestMessageInASlotThatIsToBeAdopted() throws SQLException {
        source.sql(PUBLISH, slot(source.slot));

        Doctor.examine(adopting());
        source.sql("insert into t values (1)");
        source.start(adopting(), source.log, 1);

        assertThat(source.events(1)).extracting(ChangeEvent::action).containsExactly(Action.INSERT);
    }
}

package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.Takeover;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AddedSourcesTest {

    private final MachineFixture f = new MachineFixture();

    private static SourceSetup setup(String url, String slot) {
        return new SourceSetup(
                url, "crm", slot, "penstock", List.of("public.leads"), "string", "", new byte[] {1, 2, 3});
    }

    private static void assertRejected(Reply reply, Rejection reason) {
        assertThat(reply)
                .isInstanceOfSatisfying(
                        Rejected.class,
                        rejected -> assertThat(rejected.reason()).isEqualTo(reason));
    }

    private List<AddedSource> added() {
        try (MachineView view = f.machine.openView()) {
            return view.addedSources();
        }
    }

    private Set<String> paused() {
        try (MachineView view = f.machine.openView()) {
            return view.pausedSources();
        }
    }

    @Test
    void shouldKeepWhatIsNotTakenOverUntilEachPartIs() {
        f.apply(new Command.RaiseFeatureLevel(6));
        f.apply(new HistoryCommand.PauseCluster(true));
        f.apply(new HistoryCommand.ClaimSlot("main", SlotClaim.CONTESTED));
        assertRejected(f.apply(new HistoryCommand.ClaimSlot("", SlotClaim.GRANTED)), Rejection.UNKNOWN_SOURCE);
        assertThat(takeover()).isEqualTo(new Takeover(true, Map.of("main", SlotClaim.CONTESTED)));

        f.apply(new HistoryCommand.ClaimSlot("main", SlotClaim.NONE));
        f.apply(new HistoryCommand.PauseCluster(false));
        f.apply(new HistoryCommand.PauseCluster(false));

        assertThat(takeover()).isEqualTo(Takeover.COMPLETE);
    }

    private Takeover takeover() {
        try (MachineView view = f.machine.openView()) {
            return view.takeover();
        }
    }

    @Test
    void shouldKeepAnAddedSourceAcrossARestart() {
        Reply reply = f.apply(new Command.PutSource("crm", setup("postgresql://a@one/crm", "penstock_crm")));

        f.restart();

        assertThat(reply).isEqualTo(new Reply.SourcesChanged(false));
        assertThat(added()).singleElement().satisfies(source -> {
            assertThat(source.name()).isEqualTo("crm");
            assertThat(source.revision()).isEqualTo(f.index);
            assertThat(source.setup())
                    .usingRecursiveComparison()
                    .isEqualTo(setup("postgresql://a@one/crm", "penstock_crm"));
        });
    }

    @Test
    void shouldTakeNewSettingsButNotAnotherDatabaseOfASourceThatWasReached() {
        // given
        f.apply(new Command.PutSource("crm", setup("postgresql://a@one/crm", "typo")));
        f.apply(new Command.PutSource("crm", setup("postgresql://a@one/crm", "penstock_crm")));
        f.apply(new Command.SourceIntent("crm", "crm", "penstock_crm", "penstock"));

        // when
        Reply moved = f.apply(new Command.PutSource("crm", setup("postgresql://a@two/crm", "penstock_crm")));
        Reply other = f.apply(new Command.PutSource("crm", setup("postgresql://a@two/crm", "another")));

        // then
        assertThat(moved).isEqualTo(new Reply.SourcesChanged(true));
        assertRejected(other, Rejection.SOURCE_CONFLICT);
        assertThat(added().get(0).setup().url()).isEqualTo("postgresql://a@two/crm");
    }

    /** The configured source has no row of its own, but can be paused. */
    @Test
    void shouldPauseWhatIsKnownAndNothingElse() {
        f.apply(new Command.SourceIntent("main", "shop", "slot", "pub"));
        f.apply(new Command.PutSource("crm", setup("postgresql://a@one/crm", "penstock_crm")));

        for (int again = 0; again < 2; again++) {
            f.apply(new Command.PauseSource("main", true));
            f.apply(new Command.PauseSource("crm", true));
            assertThat(paused()).containsExactly("crm", "main");
        }
        f.apply(new Command.PauseSource("main", false));
        f.apply(new Command.PauseSource("main", false));

        assertThat(paused()).containsExactly("crm");
        assertRejected(f.apply(new Command.PauseSource("none", true)), Rejection.UNKNOWN_SOURCE);
        assertRejected(f.apply(new Command.PauseSource("", true)), Rejection.UNKNOWN_SOURCE);
    }

    /** A source removed by mistake continues where it was, if its slot still exists. */
    @Test
    void shouldRemoveASourceAndKeepItsStreamAndPosition() {
        // given
        f.apply(new Command.PutSource("crm", setup("postgresql://a@one/crm", "penstock_crm")));
        Reply opened = f.apply(new Command.SourceIntent("crm", "crm", "penstock_crm", "penstock"));
        f.apply(new Command.PauseSource("crm", true));

        // when
        f.apply(new Command.RemoveSource("crm"));

        // then
        assertThat(added()).isEmpty();
        assertThat(paused()).isEmpty();
        assertThat(f.apply(new Command.SourceIntent("crm", "crm", "penstock_crm", "penstock")))
                .isEqualTo(opened);
        assertRejected(f.apply(new Command.RemoveSource("crm")), Rejection.UNKNOWN_SOURCE);
        assertRejected(f.apply(new Command.RemoveSource("")), Rejection.UNKNOWN_SOURCE);
    }

    @Test
    void shouldRefuseNonsenseAndTooMany() {
        f.checkEachStep = false;
        assertRejected(f.apply(new Command.PutSource("a.b", setup("u", "s"))), Rejection.MALFORMED);
        assertRejected(f.apply(new Command.PutSource("crm", setup("", "s"))), Rejection.MALFORMED);
        assertRejected(f.apply(new Command.PutSource("crm", setup("u", "s".repeat(3_000)))), Rejection.MALFORMED);
        for (int i = 0; i < AddedSourceHandler.MAX_SOURCES; i++) {
            f.apply(new Command.PutSource("s" + i, setup("u", "slot" + i)));
        }

        assertRejected(f.apply(new Command.PutSource("more", setup("u", "more"))), Rejection.SOURCE_CONFLICT);
        assertThat(f.apply(new Command.PutSource("s7", setup("u", "again")))).isEqualTo(new Reply.SourcesChanged(true));
    }
}

package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.gaps.TakeoverCheck;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class SourceOpenerTest {

    private final FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);
    private final FakeWalsender walsender = new FakeWalsender(new SplittableRandom(1), confirmed -> {});

    private SourceOpener.Opened open() throws SourceFault {
        SourceOpener opener = new SourceOpener(
                SourceLoopFixture.config(),
                log,
                walsender.serverFor("penstock:cluster:n1:1").connect(),
                new TakeoverCheck(SourceLoopFixture.config(), log, ReaderName.of("cluster", "n1", 1)),
                () -> {});
        SourceOpener.Opened opened = null;
        while (opened == null) {
            opened = opener.step(0);
        }
        return opened;
    }

    /** The first check of the slot was good, and its stream is too: only it lacks changes. */
    @Test
    void shouldSeeThatAnotherReaderMovedTheSlotJustBeforeItsStream() throws SourceFault {
        // given
        open();
        walsender.cut();
        walsender.commitSomething();

        // when
        walsender.overtaken = true;

        // then
        assertThatThrownBy(this::open)
                .isInstanceOfSatisfying(
                        SourceFault.Gap.class, gap -> assertThat(gap.code()).isEqualTo("slot_advanced"));
    }
}

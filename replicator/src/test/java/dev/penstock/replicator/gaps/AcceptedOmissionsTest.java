package dev.penstock.replicator.gaps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import org.junit.jupiter.api.Test;

class AcceptedOmissionsTest {

    private static final Lsn START = new Lsn(100);
    private static final Lsn LATER = new Lsn(200);
    private static final Lsn END = new Lsn(300);
    private static final SourcePosition GAP = new SourcePosition(1, START, 0);
    private static final SourcePosition CHANGE = new SourcePosition(2, new Lsn(150), 0);

    private final AcceptedOmissions accepted = new AcceptedOmissions(inEpoch(2), END);

    private static SourceState inEpoch(int epoch) {
        return SourceState.intended("main", 1, "db", "slot", "pub").ready(epoch, "slot", "1", 1, START);
    }

    @Test
    void shouldCoverNothingBeforeAGapWasAccepted() {
        assertThat(new AcceptedOmissions(inEpoch(1), END).cover(SourcePosition.ORIGIN, START, START))
                .isFalse();
    }

    @Test
    void shouldCoverOnlyChangesFromBeforeTheConnection() {
        assertThat(accepted.cover(GAP, LATER, LATER)).isTrue();
        assertThat(accepted.cover(GAP, START, END)).isFalse();
    }

    @Test
    void shouldCoverNothingAfterAWholeTransactionWasStored() {
        assertThat(accepted.cover(CHANGE, START, START)).isTrue();
        assertThat(accepted.cover(CHANGE, LATER, LATER)).isFalse();
    }

    @Test
    void shouldCoverNothingIfAnEarlierConnectionHasMovedTheBound() {
        SourceState idle = inEpoch(2).movedTo(GAP, true, LATER);

        assertThat(new AcceptedOmissions(idle, END).cover(GAP, LATER, LATER)).isFalse();
    }
}

package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.gaps.ReaderName.Verdict;
import dev.penstock.replicator.gaps.TakeoverCheck;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.SlotClaim;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class TakeoverCheckTest extends SourceLoopFixture {

    private Verdict verdict(String reader) {
        return new TakeoverCheck(config(), log, ReaderName.of("shop-events", "n2", 7, log.history)).evaluate(reader);
    }

    private void begin(ClusterHistory.Kind kind, ClusterHistory.Ancestor... ancestors) {
        log.history = Optional.of(new ClusterHistory(new UUID(0, 0xab), "shop-events", kind, 1, 1, List.of(ancestors)));
    }

    @Test
    void shouldKnowItsLeadersFromBeforeAndAfterAnUpgrade() {
        begin(ClusterHistory.Kind.UPGRADED);

        assertThat(verdict("penstock:shop-eve:n1:6")).isEqualTo(Verdict.PREDECESSOR);
        assertThat(verdict("penstock:shop-eve:n1:6:0000000000ab")).isEqualTo(Verdict.PREDECESSOR);
        assertThat(verdict("penstock:shop-eve:n1:8:0000000000ab")).isEqualTo(Verdict.SUCCESSOR);
        assertThat(verdict("penstock:shop-eve:n1:6:0000000000cd")).isEqualTo(Verdict.FOREIGN);
    }

    @Test
    void shouldNeverTakeAReaderWithoutAHistoryForThePredecessorOfARestoredCluster() {
        begin(ClusterHistory.Kind.RESTORED, new ClusterHistory.Ancestor(Optional.empty(), "shop-events-1", 0));

        assertThat(verdict("penstock:shop-eve:n1:6")).isEqualTo(Verdict.FOREIGN);
        assertThat(verdict("penstock:shop-eve:n1:6:0000000000ab")).isEqualTo(Verdict.PREDECESSOR);
        assertThat(ReaderName.of("shop-events", "n".repeat(64), 7, log.history).toString())
                .hasSize(63)
                .endsWith(":7:0000000000ab");
    }

    @Test
    void shouldTakeASlotThatNobodyHasReadForThirtySeconds() {
        stream();
        log.claim = SlotClaim.UNCHECKED;
        walsender.cut();

        pass(29);
        assertThat(walsender.isRead()).isFalse();
        pass(10);

        assertThat(walsender.isRead()).isTrue();
        assertThat(log.claim).isEqualTo(SlotClaim.NONE);
    }
}

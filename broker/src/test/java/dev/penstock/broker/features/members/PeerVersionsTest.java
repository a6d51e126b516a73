package dev.penstock.broker.features.members;

import static dev.penstock.storage.model.Feature.LOWEST_SERVED_LEVEL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.start.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PeerVersionsTest {
    private static final int OLD = LOWEST_SERVED_LEVEL - 1;
    private static final UUID ID = new UUID(1, 2);

    private static Introduction peer(String id, int level, int appliedLevel) {
        PeerReport report = new PeerReport(PeerReport.State.FORMED, "c1", id, ID, Map.of(), ID);
        return new Introduction(
                report, level, appliedLevel, Optional.empty(), true, false, -1, List.of(), Optional.empty());
    }

    private static PeerVersions beside(Introduction... others) {
        return new PeerVersions("n1", () -> OLD, List.of(others));
    }

    @Test
    void shouldRefuseBesideAnOldNodeEvenIfAMajorityIsNew() {
        PeerVersions versions = beside(peer("n2", LOWEST_SERVED_LEVEL, OLD), peer("n3", OLD, OLD));

        assertThat(versions.refusal().orElseThrow()).hasMessageStartingWith("Node n1 cannot run beside n3, because");
        assertThat(versions.allowRaise(3)).isFalse();
    }

    @Test
    void shouldRaiseOnlyIfAMajorityHasAnswered() {
        Introduction upgraded = peer("n2", LOWEST_SERVED_LEVEL, OLD);

        assertThat(beside().refusal()).isEmpty();
        assertThat(beside().allowRaise(1)).isTrue();
        assertThat(beside().allowRaise(2)).isFalse();
        assertThat(beside().allowRaise(3)).isFalse();
        assertThat(beside(upgraded).allowRaise(3)).isTrue();
        assertThat(beside(upgraded).allowRaise(4)).isFalse();
    }

    @Test
    void shouldNotGiveWayToAForgottenNodeOnceTheLevelIsRaised() {
        Introduction forgotten = peer("n3", OLD, OLD);

        assertThat(new PeerVersions("n1", () -> LOWEST_SERVED_LEVEL, List.of(forgotten)).refusal())
                .isEmpty();
        assertThat(beside(peer("n2", LOWEST_SERVED_LEVEL, LOWEST_SERVED_LEVEL), forgotten)
                        .refusal())
                .isEmpty();
    }
}

package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** The node n1 leads, and time passes only while the transfer sleeps. */
class LeaderTransferTest {

    private static final ChangeRules HEALTHY = ChangeRulesTest.cluster(3, "n1", "n2", "n3");
    private static final ChangeRules WITHOUT_N2 = ChangeRulesTest.cluster(3, "n1", "n3");

    private Duration elapsed = Duration.ZERO;
    private String leader = "n1";

    private void transfer(String id, Supplier<ChangeRules> rules) {
        Poller poller = new Poller(() -> elapsed.toNanos(), nanos -> elapsed = elapsed.plusNanos(nanos));
        new LeaderTransfer("n1", rules, nodes -> leader = String.join(",", nodes), () -> Optional.of(leader), poller)
                .to(id);
    }

    @Test
    void shouldNotWaitForAMemberThatIsInStep() {
        transfer("n3", () -> WITHOUT_N2);

        assertThat(leader).isEqualTo("n3");
        assertThat(elapsed).isZero();
    }

    @Test
    void shouldWaitUntilAMemberThatHasComeBackIsInStep() {
        transfer("n2", () -> elapsed.toSeconds() < 9 ? WITHOUT_N2 : HEALTHY);

        assertThat(leader).isEqualTo("n2");
        assertThat(elapsed).hasSeconds(9);
    }

    @Test
    void shouldRefuseAMemberThatIsNotInStepAfterTenSeconds() {
        assertThatThrownBy(() -> transfer("n2", () -> WITHOUT_N2))
                .isInstanceOfSatisfying(
                        Refused.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.MEMBER_CHANGE_REFUSED))
                .hasMessageContaining("n2 is down or behind");

        assertThat(leader).isEqualTo("n1");
        assertThat(elapsed).hasSeconds(10);
    }

    @Test
    void shouldRefuseAMemberThatWouldHandOverAtOnce() {
        ChangeRules rules = new ChangeRules("c1", HEALTHY.members(), HEALTHY.inStep(), Map.of("n2", "n2 has no room"));

        assertThatThrownBy(() -> transfer("n2", () -> rules)).hasMessageContaining("n2 has no room");

        assertThat(leader).isEqualTo("n1");
    }

    /** Another question could find a busy member slow again. */
    @Test
    void shouldDecideByTheAnswerThatEndedTheWait() {
        int[] asked = {0};

        transfer("n2", () -> ++asked[0] == 2 ? HEALTHY : WITHOUT_N2);

        assertThat(leader).isEqualTo("n2");
    }

    @Test
    void shouldEndTheWaitWhenThisNodeLosesTheLeadership() {
        Refused deposed = new Refused(ErrorCode.NO_LEADER, "this node does not lead");

        assertThatThrownBy(() -> transfer("n2", () -> {
                    if (elapsed.toSeconds() < 2) {
                        return WITHOUT_N2;
                    }
                    throw deposed;
                }))
                .isSameAs(deposed);

        assertThat(elapsed).hasSeconds(2);
    }

    @Test
    void shouldNotWaitForANodeThatIsNoMember() {
        assertThatThrownBy(() -> transfer("n9", () -> HEALTHY)).hasMessageContaining("'n9' is not a member");

        assertThat(elapsed).isZero();
    }

    @Test
    void shouldLeaveTheLeadershipWithALeaderThatIsNamed() {
        transfer("n1", () -> ChangeRulesTest.cluster(3, "n2", "n3"));

        assertThat(leader).isEqualTo("n1");
        assertThat(elapsed).isZero();
    }
}

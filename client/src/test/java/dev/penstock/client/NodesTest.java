package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class NodesTest {

    private static final long NOW = Long.MAX_VALUE;

    private final Nodes nodes = new Nodes(3, NOW);

    @Test
    void shouldUseOneUrlUntilItFails() {
        assertThat(nodes.any()).isZero();
        nodes.failed(0);
        nodes.failed(0);
        assertThat(nodes.any()).isEqualTo(1);
        nodes.failed(1);
        nodes.failed(2);
        assertThat(nodes.any()).isZero();
    }

    @Test
    void shouldAvoidASilentUrlUntilItRespondsAlthoughOthersNameItAsTheLeader() {
        nodes.answered(0, "n1", "n1");
        nodes.fellSilent(0);
        nodes.answered(1, "n2", "n1");
        nodes.failed(1);
        nodes.failed(2);
        BitSet others = new BitSet();
        others.set(1, 3);

        assertThat(nodes.leader()).isEqualTo(1);
        assertThat(nodes.after(2, others, false)).isNegative();
        assertThat(nodes.after(2, others, true)).isZero();

        nodes.answered(0, "n1", "n1");
        assertThat(nodes.leader()).isZero();
    }

    @Test
    void shouldFindTheLeaderAmongTheOtherUrls() {
        nodes.answered(0, "n2", "n1");
        assertThat(nodes.leader()).isZero();
        assertThat(nodes.toAsk(NOW)).containsExactly(1, 2);

        nodes.answered(2, "n1", "n1");

        assertThat(nodes.leader()).isEqualTo(2);
        assertThat(nodes.any()).isZero();
        assertThat(nodes.toAsk(NOW + TimeUnit.HOURS.toNanos(1))).isEmpty();
    }

    @Test
    void shouldFollowAChangeOfTheLeader() {
        nodes.answered(0, "n1", "n1");
        nodes.answered(1, "n2", "n1");

        nodes.answered(0, "n1", "n2");

        assertThat(nodes.leader()).isEqualTo(1);
    }

    @Test
    void shouldLeaveALeaderThatFailsUntilItAnswersAgain() {
        nodes.answered(0, "n2", "n1");
        nodes.answered(1, "n1", "n1");

        nodes.failed(1);
        assertThat(nodes.leader()).isZero();

        nodes.answered(1, "n1", "n1");
        assertThat(nodes.leader()).isEqualTo(1);
    }

    @Test
    void shouldBelieveANodeWithoutALeaderOnlyAboutItself() {
        nodes.answered(0, "n2", "n1");
        nodes.answered(1, "n1", "n1");

        nodes.answered(2, "n3", "");
        assertThat(nodes.leader()).isEqualTo(1);

        nodes.answered(1, "n1", "");
        assertThat(nodes.leader()).isZero();
    }

    @Test
    void shouldAskAgainOnlyAfterAWhile() {
        nodes.answered(0, "n2", "n1");

        assertThat(nodes.toAsk(NOW)).isNotEmpty();
        assertThat(nodes.toAsk(NOW + TimeUnit.SECONDS.toNanos(9))).isEmpty();
        assertThat(nodes.toAsk(NOW + TimeUnit.SECONDS.toNanos(10))).isNotEmpty();
    }

    @Test
    void shouldChangeNothingForNodesThatDoNotNameThemselves() {
        nodes.answered(1, "", "");

        assertThat(nodes.leader()).isZero();
        assertThat(nodes.toAsk(NOW)).isEmpty();
    }

    @Test
    void shouldAskNobodyBehindASingleUrl() {
        Nodes balancer = new Nodes(1, NOW);
        balancer.answered(0, "n2", "n1");
        balancer.failed(0);

        assertThat(balancer.leader()).isZero();
        assertThat(balancer.toAsk(NOW)).isEmpty();
    }
}

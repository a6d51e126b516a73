package dev.penstock.storage.machine;

import static dev.penstock.storage.command.Reply.ItemResult.LEASE_LOST;
import static dev.penstock.storage.command.Reply.ItemResult.OK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Receipts of an ordered group whose leases have ended. */
class LateReceiptsTest {

    private static final long RED = 111;
    private static final long BLUE = 222;
    private static final long LEASE = 100;

    private final MachineFixture f = new MachineFixture();

    private void atLevel(int level) {
        f.apply(new Command.RaiseFeatureLevel(level));
        f.append(100, 10);
        f.create("g", Ordering.KEY);
    }

    /** @param hashes the key and the old key of each message */
    private List<LeaseRef> ended(boolean isExpired, long... hashes) {
        List<LeaseRef> leases = f.grant("g", hashes.length / 2, LEASE, hashes);
        f.stampMillis += LEASE;
        if (isExpired) {
            f.expire();
        }
        return leases;
    }

    private ItemResult[] ackAfterLease(List<LeaseRef> leases) {
        GroupState g = f.group("g");
        return ((Reply.LeasesChanged) f.apply(new Command.AckAfterLease(g.id(), g.generation(), leases))).results();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAcceptThemWhileNobodyElseHasReceivedTheMessage(boolean isExpired) {
        atLevel(12);
        List<LeaseRef> late = ended(isExpired, RED, 0, RED, 0, BLUE, 0, BLUE, 0);

        assertThat(f.ack("g", late.subList(0, 2))).containsExactly(OK, OK);
        assertThat(f.extend("g", late.subList(2, 4), LEASE, false)).containsExactly(OK, OK);

        assertThat(f.group("g").leased()).isEqualTo(2);
        assertThat(f.group("g").unsettledRows()).isEqualTo(2);
        assertThat(f.message("g", 2).deliveries()).isOne();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseThemAsTheReleaseBeforeUntilTheUpgradeIsFinalized(boolean isExpired) {
        atLevel(11);
        List<LeaseRef> late = ended(isExpired, RED, 0, RED, 0);

        assertThat(f.ack("g", late)).containsOnly(LEASE_LOST);
        assertThat(f.extend("g", late, LEASE, true)).containsOnly(LEASE_LOST);
        assertThat(f.nack("g", late, 0)).containsOnly(LEASE_LOST);
        f.expire();
        f.retry("g", LEASE, 0);
        assertThat(f.message("g", 1).lease()).isEqualTo(late.get(1));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldRefuseThemBeforeAnEarlierChangeThatMayComeAgain(boolean isExpired) {
        atLevel(12);
        List<LeaseRef> late = ended(isExpired, RED, 0, RED, 0);

        assertThat(f.ack("g", late.subList(1, 2))).containsExactly(LEASE_LOST);
        assertThat(f.extend("g", late.subList(1, 2), LEASE, false)).containsExactly(LEASE_LOST);
        assertThat(f.ack("g", late)).containsExactly(OK, OK);
    }

    @Test
    void shouldRefuseThemOnceAnEarlierChangeHasComeAgain() {
        atLevel(12);
        List<LeaseRef> late = ended(true, RED, 0, RED, 0, RED, 0, BLUE, 0);
        List<LeaseRef> other = f.retry("g", LEASE, 0);

        assertThat(f.extend("g", late, LEASE, false)).containsExactly(LEASE_LOST, LEASE_LOST, LEASE_LOST, OK);
        assertThat(f.ack("g", other)).containsExactly(OK);
        assertThat(f.ack("g", late.subList(1, 4))).containsExactly(LEASE_LOST, LEASE_LOST, OK);
        assertThat(f.ack("g", f.retry("g", LEASE, 1))).containsExactly(OK);
        assertThat(f.ack("g", late.subList(2, 3))).containsExactly(LEASE_LOST);
    }

    @Test
    void shouldRefuseThemBehindARefusedChangeOfThePrimaryKey() {
        atLevel(12);
        List<LeaseRef> late = ended(true, RED, 0, BLUE, 0, BLUE, RED, BLUE, 0);
        f.retry("g", LEASE, 0);

        assertThat(f.extend("g", late, LEASE, false)).containsExactly(LEASE_LOST, OK, LEASE_LOST, LEASE_LOST);
    }

    @Test
    void shouldAcknowledgeButNotExtendAMessageWhoseLastLeaseHasEnded() {
        atLevel(12);
        f.maxDeliveries("g", 1);
        List<LeaseRef> late = ended(true, RED, 0);

        assertThat(f.extend("g", late, LEASE, false)).containsExactly(LEASE_LOST);
        assertThat(f.ack("g", late)).containsExactly(OK);
        assertThat(f.group("g").unsettledRows()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ack", "nack", "release", "expire"})
    void shouldSettleByAnOlderReceiptOnlyWhenTheNewerLeaseEnds(String end) {
        atLevel(12);
        f.maxDeliveries("g", 2);
        List<LeaseRef> old = ended(true, RED, 0);
        List<LeaseRef> newer = f.retry("g", LEASE, 0);

        assertThat(ackAfterLease(old)).containsExactly(OK);
        f.restart();
        assertThat(f.extend("g", newer, LEASE, false)).containsExactly(OK);
        assertThat(f.apply(f.grantOf("g", 1, LEASE, RED, 0))).isInstanceOf(Reply.Rejected.class);

        switch (end) {
            case "ack" -> f.ack("g", newer);
            case "nack" -> f.nack("g", newer, 0);
            case "release" -> f.release("g", newer);
            default -> {
                f.stampMillis += LEASE;
                f.expire();
            }
        }
        assertThat(f.group("g").unsettledRows()).isZero();
        assertThat(f.lastApplied.freedGroups()).contains(f.group("g").id());
    }
}

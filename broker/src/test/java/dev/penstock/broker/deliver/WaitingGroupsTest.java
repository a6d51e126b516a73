package dev.penstock.broker.deliver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.plan.BatchCache;
import dev.penstock.broker.ports.LocalLog;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which requests leave the thread of receives asleep. One that does so wrongly would wait for seconds. */
class WaitingGroupsTest {

    private static final long MILLISECOND = 1_000_000;

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private final WaitingGroups groups = new WaitingGroups(log, new BatchCache(1 << 20));
    private WaitingGroup group;

    @BeforeEach
    void lingerForFourRequests() {
        groups.add("g", null, HeldAcknowledgements.withoutReceive(log), 0);
        group = Objects.requireNonNull(groups.named("g"));
        group.hasBacklog = true;
        group.linger.begin(4, 40, MILLISECOND, 0);
        groups.endRound(0);
    }

    private long requestsThatWaitAfterARound(long nowNanos) {
        groups.takeDue(nowNanos);
        groups.touch(group);
        groups.endRound(nowNanos);
        return IntStream.range(0, 100).filter(i -> groups.letsRequestWait("g")).count();
    }

    @Test
    void shouldWakeForTheLastRequestThatARoundWaitsFor() {
        assertThat(requestsThatWaitAfterARound(0)).isEqualTo(3);
        assertThat(groups.idleNanos(0)).isEqualTo(3 * MILLISECOND);
    }

    @Test
    void shouldWakeForEachWhenTheLingerIsOver() {
        assertThat(requestsThatWaitAfterARound(3 * MILLISECOND)).isZero();
    }

    @Test
    void shouldWakeForEachAtTheEndOfTheStream() {
        group.hasBacklog = false;

        assertThat(requestsThatWaitAfterARound(0)).isZero();
    }

    @Test
    void shouldWakeForNoneWhileMessagesAreBeingGranted() {
        group.granting = true;
        assertThat(requestsThatWaitAfterARound(3 * MILLISECOND)).isEqualTo(100);

        group.granting = false;
        assertThat(requestsThatWaitAfterARound(3 * MILLISECOND)).isZero();
    }

    @Test
    void shouldNotSleepBeforeARoundThatFailedIsEnded() {
        groups.touch(group);

        assertThat(groups.idleNanos(0)).isZero();
    }
}

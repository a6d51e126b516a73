package dev.penstock.raft.watchdog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.watchdog.Watchdog.Action;
import dev.penstock.raft.watchdog.Watchdog.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The watchdog of n1 in a model of three nodes, which advances by one millisecond at a time. */
class WatchdogTest {
    private static final long ELECTION_MAX = 1_200;
    private static final long STALLED = 1_000_000_000;

    private final Watchdog watchdog = new Watchdog(ELECTION_MAX);
    private final Node n1 = new Node("n1");
    private final Node n2 = new Node("n2");
    private final Node n3 = new Node("n3");
    private List<Set<String>> voters = List.of(Set.of("n1", "n2", "n3"));
    private boolean leads = true;
    private boolean busy;
    private long now;
    private long lastIndex;
    private long probe;
    private long probeChangedAt;
    private long sampledAt;
    private Verdict verdict = new Verdict(Action.NONE, 0, 0, 1, false);

    private final class Node {
        final String id;
        long writeMillis = 5;
        boolean reachable = true;
        long flushIndex;
        long heardAt;
        private long writingIndex;
        private long writingSince;

        Node(String id) {
            this.id = id;
        }

        void advance() {
            if (writingIndex > flushIndex && now - writingSince >= writeMillis) {
                flushIndex = writingIndex;
            }
            if (reachable && writingIndex == flushIndex) {
                writingIndex = lastIndex;
                writingSince = now;
            }
            if (reachable && now % 300 == 0) {
                heardAt = now;
            }
        }

        Sample.Follower asFollower() {
            return new Sample.Follower(id, flushIndex, lastIndex, now - heardAt);
        }
    }

    /** Runs for this time, or until the leader steps down; returns the time that has passed. */
    private long run(long millis) {
        long start = now;
        while (now - start < millis) {
            now++;
            lastIndex += busy && now % 10 == 0 ? 1 : 0;
            List.of(n1, n2, n3).forEach(Node::advance);
            if (now - probeChangedAt >= (probe == 0 ? 1_000 : n1.writeMillis)) {
                probe = probe == 0 ? now : 0;
                probeChangedAt = now;
            }
            if (now - sampledAt >= verdict.nextSampleMillis()) {
                judge();
                if (verdict.action() == Action.TEST_FOLLOWERS) {
                    lastIndex++;
                } else if (verdict.action() != Action.NONE) {
                    break;
                }
            }
        }
        return now - start;
    }

    private void judge() {
        Sample.Leader leader = new Sample.Leader(1, "n1", voters, List.of(n2.asFollower(), n3.asFollower()));
        verdict = watchdog.judge(
                new Sample(
                        probe,
                        n1.flushIndex,
                        !leads && n1.flushIndex < lastIndex,
                        leads ? Optional.of(leader) : Optional.empty()),
                now - sampledAt);
        sampledAt = now;
    }

    private void assertLeadsFor(long millis) {
        assertThat(run(millis)).as("%s", verdict).isEqualTo(millis);
    }

    private void writesTake(long millis) {
        List.of(n1, n2, n3).forEach(node -> node.writeMillis = millis);
    }

    @Test
    void shouldSayThatEntriesWaitOnlyIfNoMajorityTakesThem() {
        busy = true;
        n2.writeMillis = STALLED;
        assertLeadsFor(10_000);
        assertThat(verdict.entriesWait()).isFalse();

        n3.writeMillis = STALLED;
        assertLeadsFor(ELECTION_MAX + 500);
        assertThat(verdict.entriesWait()).isTrue();

        n3.writeMillis = 5;
        assertLeadsFor(500);
        assertThat(verdict.entriesWait()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStepDownWhenOnlyItsOwnDiskStalls(boolean underLoad) {
        busy = underLoad;
        assertLeadsFor(20_100);
        assertThat(verdict.longestWaitMillis()).isLessThan(Watchdog.SLOW_MILLIS);

        n1.writeMillis = STALLED;

        assertThat(run(60_000)).isBetween(2_500L, 4_500L);
        assertThat(verdict.action()).isEqualTo(Action.STEP_DOWN_FOR_DISK);
        assertThat(verdict.stalledMillis()).isGreaterThanOrEqualTo(3_000);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStayWhileAllDisksAreStalledAndAfterwards(boolean underLoad) {
        busy = underLoad;
        assertLeadsFor(5_000);

        writesTake(STALLED);
        assertLeadsFor(60_000);
        assertThat(verdict.stalledMillis()).isGreaterThan(55_000);

        // The followers' disks return a little earlier.
        n2.writeMillis = 5;
        n3.writeMillis = 5;
        assertLeadsFor(2_000);
        n1.writeMillis = 5;
        assertLeadsFor(30_000);
        assertThat(verdict.stalledMillis()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {300, 2_000, 3_500, 5_000, 20_000})
    void shouldStayWhileAllDisksAreAboutEquallySlow(long writeMillis) {
        writesTake(writeMillis);
        n1.writeMillis = writeMillis * 5 / 4;

        assertLeadsFor(120_000);
        busy = true;
        assertLeadsFor(120_000);
    }

    @Test
    void shouldStayWithADiskThatIsOnlySlow() {
        busy = true;
        n1.writeMillis = 2_000;

        assertLeadsFor(120_000);

        assertThat(verdict.stalledMillis()).isZero();
        assertThat(verdict.longestWaitMillis()).isBetween(Watchdog.SLOW_MILLIS, 2_000L);
    }

    @Test
    void shouldStayIfTheOthersAreNoMajorityWithoutIt() {
        n3.reachable = false;
        n1.writeMillis = STALLED;

        assertLeadsFor(60_000);
    }

    @Test
    void shouldNotHoldItsAbsenceAgainstAFollowerThatIsBack() {
        busy = true;
        n3.reachable = false;
        assertLeadsFor(60_000);

        n3.reachable = true;
        n1.writeMillis = STALLED;

        assertThat(run(60_000)).isLessThan(4_500);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReportTheStallOfAFollowerUntilItEnds(boolean underLoad) {
        leads = false;
        busy = underLoad;
        run(5_000);

        n1.writeMillis = STALLED;
        run(4_500);
        assertThat(verdict.stalledMillis()).isPositive();

        n1.writeMillis = 5;
        run(300);
        assertThat(verdict.stalledMillis()).isZero();
        assertThat(verdict.longestWaitMillis()).isGreaterThanOrEqualTo(3_000);
        run(11_000);
        assertThat(verdict.longestWaitMillis()).isLessThan(Watchdog.SLOW_MILLIS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldStepDownWithoutAMajorityWithinTheElectionTimeout(boolean underLoad) {
        busy = underLoad;
        n2.reachable = false;
        assertLeadsFor(9_000);

        n3.reachable = false;

        assertThat(run(60_000)).isEqualTo(ELECTION_MAX);
        assertThat(verdict.action()).isEqualTo(Action.STEP_DOWN_WITHOUT_MAJORITY);
    }

    @Test
    void shouldNeedBothMajoritiesWhileTheMembersChange() {
        voters = List.of(Set.of("n1", "n3"), Set.of("n1", "n2"));
        assertLeadsFor(3_000);

        n2.reachable = false;

        assertThat(run(60_000)).isEqualTo(ELECTION_MAX);
    }

    @Test
    void shouldLeadAloneWhateverItsDiskDoes() {
        voters = List.of(Set.of("n1"));
        n2.reachable = false;
        n3.reachable = false;
        n1.writeMillis = STALLED;

        assertLeadsFor(60_000);

        assertThat(verdict.stalledMillis()).isPositive();
    }

    @Test
    void shouldNotTakeAPauseOfItsProcessForAStall() {
        n1.writeMillis = 400;
        assertLeadsFor(1_260);
        assertThat(probe).isPositive();

        now += 60_000;
        judge();

        assertThat(verdict.action()).isEqualTo(Action.NONE);
        assertThat(verdict.stalledMillis()).isZero();
    }
}

package dev.penstock.replicator.feed;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SnapshotGateTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final SnapshotGate gate = new SnapshotGate();
    private String catalog = "first";
    private boolean areStreamed;
    private long nowNanos;

    /** Tries a read while these transactions are writing, and returns the one that it waits for. */
    private Optional<Integer> read(Integer... writing) {
        return readWith(gate.nextRead(), writing);
    }

    private Optional<Integer> readWith(SnapshotGate.Check check, Integer... writing) {
        if (!check.keepsWritersFor(catalog) || check.needsWriters()) {
            check.found(new Writers(List.of(writing), areStreamed, catalog), nowNanos);
        }
        Set<Long> running = Stream.of(writing).map(Integer::longValue).collect(Collectors.toSet());
        return check.judge(new Snapshot(1, 1_000_000, running), nowNanos).map(SnapshotGate.Wait::xid);
    }

    @Test
    void shouldWaitForTheFirstWritersAndNotForLaterOnes() {
        assertThat(read(5, 6)).contains(5);
        nowNanos += 3_600 * SECOND;
        assertThat(read(6, 7)).contains(6);
        assertThat(read(7, 8)).isEmpty();
        assertThat(gate.nextRead().needsWriters()).isFalse();
    }

    @Test
    void shouldWaitForTheWritersAgainWhenMoreMayBePublished() {
        assertThat(read()).isEmpty();

        catalog = "wider";

        assertThat(read(7)).contains(7);
    }

    @Test
    void shouldGoOnBesideAnOpenTransactionThatWillBeStreamed() {
        assertThat(read(5)).contains(5);

        areStreamed = true;
        nowNanos += SECOND;

        assertThat(read(5)).as("it may be committing").contains(5);
        nowNanos += SECOND;
        assertThat(read(5)).isEmpty();
    }

    @Test
    void shouldWaitForADeliveredCommitHoweverManyFollow() {
        assertThat(read()).isEmpty();
        gate.delivered(5);

        for (int later : List.of(0, 1_000, SnapshotGate.MAX_UNSEEN - 1, SnapshotGate.MAX_UNSEEN, 100_000)) {
            IntStream.range(10, 10 + later).forEach(gate::delivered);
            assertThat(read(5)).contains(5);
        }
        assertThat(read()).isEmpty();
    }

    @Test
    void shouldLeaveALaterDeliveryToTheReadThatHasBegun() {
        assertThat(read()).isEmpty();
        SnapshotGate.Check begun = gate.nextRead();

        gate.delivered(5);

        assertThat(readWith(begun, 5)).isEmpty();
        assertThat(read(5)).contains(5);
    }

    @Test
    void shouldNotTrustWritersThatWereListedForAReadBeforeARestart() {
        SnapshotGate.Check begun = gate.nextRead();
        gate.restart();

        assertThat(readWith(begun)).isEmpty();

        assertThat(read(5)).contains(5);
    }
}

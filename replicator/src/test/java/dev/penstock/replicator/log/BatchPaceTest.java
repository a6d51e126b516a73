package dev.penstock.replicator.log;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class BatchPaceTest {
    private final BatchPace pace = new BatchPace();

    private void store(int transactions, long closedNanos, long storedNanos) {
        for (int i = 0; i < transactions; i++) {
            pace.transactionEnded();
        }
        pace.closed(closedNanos);
        pace.stored(storedNanos);
    }

    @Test
    void shouldPauseForTwoCommitsAfterSeveralTransactions() {
        store(2, -100, -70);
        pace.stored(-60);

        assertThat(pace.restNanos(-70)).isEqualTo(60);
        assertThat(pace.restNanos(-11)).isEqualTo(1);
        assertThat(pace.restNanos(500)).isZero();
    }

    @Test
    void shouldNotPauseForAWriterThatWaitsForEachTransaction() {
        store(2, 0, 30);

        store(1, 40, 70);

        assertThat(pace.restNanos(70)).isZero();
    }
}

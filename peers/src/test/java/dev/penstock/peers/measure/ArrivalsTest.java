package dev.penstock.peers.measure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class ArrivalsTest {
    private static final int COUNT = 10 * Workload.PERIOD;

    @Test
    void shouldJudgeTheOrderOfARowOnlyInAnOrderedGroup() throws InterruptedException {
        assertThat(receive(true, IntStream.range(0, COUNT))).hasSize(COUNT);
        assertThat(receive(false, backwards())).hasSize(COUNT);
        assertThatThrownBy(() -> receive(true, backwards())).hasMessageContaining("came after");
    }

    @Test
    void shouldNotTakeARepetitionForAMissingChange() {
        assertThatThrownBy(() -> receive(false, backwards().map(change -> Math.max(1, change))))
                .hasMessageContaining("lacks 1 of");
    }

    @Test
    void shouldRefuseAChangeThatNobodyWrote() {
        assertThatThrownBy(() -> receive(false, IntStream.rangeClosed(0, COUNT)))
                .hasMessageContaining("never written");
    }

    private static IntStream backwards() {
        return IntStream.range(0, COUNT).map(i -> COUNT - 1 - i);
    }

    private static long[] receive(boolean ordered, IntStream changes) throws InterruptedException {
        Arrivals arrivals = new Arrivals("g", ordered, () -> 1);
        arrivals.expect(COUNT);
        changes.forEach(arrivals::received);
        return arrivals.await(Duration.ZERO);
    }
}

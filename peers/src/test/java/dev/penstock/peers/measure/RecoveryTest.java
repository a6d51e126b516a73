package dev.penstock.peers.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class RecoveryTest {

    @Test
    void shouldNotTakeAFewQuickSecondsForTheEnd() {
        assertThat(afterUsualTen(900, 15, 20, 12, 21, 20, 11, 10, 19, 10).seconds())
                .hasValue(5);
    }

    @Test
    void shouldReportNoEndThatHasNotHeldYet() {
        assertThat(afterUsualTen(900, 400, 10, 10, 10, 10).seconds()).isEmpty();
    }

    private static Recovery afterUsualTen(double... medians) {
        return new Recovery(10, DoubleStream.of(medians).boxed().toList());
    }
}

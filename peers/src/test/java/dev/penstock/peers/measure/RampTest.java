package dev.penstock.peers.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class RampTest {

    @Test
    void shouldNotTakeOneFastSecondForTheWarmRate() {
        Ramp ramp = ramp(0.125, 1, 0.375, 0.1, 0.6, 0.6, 0.85, 1, 0.85, 1);

        assertThat(ramp.firstShare()).isEqualTo(0.5);
        assertThat(ramp.secondsUntil(0.5)).hasValue(5);
        assertThat(ramp.secondsUntil(0.9)).hasValue(8);
    }

    @Test
    void shouldNotReportAShareThatHasNotHeldYet() {
        assertThat(ramp(0.1, 1, 1).secondsUntil(0.5)).isEmpty();
    }

    private static Ramp ramp(double... shares) {
        Ramp ramp = new Ramp();
        DoubleStream.of(shares).forEach(ramp::add);
        return ramp;
    }
}

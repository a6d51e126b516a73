package dev.penstock.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class KeptSignalTest {

    @Test
    void shouldEndTheNextWaitOnly() throws InterruptedException {
        KeptSignal signal = new KeptSignal("appender");

        signal.signal();
        signal.signal();

        assertThat(signal.await(40, TimeUnit.SECONDS)).isTrue();
        assertThat(signal.await(1, TimeUnit.NANOSECONDS)).isFalse();
    }
}

package dev.penstock.broker.features.streams.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.FakeLog;
import org.junit.jupiter.api.Test;

class StreamGrowthTest {

    private final FakeLog log = new FakeLog();
    private final StreamGrowth growth = new StreamGrowth(log);

    @Test
    void shouldForgetThoseWhoseTimeIsOver() {
        assertThat(growth.watch().within(0).join()).isFalse();

        assertThat(growth.waiting()).isZero();
    }

    @Test
    void shouldWakeThoseWhoWait() {
        StreamGrowth.StreamWaiter one = growth.watch();

        log.append(1);

        assertThat(one.within(Long.MAX_VALUE).join()).isTrue();
        assertThat(growth.waiting()).isZero();
    }
}

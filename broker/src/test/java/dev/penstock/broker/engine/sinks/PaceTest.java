package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PaceTest {

    private static final long NONE = 0;

    @Test
    void shouldKeepThePaceWhileOnlySomeRequestsFail() {
        Pace pace = Pace.full(16);
        for (int i = 0; i < 9; i++) {
            pace = pace.failed(false, NONE, 0);
        }

        assertThat(pace.window()).isEqualTo(16);
        assertThat(pace.failed(false, NONE, 0).window())
                .as("after ten in a row")
                .isEqualTo(8);
    }

    @Test
    void shouldHalveForAnOverloadedEndpointAndGrowBack() {
        Pace pace = Pace.full(4).failed(true, NONE, 0);
        assertThat(pace.window()).isEqualTo(2);

        assertThat(pace.succeeded(4).succeeded(4).succeeded(4).window()).isEqualTo(4);
    }

    @Test
    void shouldPauseLongerEachTimeButNotForRequestsFromBefore() {
        Pace one = Pace.full(1);

        Pace first = one.failed(true, NONE, 0);
        assertThat(first.pausedUntilMillis()).isEqualTo(250);
        assertThat(first.failed(true, NONE, 100).pausedUntilMillis()).isEqualTo(250);
        assertThat(first.failed(true, NONE, 250).pausedUntilMillis()).isEqualTo(750);

        Pace pace = first;
        for (int i = 0; i < 40; i++) {
            pace = pace.failed(true, NONE, pace.pausedUntilMillis());
        }
        assertThat(pace.pausedUntilMillis() - 40 * 30_000L).isLessThan(0);
        assertThat(pace.failed(true, NONE, pace.pausedUntilMillis()).pausedUntilMillis() - pace.pausedUntilMillis())
                .isEqualTo(30_000);
    }

    @Test
    void shouldLeaveAnEndpointAloneForAsLongAsItAsks() {
        Pace pace = Pace.full(16).failed(true, 60_000, 1_000);

        assertThat(pace.isPaused(60_999)).isTrue();
        assertThat(pace.isPaused(61_000)).isFalse();
    }

    @Test
    void shouldLetTheLimitOfBatchesGrowSlowly() {
        BatchLimit limit = BatchLimit.full(1 << 20).refused(600_000, 0).refused(900_000, 0);

        assertThat(limit.accepted(59_999).bytes()).isEqualTo(300_000);
        assertThat(limit.accepted(60_000).accepted(60_001).bytes()).isEqualTo(600_000);
        assertThat(limit.accepted(60_000).accepted(120_000).bytes()).isEqualTo(1 << 20);
    }
}

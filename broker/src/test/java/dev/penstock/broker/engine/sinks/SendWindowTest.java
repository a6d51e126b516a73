package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SendWindowTest {

    private static final long NONE = 0;

    @Test
    void shouldKeepItsSizeWhileOnlySomeRequestsFail() {
        SendWindow window = SendWindow.full(16);
        for (int i = 0; i < 9; i++) {
            window = window.failed(false, NONE, 0);
        }

        assertThat(window.size()).isEqualTo(16);
        assertThat(window.failed(false, NONE, 0).size())
                .as("after ten in a row")
                .isEqualTo(8);
    }

    @Test
    void shouldHalveForAnOverloadedEndpointAndGrowBack() {
        SendWindow window = SendWindow.full(4).failed(true, NONE, 0);
        assertThat(window.size()).isEqualTo(2);

        assertThat(window.succeeded(4).succeeded(4).succeeded(4).size()).isEqualTo(4);
    }

    @Test
    void shouldPauseLongerEachTimeButNotForRequestsFromBefore() {
        SendWindow one = SendWindow.full(1);

        SendWindow first = one.failed(true, NONE, 0);
        assertThat(first.pausedUntilMillis()).isEqualTo(250);
        assertThat(first.failed(true, NONE, 100).pausedUntilMillis()).isEqualTo(250);
        assertThat(first.failed(true, NONE, 250).pausedUntilMillis()).isEqualTo(750);

        SendWindow window = first;
        for (int i = 0; i < 40; i++) {
            window = window.failed(true, NONE, window.pausedUntilMillis());
        }
        assertThat(window.pausedUntilMillis() - 40 * 30_000L).isLessThan(0);
        assertThat(window.failed(true, NONE, window.pausedUntilMillis()).pausedUntilMillis()
                        - window.pausedUntilMillis())
                .isEqualTo(30_000);
    }

    @Test
    void shouldLeaveAnEndpointAloneForAsLongAsItAsks() {
        SendWindow window = SendWindow.full(16).failed(true, 60_000, 1_000);

        assertThat(window.isPaused(60_999)).isTrue();
        assertThat(window.isPaused(61_000)).isFalse();
    }

    @Test
    void shouldLetTheLimitOfBatchesGrowSlowly() {
        BatchLimit limit = BatchLimit.full(1 << 20).refused(600_000, 0).refused(900_000, 0);

        assertThat(limit.accepted(59_999).bytes()).isEqualTo(300_000);
        assertThat(limit.accepted(60_000).accepted(60_001).bytes()).isEqualTo(600_000);
        assertThat(limit.accepted(60_000).accepted(120_000).bytes()).isEqualTo(1 << 20);
    }
}

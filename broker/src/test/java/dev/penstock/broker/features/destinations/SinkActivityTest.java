package dev.penstock.broker.features.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class SinkActivityTest {

    @Test
    void shouldKeepFewerAttemptsOfLargeBatches() {
        SinkActivity attempts = new SinkActivity();
        for (int i = 0; i < 300; i++) {
            attempts.add(ServedSinks.attempt(i, 1, 200));
        }
        assertThat(attempts.attempts()).hasSize(SinkActivity.MAX_ATTEMPTS);

        for (int i = 0; i < 300; i++) {
            attempts.add(ServedSinks.attempt(i, 100, 200));
        }

        assertThat(attempts.attempts())
                .hasSize(20)
                .first()
                .satisfies(newest -> assertThat(newest.wallMillis()).isEqualTo(299));
    }

    @Test
    void shouldNotReportADestinationThatFailsNowAndThen() {
        SinkActivity activity = new SinkActivity();
        activity.add(ServedSinks.attempt(9_800, 1, 200));
        activity.add(ServedSinks.attempt(9_900, 1, 500));

        assertThat(activity.failure(10_000)).isEmpty();
        assertThat(activity.failure(13_000)).isPresent();
    }
}

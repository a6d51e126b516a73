package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReceiveSizerTest {

    private final ReceiveSizer sizer = new ReceiveSizer();

    private void handled(int messages, long millis) {
        for (int i = 0; i < messages; i++) {
            sizer.handled(TimeUnit.MILLISECONDS.toNanos(millis));
        }
    }

    @ParameterizedTest
    @CsvSource({"0, 0, 3", "1, 0, 10", "500, 0, 1000", "500, 10, 100", "500, 3000, 3"})
    void shouldAskForWhatTheHandlersCanBeginSoon(int messages, long millis, int size) {
        handled(messages, millis);

        assertThat(sizer.size(3, 4, 1_000)).isEqualTo(size);
    }

    @ParameterizedTest
    @CsvSource({"500, 0, 1000, 4", "150, 0, 1000, 3", "10, 0, 1000, 2", "500, 1, 1000, 2", "500, 0, 999, 2"})
    void shouldAllowMoreReceivesOnlyIfTheLargestAreTooSmall(int messages, long millis, int batch, int credit) {
        handled(messages, millis);

        assertThat(sizer.credit(4, batch)).isEqualTo(credit);
    }

    @Test
    void shouldIgnoreRareSlowMessagesAndFollowMoreOfThem() {
        handled(100, 1);
        handled(2, 60_000);
        assertThat(sizer.size(1, 1, 1_000)).isEqualTo(250);

        handled(1, 60_000);
        assertThat(sizer.size(1, 1, 1_000)).isEqualTo(1);

        handled(30, 1);
        assertThat(sizer.size(1, 1, 1_000)).isEqualTo(250);
    }
}

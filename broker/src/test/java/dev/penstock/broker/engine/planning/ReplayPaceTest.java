package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayPaceTest {

    private static final double TRIP_MILLIS = 5;

    /** The consumer takes all that it is offered, and keeps in a queue what its handlers cannot begin. */
    @ParameterizedTest
    @CsvSource({"1, 50, 1, 2", "16, 50, 16, 26", "1, 0.05, 150, 400", "64, 0.01, 900, 1000"})
    void shouldKeepTheHandlersBusyAndTheirQueueShort(int handlers, double handlerMillis, int least, int most) {
        ReplayPace pace = new ReplayPace();
        int highest = 0;

        for (int message = 0; message < 200_000; message++) {
            pace.usedUp();
            pace.settledAfter(
                    Math.round(Math.max(TRIP_MILLIS + handlerMillis, pace.allowance() * handlerMillis / handlers)));
            highest = message < 100 ? 0 : Math.max(highest, pace.allowance());
        }

        assertThat(highest).isBetween(least, most);
    }
}

package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplayPaceTest {

    private static final double TRIP_MILLIS = 5;

    @Test
    void shouldNotTakeTheVaryingTimesOfABusyMachineForAQueue() {
        ReplayPace pace = new ReplayPace();
        Random random = new Random(1);
        int trips = 4_000;
        long messages = 0;

        for (int trip = 0; trip < trips; trip++) {
            int response = pace.allowance();
            long millis = Math.round(TRIP_MILLIS + 100 * random.nextExponential() + 0.02 * response);
            for (int i = 0; i < response; i++, messages++) {
                pace.usedUp();
                pace.settledAfter(millis);
            }
        }

        assertThat(messages / trips).isGreaterThan(50);
    }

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

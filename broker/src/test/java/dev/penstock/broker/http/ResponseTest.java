package dev.penstock.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.LeaseClock;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ResponseTest {

    private Instant wall = Instant.EPOCH;

    /** The monotonic clock stood still with the machine, and another consumer may have the messages by now. */
    @Test
    void shouldNotSendMessagesAfterAPauseOfHalfTheirLease() {
        LeaseClock clock = new LeaseClock(() -> 7, () -> wall);
        Response response = Response.empty(200)
                .carrying(new Response.SendDeadline(
                        clock, clock.getAsLong(), Duration.ofSeconds(15).toNanos(), () -> {}));
        assertThat(response.tooLate()).isFalse();

        wall = wall.plusSeconds(16);

        assertThat(response.tooLate()).isTrue();
    }
}

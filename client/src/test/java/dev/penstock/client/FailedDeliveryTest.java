package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.FailedDelivery.Request;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedDeliveryTest {

    private static FailedDelivery of(Throwable thrown) {
        return FailedDelivery.of(
                SampleMessage.of("public.orders", Map.of("id", 1)).build(), thrown);
    }

    @ParameterizedTest
    @CsvSource({"PT-5S, 1", "PT0S, 1", "PT1.001S, 2", "PT1M, 60", "PT12H0.5S, 43200", "P999999D, 43200"})
    void shouldKeepADelayWithinItsLimits(Duration asked, long seconds) {
        assertThat(of(new RetryLater(asked)))
                .isEqualTo(new FailedDelivery(Request.RETRY_LATER, Duration.ofSeconds(seconds), "RetryLater"));
    }

    @Test
    void shouldTakeTheOutermostVerdictAndCutItsReason() {
        Reject reject = new Reject("x".repeat(5_000), new RetryLater(Duration.ofMinutes(1)));

        assertThat(of(new IllegalStateException(reject)))
                .isEqualTo(new FailedDelivery(Request.REJECT, Duration.ofSeconds(1), "x".repeat(1_024)));
    }

    @Test
    void shouldEndAtACircleOfCauses() {
        Exception first = new Exception("first");
        first.initCause(new Exception(first));

        assertThat(of(first).request()).isEqualTo(Request.NACK);
    }
}

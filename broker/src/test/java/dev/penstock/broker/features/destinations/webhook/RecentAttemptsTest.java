package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.base.httpclient.EndpointRequest;
import dev.penstock.broker.base.httpclient.EndpointTransport;
import java.net.URI;
import java.util.Collections;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RecentAttemptsTest {

    @Test
    void shouldKeepFewerAttemptsOfLargeBatches() {
        RecentAttempts attempts = new RecentAttempts();
        for (int i = 0; i < 300; i++) {
            attempts.add(attempt(i, 1));
        }
        assertThat(attempts.all()).hasSize(RecentAttempts.MAX_ATTEMPTS);

        for (int i = 0; i < 300; i++) {
            attempts.add(attempt(i, 100));
        }

        assertThat(attempts.all())
                .hasSize(20)
                .first()
                .satisfies(newest -> assertThat(newest.wallMillis()).isEqualTo(299));
    }

    private static Attempt attempt(long wallMillis, int events) {
        return new Attempt(
                wallMillis,
                Collections.nCopies(events, "01H"),
                Collections.nCopies(events, 0L),
                1,
                0,
                200,
                "",
                3,
                Map.of(),
                new byte[0]);
    }

    @Test
    void shouldNotPrintSecretsOfARequest() {
        EndpointRequest request = new EndpointRequest(
                URI.create("https://example.com/t0ken"),
                "POST",
                Map.of("authorization", "Bearer s3cret"),
                new byte[0],
                1_000,
                false,
                EndpointTransport.DEFAULT);

        assertThat(request.toString()).contains("example.com", "authorization").doesNotContain("s3cret", "t0ken");
    }
}

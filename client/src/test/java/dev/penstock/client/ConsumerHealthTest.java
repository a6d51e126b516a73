package dev.penstock.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.ConsumerState.Phase;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ConsumerHealthTest {

    private final PenstockException fault = new PenstockException(503, "NO_LEADER", "wait", "", null);
    private final List<String> log = new ArrayList<>();
    private Instant now = Instant.EPOCH;
    private final ConsumerHealth health = new ConsumerHealth(
            "work",
            true,
            () -> now,
            (level, text) -> log.add(level + text.replace("the consumer of group 'work'", "")));

    @Test
    void shouldLogTheFirstFaultThenOneEachMinuteThenTheRecovery() {
        for (int second = 0; second < 90; second++) {
            health.failed(fault);
            now = now.plusSeconds(1);
        }
        assertThat(health.state()).isEqualTo(new ConsumerState(Phase.FAILING, Instant.EPOCH, Optional.of(fault)));
        health.answered();

        assertThat(health.state()).isEqualTo(new ConsumerState(Phase.RUNNING, now, Optional.empty()));
        assertThat(log)
                .containsExactly(
                        "WARNING has failed and tries again: 503 NO_LEADER: wait",
                        "WARNING has failed for 60 s and tries again: 503 NO_LEADER: wait",
                        "INFO works again after 90 s");
    }

    @Test
    void shouldNotFloodTheLogWhileFaultsAndResponsesAlternate() {
        for (int turn = 0; turn < 100; turn++) {
            health.failed(fault);
            health.answered();
        }

        assertThat(log).hasSize(2);
    }

    @Test
    void shouldStayEndedAndKeepTheTextOfAnObserverOutOfTheLog() {
        health.ended(new IllegalStateException("ann@example.com"));
        health.failed(fault);
        health.answered();

        assertThat(health.state().phase()).isEqualTo(Phase.ENDED);
        assertThat(log).containsExactly("ERROR has ended: java.lang.IllegalStateException");
    }
}

package dev.penstock.broker.features.verification.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.pacing.RateLimiter;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LargeRowTurnTest {
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private final LargeRowTurn turn = new LargeRowTurn();
    private final Throttle first = new Throttle(new RateLimiter());
    private final Throttle second = new Throttle(new RateLimiter());

    @Test
    void shouldLetTheNextComparisonInWhenTheOuterChunkHasEnded() {
        turn.take(first);
        turn.take(first);
        turn.leave();
        CompletableFuture<Void> next = waiting();
        assertThat(next).isNotDone();

        turn.leave();

        assertThat(next).succeedsWithin(PATIENCE);
    }

    @Test
    void shouldEndTheWaitOfAComparisonThatIsStopped() {
        turn.take(first);
        CompletableFuture<Boolean> isCancelled = waiting()
                .handle((taken, failure) -> failure != null && failure.getCause() instanceof CancellationException);

        second.stop();

        assertThat(isCancelled).succeedsWithin(PATIENCE).isEqualTo(true);
    }

    private CompletableFuture<Void> waiting() {
        CompletableFuture<Void> taken =
                CompletableFuture.runAsync(() -> turn.take(second), work -> new Thread(work).start());
        await().atMost(PATIENCE).until(() -> second.steps() > 0 || taken.isDone());
        return taken;
    }
}

package dev.penstock.client;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Repeats each receive of a consumer until it has a response, so that no message stays leased to nobody. Thread-safe. */
final class Receives {

    /** The time that a consumer which stops spends on all its lost responses. It is enough to leave a silent node. */
    private static final long LAST_TRIES_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final PenstockClient client;
    private final String group;
    private final Retries retries;
    private final ConsumerHealth health;

    /** Guarded by this. */
    private OptionalLong giveUpNanos = OptionalLong.empty();

    Receives(PenstockClient client, String group, Retries retries, ConsumerHealth health) {
        this.client = client;
        this.group = group;
        this.retries = retries;
        this.health = health;
    }

    /**
     * Returns the response, or nothing if the consumer stops first. Throws permanent faults.
     *
     * @param graceMillis a stop does not cancel a request before it has had this time
     */
    Optional<Received> response(ReceiveAttempt attempt, long graceMillis) {
        return retries.answer(() -> client.receiveAsync(group, attempt, waitOf(attempt)), graceMillis)
                .or(() -> attempt.mayHoldLeases() ? lastTry(attempt) : Optional.empty());
    }

    /** After a fault a receive does not wait for messages, so that the recovery shows at once. */
    private Duration waitOf(ReceiveAttempt attempt) {
        boolean isFailing = health.state().phase() == ConsumerState.Phase.FAILING;
        return isFailing ? Duration.ZERO : attempt.options().waitTime();
    }

    /** Fetches the messages of a lost response, which the stopping consumer then releases. */
    private Optional<Received> lastTry(ReceiveAttempt attempt) {
        long leftNanos = leftNanos();
        if (leftNanos <= 0) {
            return Optional.empty();
        }
        CompletableFuture<Received> response = client.receiveAsync(group, attempt, Duration.ZERO);
        try {
            return response.thenApply(Optional::of)
                    .exceptionally(failure -> Optional.empty())
                    .completeOnTimeout(Optional.empty(), leftNanos, TimeUnit.NANOSECONDS)
                    .join();
        } finally {
            response.cancel(true);
        }
    }

    private synchronized long leftNanos() {
        if (giveUpNanos.isEmpty()) {
            giveUpNanos = OptionalLong.of(System.nanoTime() + LAST_TRIES_NANOS);
        }
        return giveUpNanos.getAsLong() - System.nanoTime();
    }
}

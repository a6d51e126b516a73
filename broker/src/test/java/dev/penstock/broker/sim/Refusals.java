package dev.penstock.broker.sim;

import dev.penstock.base.ports.Refused;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A request to a node fails only by a refusal. */
final class Refusals {

    private Refusals() {}

    /** Returns the refusal of a request that has ended; empty if it has succeeded. */
    static Optional<Refused> of(CompletableFuture<?> response) {
        if (!response.isCompletedExceptionally()) {
            return Optional.empty();
        }
        Throwable cause = response.exceptionNow();
        if (!(cause instanceof Refused refused)) {
            throw new AssertionError("expected every failure to be a refusal, but got " + cause, cause);
        }
        return Optional.of(refused);
    }
}

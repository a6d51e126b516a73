package dev.penstock.sinks;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Keeps a former leader from sending a batch of a webhook after its successor has taken over the events. Other sinks need not look at
 * it. Thread-safe.
 */
public interface SendPermit {

    SendPermit ALWAYS = new SendPermit() {
        @Override
        public Optional<CompletableFuture<?>> hold() {
            return Optional.empty();
        }

        @Override
        public CompletableFuture<?> revoked() {
            return new CompletableFuture<>();
        }
    };

    /** Returns nothing if the batch may be written at this moment. Otherwise the sink must wait for the future, and then ask again. */
    Optional<CompletableFuture<?>> hold();

    /** Completes when the sink must abort the batch. Its outcomes are then ignored. */
    CompletableFuture<?> revoked();
}

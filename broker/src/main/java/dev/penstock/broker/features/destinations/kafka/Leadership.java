package dev.penstock.broker.features.destinations.kafka;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** Asks a majority of the nodes whether this one still leads. */
record Leadership(Supplier<CompletableFuture<?>> confirmation, long timeoutMillis) {

    void confirm() throws InterruptedException {
        try {
            confirmation.get().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw KnownFailure.unavailable("this node cannot confirm that it is still the leader");
        }
    }
}

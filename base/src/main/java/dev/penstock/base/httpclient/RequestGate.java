package dev.penstock.base.httpclient;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Lets the sender of a request hold it back or abort it. The request's timeout runs while it is held back.
 *
 * @param hold is called on an event loop immediately before each write of the request. If it returns a future, the request waits for
 *     that and then calls it again.
 * @param abort ends the request and resets its connection when it completes
 */
public record RequestGate(Supplier<Optional<CompletableFuture<?>>> hold, CompletableFuture<?> abort) {

    public static RequestGate open() {
        return new RequestGate(Optional::empty, new CompletableFuture<>());
    }
}

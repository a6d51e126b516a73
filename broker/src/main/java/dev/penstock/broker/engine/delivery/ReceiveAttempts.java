package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Lets only the latest try of an attempt wait for messages, because nobody reads the response to an earlier one. Thread-safe, never blocks.
 */
final class ReceiveAttempts {

    /** A try can be overtaken only while a failed node or connection holds it, and few attempts are repeated meanwhile. */
    private static final int MAX_REPEATED = 20_000;

    private record Key(String group, String id) {}

    private final Map<Key, CompletableFuture<ReceiveResult>> waiting = new HashMap<>();
    private final SequencedMap<Key, Integer> highestNumbers = new LinkedHashMap<>();

    /** Refuses the earlier try that still waits. If a later try has come already, it refuses this one, and returns false. */
    boolean admit(PendingReceive receive) {
        Attempt attempt = receive.request().attempt().orElse(null);
        if (attempt == null) {
            return true;
        }
        Key key = new Key(receive.request().group(), attempt.id());
        CompletableFuture<ReceiveResult> response = receive.response();
        CompletableFuture<ReceiveResult> earlier = enter(key, attempt.number(), response);
        if (earlier != null) {
            earlier.completeExceptionally(new Refused(
                    ErrorCode.OUTCOME_UNKNOWN, "another request has repeated this receive, and gets its messages"));
        }
        CompletableFuture<?> unused = response.whenComplete((result, failure) -> leave(key, response));
        return !response.isDone();
    }

    /** Returns the response of the try that gives way. */
    private synchronized @Nullable CompletableFuture<ReceiveResult> enter(
            Key key, int number, CompletableFuture<ReceiveResult> response) {
        if (number < highestNumbers.getOrDefault(key, 1)) {
            return response;
        }
        if (number > 1) {
            highestNumbers.putLast(key, number);
            if (highestNumbers.size() > MAX_REPEATED) {
                highestNumbers.pollFirstEntry();
            }
        }
        return waiting.put(key, response);
    }

    private synchronized void leave(Key key, CompletableFuture<ReceiveResult> response) {
        waiting.remove(key, response);
    }
}

package dev.penstock.broker.cluster;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Last status of the leader. It is asked once a second at most, because clients without a key can cause this too.
 * Thread-safe, never blocks.
 */
final class LeaderStatus {

    private static final long REMEMBERED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Function<String, CompletableFuture<Map<String, String>>> ask;
    private final LongSupplier nanoTime;
    private String leader = "";
    private long askedNanos;
    private @Nullable CompletableFuture<Map<String, String>> response;

    /** @param ask returns the status of a node by its id; never fails */
    LeaderStatus(Function<String, CompletableFuture<Map<String, String>>> ask, LongSupplier nanoTime) {
        this.ask = ask;
        this.nanoTime = nanoTime;
    }

    /** Status lines of the leader, empty if it does not respond. */
    synchronized CompletableFuture<Map<String, String>> of(String leaderId) {
        long now = nanoTime.getAsLong();
        CompletableFuture<Map<String, String>> known = response;
        if (known == null || !leader.equals(leaderId) || now - askedNanos >= REMEMBERED_NANOS) {
            known = ask.apply(leaderId);
            response = known;
            leader = leaderId;
            askedNanos = now;
        }
        return known;
    }
}

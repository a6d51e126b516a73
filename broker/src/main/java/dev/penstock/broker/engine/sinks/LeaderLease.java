package dev.penstock.broker.engine.sinks;

import dev.penstock.sinks.SendPermit;
import dev.penstock.storage.command.Command;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The right of one leader to begin requests of a webhook. If an entry was committed, no later leader was elected before it was
 * proposed. So a request may begin for {@link #MILLIS} after such a proposal, and the next leader waits longer than that before it
 * releases the {@link InheritedLeases}. Grants renew the lease, and it proposes an entry of its own only if they are too old.
 *
 * <p>It belongs to the loop, but any thread may use its permits.
 */
final class LeaderLease {

    static final long MILLIS = 750;

    private final SinkParts parts;
    private final long term;
    private final Set<Permit> inFlight = new HashSet<>();
    private final AtomicLong untilMillis = new AtomicLong(Long.MIN_VALUE);

    /** Guarded by this. */
    private CompletableFuture<?> renewal = CompletableFuture.completedFuture(null);

    LeaderLease(SinkParts parts, long term) {
        this.parts = parts;
        this.term = term;
    }

    long term() {
        return term;
    }

    /** Notes that an entry was committed which this node proposed at that time or later. */
    void committed(long proposedMillis) {
        untilMillis.accumulateAndGet(proposedMillis + MILLIS, Math::max);
    }

    Permit newPermit() {
        Permit permit = new Permit();
        inFlight.add(permit);
        return permit;
    }

    /** Aborts the requests in flight. */
    void revoke() {
        List.copyOf(inFlight).forEach(Permit::revoke);
    }

    private synchronized CompletableFuture<?> renew() {
        if (renewal.isDone()) {
            // If each commit took longer than the lease, nothing would ever be sent. So when two in a row are slow,
            // which
            // one pause of this process cannot cause, the time that both have needed is not counted.
            renewal = confirm(0)
                    .thenCompose(tookMillis -> tookMillis < MILLIS / 2
                            ? CompletableFuture.completedFuture(tookMillis)
                            : confirm(tookMillis));
        }
        return renewal;
    }

    /** Commits a sweep of no rows, which changes nothing, and returns how long that took. */
    private CompletableFuture<Long> confirm(long usualMillis) {
        long proposedMillis = parts.now().millis();
        return parts.delivery()
                .log()
                .submitter()
                .submit(List.of(new Command.Sweep(0)), term)
                .thenApply(entry -> {
                    long tookMillis = parts.now().millis() - proposedMillis;
                    committed(proposedMillis + Math.min(tookMillis, usualMillis));
                    return tookMillis;
                });
    }

    /** The permit of one request. */
    final class Permit implements SendPermit {
        private final CompletableFuture<?> revoked = new CompletableFuture<>();
        private volatile boolean isHeld;

        @Override
        public Optional<CompletableFuture<?>> hold() {
            if (revoked.isDone()) {
                return Optional.of(new CompletableFuture<>());
            }
            long nowMillis = parts.now().millis();
            isHeld = nowMillis >= untilMillis.get();
            if (isHeld) {
                return Optional.of(renew().whenComplete((renewed, failure) -> {
                    if (failure != null) {
                        revoke();
                    }
                }));
            }
            if (nowMillis + MILLIS / 2 >= untilMillis.get()) {
                CompletableFuture<?> unused = renew();
            }
            return Optional.empty();
        }

        @Override
        public CompletableFuture<?> revoked() {
            return revoked;
        }

        private void revoke() {
            revoked.complete(null);
        }

        /** Returns false if the request was aborted, or has timed out while it was held, which says nothing about the endpoint. */
        boolean end() {
            inFlight.remove(this);
            return !isHeld && !revoked.isDone();
        }
    }
}

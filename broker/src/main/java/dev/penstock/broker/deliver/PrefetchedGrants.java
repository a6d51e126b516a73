package dev.penstock.broker.deliver;

import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Grants for receives that have not come yet: docs/decisions.md#busy-groups-prefetch. Each goes to one receive, or is
 * released uncounted. Any thread may {@link #serve}; all else is guarded by the lock of {@link ReceiveService}.
 */
final class PrefetchedGrants {
    /** So long after its plan a grant may go to a receive. Its leases are longer by as much. */
    static final long KEPT_MILLIS = 100;

    private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(KEPT_MILLIS);

    /**
     * A receive that has not come yet.
     *
     * @param small true if its events take less time to read than to wake a reader
     */
    record Expected(ReceiveRequest like, boolean small) {}

    /** One grant. Equal to no other, so that one thread alone can take it out of its queue. */
    static final class Prefetched {
        private final Expected expected;
        private final GroupState group;
        private final GroupFilter filter;
        private final long plannedNanos;

        /** Empty if the grant was refused, or its outcome is unknown. */
        private final CompletableFuture<Optional<Committed>> outcome;

        /** @param place of the grant among the entry's replies */
        Prefetched(
                Expected expected,
                GroupState group,
                GroupFilter filter,
                long plannedNanos,
                CompletableFuture<SubmitResult> entry,
                int place) {
            this.expected = expected;
            this.group = group;
            this.filter = filter;
            this.plannedNanos = plannedNanos;
            this.outcome = entry.handle(
                    (result, failure) -> result != null && result.replies().get(place) instanceof Reply.Granted granted
                            ? Optional.of(new Committed(result.index(), granted))
                            : Optional.empty());
        }

        private long leftNanos(long nowNanos) {
            return plannedNanos + KEPT_NANOS - nowNanos;
        }
    }

    private record Committed(long index, Reply.Granted granted) {}

    private final AppliedState state;
    private final GrantResponder responder;

    /** Oldest first. Has only groups that prefetch at the moment. */
    private final Map<String, Queue<Prefetched>> byGroup = new ConcurrentHashMap<>();

    private CompletableFuture<Void> released = CompletableFuture.completedFuture(null);

    PrefetchedGrants(AppliedState state, GrantResponder responder) {
        this.state = state;
        this.responder = responder;
    }

    void add(Prefetched grant) {
        byGroup.computeIfAbsent(grant.group.name(), name -> new ConcurrentLinkedQueue<>())
                .add(grant);
    }

    /** False if there is no grant for the request. A small one is read on this thread: the planner has just cached its events. */
    boolean serve(ReceiveRequest request, CompletableFuture<ReceiveResult> response, long nowNanos) {
        Queue<Prefetched> grants = byGroup.get(request.group());
        while (grants != null) {
            Prefetched oldest = grants.peek();
            Optional<Committed> committed = oldest == null ? Optional.empty() : oldest.outcome.getNow(Optional.empty());
            if (oldest == null || committed.isEmpty() || !fits(oldest, request, nowNanos)) {
                return false;
            }
            if (grants.remove(oldest)) {
                respond(oldest, committed.get(), response);
                return true;
            }
        }
        return false;
    }

    private void respond(Prefetched grant, Committed committed, CompletableFuture<ReceiveResult> response) {
        GrantResponder.Grant read = new GrantResponder.Grant(
                grant.group, grant.filter, committed.index, committed.granted, grant.plannedNanos);
        if (grant.expected.small) {
            responder.readNow(read, grant.expected.like, response);
        } else {
            responder.read(read, grant.expected.like, response);
        }
    }

    /** A receive after a seek, a pause or another change of the group must not get what was planned before. */
    private boolean fits(Prefetched grant, ReceiveRequest request, long nowNanos) {
        if (grant.leftNanos(nowNanos) <= 0 || !request.isLike(grant.expected.like)) {
            return false;
        }
        try (MachineView view = state.openView()) {
            return view.group(grant.group.id())
                    .filter(now -> now.generation() == grant.group.generation()
                            && now.planVersion() == grant.group.planVersion()
                            && request.visibilityMillis(now) == request.visibilityMillis(grant.group))
                    .isPresent();
        }
    }

    /** Time until a grant is overdue. */
    long idleNanos(long nowNanos) {
        long idle = Long.MAX_VALUE;
        for (Queue<Prefetched> grants : byGroup.values()) {
            Prefetched oldest = grants.peek();
            idle = oldest == null ? idle : Math.min(idle, Math.max(0, oldest.leftNanos(nowNanos)));
        }
        return idle;
    }

    /** The groups that may have grants. */
    Set<String> groups() {
        return byGroup.keySet();
    }

    /** Releases the group's grants that no receive came for; false if there are none. */
    boolean releaseOverdue(String group, long nowNanos) {
        return release(group, grant -> grant.leftNanos(nowNanos) <= 0);
    }

    /** Also those that are not committed yet; false if there are none. */
    boolean releaseAll(String group) {
        return release(group, grant -> true);
    }

    /** Completes when all releases so far have an outcome. */
    CompletableFuture<Void> released() {
        return released;
    }

    private boolean release(String group, Predicate<Prefetched> wanted) {
        Queue<Prefetched> grants = byGroup.get(group);
        if (grants == null) {
            return false;
        }
        boolean any = false;
        for (Prefetched oldest = grants.peek(); oldest != null && wanted.test(oldest); oldest = grants.peek()) {
            if (grants.remove(oldest)) {
                released = CompletableFuture.allOf(released, release(oldest));
                any = true;
            }
        }
        if (grants.isEmpty()) {
            byGroup.remove(group);
        }
        return any;
    }

    private CompletableFuture<Void> release(Prefetched grant) {
        return grant.outcome.thenCompose(committed -> committed
                .map(found -> responder.release(grant.group, found.granted))
                .orElse(CompletableFuture.completedFuture(null)));
    }
}

package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.deliver.ReceiveRequest;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Leases the messages of one webhook, and keeps them until they are sent. Owned by the loop of the webhooks. */
final class Intake {

    private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

    private static final long WAIT_MILLIS = 20_000;
    private static final int MAX_RECEIVED = 1_000;

    /** A lease is so much longer than the time-out of a request; half of it is for waiting, half for the acknowledgement. */
    private static final long LEASE_MARGIN_MILLIS = 10_000;

    /** Messages leased ahead, in full windows, and the time in which the endpoint takes them. */
    private static final int MAX_AHEAD = 8;

    /** One window hides the time of a receive, and each is a command of its own. */
    private static final int MAX_AHEAD_ORDERED = 1;

    private static final long AHEAD_MILLIS = 1_000;

    /** After a refused receive. */
    private static final long REPEAT_MILLIS = 500;

    private final DeliveryParts parts;
    private final GroupService groups;
    private final Runnable changed;
    private final ArrayDeque<Batch> ready = new ArrayDeque<>();
    private final Map<Long, CompletableFuture<ReceiveResult>> receives = new HashMap<>();
    private long lastReceive;
    private Endpoint endpoint;
    private long heldBytes;
    private long maxHeldBytes = Long.MAX_VALUE;
    private long usualMillis = AHEAD_MILLIS;
    private long receiveAgainMillis = Long.MIN_VALUE;
    private boolean closed = true;

    /** @param changed called on the loop after each receive */
    Intake(DeliveryParts parts, Endpoint endpoint, Runnable changed) {
        this.parts = parts;
        this.groups = parts.groups();
        this.endpoint = endpoint;
        this.changed = changed;
    }

    void open(Endpoint settings) {
        release();
        closed = false;
        endpoint = settings;
    }

    void close() {
        closed = true;
        release();
    }

    void holdAtMost(long bytes) {
        maxHeldBytes = bytes;
    }

    void requestTook(long millis) {
        usualMillis = (7 * usualMillis + millis) / 8;
    }

    void backOff() {
        receiveAgainMillis = groups.clock().getAsLong() / 1_000_000 + REPEAT_MILLIS;
    }

    long receiveAgainMillis() {
        return receiveAgainMillis;
    }

    Optional<Batch> next(Optional<GroupState> group, long now) {
        while (!ready.isEmpty() && isStale(ready.element(), group, now)) {
            releaseFirst();
        }
        return Optional.ofNullable(ready.poll());
    }

    /** True if too little of its lease is left, or the group was paused or sought since. */
    private static boolean isStale(Batch batch, Optional<GroupState> group, long now) {
        long generation = batch.deliveries().get(0).lease().generation();
        return now - batch.lease().plannedNanos() / 1_000_000 > LEASE_MARGIN_MILLIS / 2
                || group.filter(found -> !found.paused() && found.generation() == generation)
                        .isEmpty();
    }

    /** @param mayLeaseAhead false with a single delivery: a leader that fails would make dead letters of unsent messages */
    void receive(EndpointPace pace, int requests, boolean mayLeaseAhead) {
        if (heldBytes >= maxHeldBytes) {
            // Each could bring an event of any size.
            cancelReceives();
            return;
        }
        int batchSize = endpoint.webhook().batchSize();
        int free = pace.window() - requests - ready.size();
        long ahead = !mayLeaseAhead || pace.failures() > 0
                ? 0
                : Math.min(MAX_AHEAD, AHEAD_MILLIS / Math.max(1, usualMillis));
        if (endpoint.ordered()) {
            long wanted = free + Math.min(MAX_AHEAD_ORDERED, ahead) * pace.window();
            while (receives.size() < wanted) {
                receive(batchSize, (maxHeldBytes - heldBytes) / wanted);
            }
        } else if (receives.isEmpty() && ready.size() <= ahead * pace.window() / 2) {
            // Not after each response: an entry costs far more than a request.
            long wanted = (free + ahead * pace.window()) * batchSize;
            if (wanted > 0) {
                receive((int) Math.min(MAX_RECEIVED, wanted), maxHeldBytes - heldBytes);
            }
        }
    }

    private void receive(int most, long bytes) {
        Endpoint leasedFor = endpoint;
        long visibilityMillis = endpoint.webhook().timeoutMillis() + LEASE_MARGIN_MILLIS;
        CompletableFuture<ReceiveResult> receive = groups.receive(new ReceiveRequest(
                endpoint.group(), most, WAIT_MILLIS, OptionalLong.of(visibilityMillis), bytes, true, Optional.empty()));
        long number = ++lastReceive;
        receives.put(number, receive);
        CompletableFuture<?> unused = receive.whenComplete((received, failure) -> {
            // Many may bring large events at the same time: the next read sees their bytes before the loop does.
            long held = failure == null ? bytesOf(received.deliveries()) : 0;
            parts.memory()
                    .handOver(
                            held,
                            parts.loop(),
                            () -> DeliveryParts.run(leasedFor.group(), () -> {
                                receives.remove(number);
                                if (failure == null) {
                                    received(received, leasedFor);
                                } else if (!receive.isCancelled()) {
                                    LOG.debug("A receive for webhook {} was refused", leasedFor.group(), failure);
                                    backOff();
                                }
                                changed.run();
                            }));
        });
    }

    private static long bytesOf(List<DeliveredMessage> deliveries) {
        return deliveries.stream()
                .mapToLong(delivery -> delivery.event().json().length)
                .sum();
    }

    private void received(ReceiveResult received, Endpoint leasedFor) {
        if (closed || heldBytes >= maxHeldBytes || leasedFor.revision() != endpoint.revision()) {
            groups.releaseMessages(received).run();
            return;
        }
        List<DeliveredMessage> all = received.deliveries();
        int size = endpoint.ordered()
                ? Math.max(1, all.size())
                : endpoint.webhook().batchSize();
        for (int from = 0; from < all.size(); from += size) {
            List<DeliveredMessage> deliveries = all.subList(from, Math.min(all.size(), from + size));
            long bytes = bytesOf(deliveries);
            hold(bytes);
            ready.add(new Batch(received, deliveries, bytes));
        }
    }

    void hold(long bytes) {
        heldBytes += bytes;
        parts.memory().add(bytes);
    }

    /** Others, or a later leader, can have the messages at once; the deliveries do not count. */
    void release() {
        cancelReceives();
        while (!ready.isEmpty()) {
            releaseFirst();
        }
    }

    private void cancelReceives() {
        receives.values().forEach(receive -> receive.cancel(false));
    }

    /** Releases what is left of the oldest receive, and of others whose leases end at the same time. */
    private void releaseFirst() {
        Batch first = ready.element();
        List<DeliveredMessage> deliveries = new ArrayList<>();
        while (!ready.isEmpty()
                && ready.element().lease().deadlineMillis() == first.lease().deadlineMillis()) {
            Batch batch = ready.remove();
            hold(-batch.bytes());
            deliveries.addAll(batch.deliveries());
        }
        groups.releaseMessages(first.leaseOf(deliveries)).run();
    }
}

package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.DeliveredMessage;
import dev.penstock.broker.deliver.ReceiveRequest;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.broker.events.RenderedEvent;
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
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the messages of one group to its endpoint: leases them as any consumer does, acknowledges what a response accepts,
 * and releases the rest with a delay. Of an ordered group each receive is one request, so that the group's leases keep the
 * order. Messages are leased ahead while the endpoint is fast. Owned by the loop of its {@link DeliveryParts}.
 */
final class WebhookDelivery {

    private static final Logger LOG = LoggerFactory.getLogger(WebhookDelivery.class);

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

    /** Messages of one request, in order. */
    private record Batch(ReceiveResult lease, List<DeliveredMessage> deliveries, long bytes) {

        /** For the release of some of its messages. */
        ReceiveResult leaseOf(List<DeliveredMessage> some) {
            return new ReceiveResult(lease.logIndex(), lease.plannedNanos(), lease.deadlineMillis(), some);
        }
    }

    /** @param copied bytes that the request has in memory beside the events */
    private record Request(Endpoint to, Batch batch, long wallMillis, long copied) {}

    private final DeliveryParts parts;
    private final GroupService groups;
    private final Acknowledger acknowledger;
    private final BiConsumer<String, Attempt> attempts;
    private final ArrayDeque<Batch> ready = new ArrayDeque<>();
    private final Map<Long, CompletableFuture<ReceiveResult>> receives = new HashMap<>();
    private long lastReceive;
    private Endpoint endpoint;
    private EndpointHealth health;
    private EndpointPace pace;
    private int requests;
    private long heldBytes;
    private long maxHeldBytes = Long.MAX_VALUE;
    private long usualMillis = AHEAD_MILLIS;
    private long receiveAgainMillis = Long.MIN_VALUE;
    private long wakesMillis = Long.MAX_VALUE;
    private boolean closed = true;

    /** @param attempts takes each request that ended, with the name of its webhook */
    WebhookDelivery(DeliveryParts parts, Endpoint endpoint, BiConsumer<String, Attempt> attempts) {
        this.parts = parts;
        this.groups = parts.groups();
        this.endpoint = endpoint;
        this.attempts = attempts;
        this.acknowledger = new Acknowledger(parts, endpoint.group());
        this.health = new EndpointHealth(parts.service(), endpoint);
        this.pace = EndpointPace.full(endpoint.webhook().concurrency());
    }

    boolean isOpenFor(Endpoint wanted) {
        return !closed && endpoint.revision() == wanted.revision();
    }

    /** Begins, or goes on with changed settings from the next request on. */
    void open(Endpoint changed) {
        if (closed || !isOnlyRecorded(changed)) {
            health = new EndpointHealth(parts.service(), changed);
            paceIs(EndpointPace.full(changed.webhook().concurrency()));
        }
        // Number and leases of the messages are those of the settings before.
        release();
        closed = false;
        endpoint = changed;
        health.update(changed);
        step();
    }

    /** True if the cluster recorded that the endpoint fails, or works again; an operator may have repaired it. */
    private boolean isOnlyRecorded(Endpoint changed) {
        long failingSince = changed.webhook().failingSinceWallMillis();
        boolean resumed = failingSince == 0 && pace.isPaused(nowMillis());
        return failingSince != endpoint.webhook().failingSinceWallMillis()
                && changed.url().equals(endpoint.url())
                && !resumed;
    }

    /** Limits the events in memory; a single one may be larger. */
    void holdAtMost(long bytes) {
        maxHeldBytes = bytes;
    }

    /** Sends nothing more. Messages of requests on their way are still acknowledged. */
    void close() {
        closed = true;
        parts.service().pausedUntil(endpoint.group(), 0);
        release();
    }

    /** True if no request and no acknowledgement is on its way. */
    boolean isIdle() {
        return requests == 0 && acknowledger.isIdle();
    }

    /** Does what can be done now. */
    void step() {
        if (closed) {
            return;
        }
        health.look(parts.wallClock().millis());
        long now = nowMillis();
        if (pace.isPaused(now)) {
            release();
            wakeAt(pace.pausedUntilMillis(), now);
            return;
        }
        Optional<GroupState> group = groups.state(endpoint.group());
        while (requests < pace.window() && !ready.isEmpty()) {
            if (isStale(ready.element(), group, now)) {
                releaseFirst();
            } else {
                send(ready.remove());
            }
        }
        if (now < receiveAgainMillis) {
            wakeAt(receiveAgainMillis, now);
        } else {
            receive(group.filter(found -> found.config().maxDeliveries() != 1).isPresent());
        }
    }

    /** True if too little of its lease is left, or the group was paused or sought since. */
    private static boolean isStale(Batch batch, Optional<GroupState> group, long now) {
        long generation = batch.deliveries().get(0).lease().generation();
        return now - batch.lease().plannedNanos() / 1_000_000 > LEASE_MARGIN_MILLIS / 2
                || group.filter(found -> !found.paused() && found.generation() == generation)
                        .isEmpty();
    }

    private void paceIs(EndpointPace changed) {
        if (changed.pausedUntilMillis() != pace.pausedUntilMillis()) {
            long left = Math.max(0, changed.pausedUntilMillis() - nowMillis());
            parts.service().pausedUntil(endpoint.group(), parts.wallClock().millis() + left);
        }
        pace = changed;
    }

    private long nowMillis() {
        return groups.clock().getAsLong() / 1_000_000;
    }

    private void wakeAt(long atMillis, long now) {
        if (atMillis < wakesMillis) {
            wakesMillis = atMillis;
            parts.schedule(
                    endpoint.group(),
                    () -> {
                        wakesMillis = Long.MAX_VALUE;
                        step();
                    },
                    atMillis - now);
        }
    }

    // ---- receives ----

    /** @param mayLeaseAhead false with a single delivery: a leader that fails would make dead letters of unsent messages */
    private void receive(boolean mayLeaseAhead) {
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
                                    receiveAgainMillis = nowMillis() + REPEAT_MILLIS;
                                }
                                step();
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

    private void hold(long bytes) {
        heldBytes += bytes;
        parts.memory().add(bytes);
    }

    /** Others, or a later leader, can have the messages at once; the deliveries do not count. */
    private void release() {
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

    // ---- requests ----

    private void send(Batch batch) {
        requests++;
        long wallMillis = parts.wallClock().millis();
        List<RenderedEvent> events =
                batch.deliveries().stream().map(DeliveredMessage::event).toList();
        long copied = 0;
        CompletableFuture<EndpointResponse> response;
        try {
            EndpointRequest request = EndpointRequests.of(endpoint, events, wallMillis);
            copied = request.body() == events.get(0).json() ? 0 : request.body().length;
            response = parts.client().send(request);
        } catch (RuntimeException | VirtualMachineError e) {
            response = CompletableFuture.failedFuture(e);
        }
        hold(copied);
        Request sent = new Request(endpoint, batch, wallMillis, copied);
        CompletableFuture<?> unused =
                response.whenComplete((got, failure) -> parts.execute(sent.to().group(), () -> {
                    if (failure != null) {
                        LOG.error("A request to webhook {} failed inside the node", endpoint.group(), failure);
                    }
                    responded(
                            sent,
                            failure == null ? got : EndpointResponse.failed("the request failed inside the node", 0));
                }));
    }

    private void responded(Request request, EndpointResponse response) {
        Batch batch = request.batch();
        requests--;
        hold(-batch.bytes() - request.copied());
        List<String> ids = batch.deliveries().stream()
                .map(delivery -> delivery.event().ulid())
                .toList();
        ResponseEffect effect =
                ResponseEffect.of(response, ids, request.to().webhook().batchSize() > 1);
        List<String> accepted = new ArrayList<>();
        List<DeliveredMessage> failed = new ArrayList<>();
        List<DeliveredMessage> behind = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            DeliveredMessage delivery = batch.deliveries().get(i);
            if (effect.failed().contains(ids.get(i))) {
                failed.add(delivery);
            } else if (request.to().ordered() && !failed.isEmpty()) {
                // A later change of a row that is accepted before an earlier one would be undone by it.
                behind.add(delivery);
            } else {
                accepted.add(delivery.receipt());
            }
        }
        int again = failed.size() + behind.size();
        attempts.accept(
                endpoint.group(),
                Attempt.of(
                        request.wallMillis(), ids, batch.deliveries().get(0).deliveryCount(), again, response, effect));
        parts.observer().answered(endpoint.group(), response.status(), again, response.millis());
        acknowledger.ack(accepted);
        if (!failed.isEmpty()) {
            releaseLater(failed, response.retryAfterMillis());
            groups.releaseMessages(batch.leaseOf(behind)).run();
        }
        if (!closed && request.to().revision() == endpoint.revision()) {
            judge(response, effect.pace());
        }
        step();
    }

    /** Draws conclusions for the next requests. A response to an earlier revision says nothing of the endpoint of now. */
    private void judge(EndpointResponse response, ResponseEffect.Pace asked) {
        boolean works = response.status() / 100 == 2;
        if (works) {
            usualMillis = (7 * usualMillis + response.millis()) / 8;
            paceIs(pace.succeeded(endpoint.webhook().concurrency()));
        } else {
            boolean overloaded = response.status() == 0 || asked == ResponseEffect.Pace.SLOWER;
            paceIs(pace.failed(overloaded, response.retryAfterMillis(), nowMillis()));
        }
        boolean disabled = health.recordOutcome(
                works, asked == ResponseEffect.Pace.STOP, parts.wallClock().millis());
        if (disabled) {
            receiveAgainMillis = nowMillis() + REPEAT_MILLIS;
            release();
        }
    }

    /** Messages of an ordered group come again together: the first one decides. */
    private void releaseLater(List<DeliveredMessage> failed, OptionalLong retryAfterMillis) {
        double random = parts.random().getAsDouble();
        if (endpoint.ordered()) {
            long delay = RetryDelay.millis(failed.get(0).deliveryCount(), retryAfterMillis, random);
            acknowledger.nack(failed.stream().map(DeliveredMessage::receipt).toList(), delay);
            return;
        }
        for (DeliveredMessage delivery : failed) {
            acknowledger.nack(
                    List.of(delivery.receipt()), RetryDelay.millis(delivery.deliveryCount(), retryAfterMillis, random));
        }
    }
}

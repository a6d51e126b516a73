package dev.penstock.broker.webhooks;

import dev.penstock.broker.deliver.ReceiveRequest;
import dev.penstock.broker.deliver.ReceiveResult;
import dev.penstock.broker.groups.GroupService;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Leases the messages of one webhook within its memory, and keeps them until they are sent. Messages are leased ahead
 * while the endpoint is fast, and released uncounted if they are not sent soon. Of an ordered group each receive is at
 * most one request, so that the group's leases keep the order. Owned by the loop of the webhooks.
 */
final class Intake {

    private static final Logger LOG = LoggerFactory.getLogger(Intake.class);

    private static final long WAIT_MILLIS = 20_000;
    private static final int MAX_RECEIVED = 1_000;

    /** A lease is this much longer than the timeout of a request: half for waiting, half for the acknowledgement. */
    private static final long LEASE_MARGIN_MILLIS = 10_000;

    private static final long STALE_MILLIS = LEASE_MARGIN_MILLIS / 2;

    /** Messages are leased ahead for at most this many windows, and for as many as the endpoint takes in this time. */
    private static final int MAX_AHEAD = 8;

    private static final long AHEAD_MILLIS = 1_000;

    /** One window hides the time of a receive, and each is a command of its own. */
    private static final int MAX_AHEAD_ORDERED = 1;

    /** Time to wait after a refused receive. */
    private static final long REPEAT_MILLIS = 500;

    /**
     * What the endpoint can take.
     *
     * @param window most requests at a time
     * @param requests in flight
     * @param mayLeaseAhead whether messages may be leased for more requests than the window has
     */
    record Demand(int window, int requests, boolean mayLeaseAhead, BatchLimit limit) {}

    private final DeliveryParts parts;
    private final GroupService groups;
    private final PushMemory.Account memory;
    private final Runnable changed;
    private final ArrayDeque<LeasedMessages> ready = new ArrayDeque<>();
    private final Map<ReceiveGate, CompletableFuture<ReceiveResult>> receives = new HashMap<>();
    private Endpoint endpoint;
    private long usualMillis = AHEAD_MILLIS;
    private long usualEventBytes = PushMemory.EVENT_OVERHEAD_BYTES;
    private long lastGrantBytes = 1;
    /** Memory that the group's next event needs and did not get; 0 if it waits for none. */
    private long wantedBytes;

    private long receiveAgainMillis = Long.MIN_VALUE;
    private boolean closed = true;

    /** @param changed called on the loop after each receive, and when memory has become free */
    Intake(DeliveryParts parts, PushMemory pushMemory, Endpoint endpoint, Runnable changed) {
        this.parts = parts;
        this.groups = parts.groups();
        this.memory = pushMemory.open(() -> parts.execute(endpoint.group(), changed));
        this.endpoint = endpoint;
        this.changed = changed;
    }

    /** Releases what was leased before, because the length of its leases is that of the earlier settings. */
    void open(Endpoint settings) {
        release();
        closed = false;
        endpoint = settings;
    }

    void close() {
        closed = true;
        release();
    }

    /** Releases all messages that are not sent yet. Their deliveries do not count. */
    void release() {
        cancelReceives();
        wantedBytes = 0;
        memory.stopWaiting();
        while (!ready.isEmpty()) {
            release(ready.remove().takeAll());
        }
    }

    /** Releases messages with too little of their leases left, and those from before a pause or a seek of the group. */
    void releaseStale(Optional<GroupState> group) {
        long now = parts.nowMillis();
        ready.removeIf(leased -> {
            boolean late = leased.ageMillis(now) > STALE_MILLIS;
            if (late) {
                // The endpoint has become slow, though no response has said so yet.
                usualMillis = Math.max(usualMillis, STALE_MILLIS);
            }
            boolean stale = late || !leased.isWantedBy(group);
            if (stale) {
                release(leased.takeAll());
            }
            return stale;
        });
    }

    private void release(Batch batch) {
        batch.memory().giveBack();
        groups.releaseMessages(batch.lease()).run();
    }

    boolean hasNext() {
        return !ready.isEmpty();
    }

    /** Takes the messages of the next request. */
    Batch next(BatchLimit limit) {
        LeasedMessages first = ready.element();
        Batch batch = first.take(endpoint, limit);
        if (endpoint.ordered() && first.size() > 0) {
            // In a request of their own these could overtake earlier changes of their rows.
            release(first.takeAll());
        }
        if (first.size() == 0) {
            ready.remove();
        }
        return batch;
    }

    void requestTook(long millis) {
        usualMillis = (7 * usualMillis + millis) / 8;
    }

    /** Receives nothing for a moment. */
    void backOff() {
        receiveAgainMillis = parts.nowMillis() + REPEAT_MILLIS;
        memory.stopWaiting();
    }

    long receiveAgainMillis() {
        return receiveAgainMillis;
    }

    /** Begins the receives that the demand and the memory allow. */
    void receive(Demand demand) {
        long perRequest = Math.max(1, Math.min(endpoint.webhook().batchSize(), demand.limit.bytes() / usualEventBytes));
        long readyRequests = endpoint.ordered()
                ? ready.size()
                : (ready.stream().mapToInt(LeasedMessages::size).sum() + perRequest - 1) / perRequest;
        long free = demand.window - demand.requests - readyRequests;
        long ahead = demand.mayLeaseAhead ? Math.min(MAX_AHEAD, AHEAD_MILLIS / Math.max(1, usualMillis)) : 0;
        if (wantedBytes > 0) {
            receiveInTurn(free > 0);
        } else if (memory.isFull()) {
            cancelReceives();
        } else if (endpoint.ordered()) {
            long wanted = free + Math.min(MAX_AHEAD_ORDERED, ahead) * demand.window;
            long fitting = Math.max(1, memory.room() / lastGrantBytes);
            while (receives.size() < Math.min(wanted, fitting)) {
                receive(perRequest, demand.limit.bytes(), WAIT_MILLIS);
            }
        } else if (receives.isEmpty() && readyRequests <= ahead * demand.window / 2) {
            // Not after each response, because an entry costs far more than a request.
            long wanted = (free + ahead * demand.window) * perRequest;
            if (wanted > 0) {
                receive(Math.min(MAX_RECEIVED, wanted), Long.MAX_VALUE, WAIT_MILLIS);
            }
        }
    }

    /** Other webhooks wait behind this one, so it waits for its turn only while it could send the event at once. */
    private void receiveInTurn(boolean couldSend) {
        if (!couldSend) {
            memory.stopWaiting();
        } else if (receives.isEmpty() && memory.awaitTurn(wantedBytes)) {
            receive(1, wantedBytes, 0);
        }
    }

    /** Asks for no more than the memory has room for: half of it for the events, half for their overhead. */
    private void receive(long events, long bytes, long waitMillis) {
        Endpoint leasedFor = endpoint;
        long half = memory.room() / 2;
        ReceiveGate gate = new ReceiveGate(memory);
        CompletableFuture<ReceiveResult> receive = groups.receive(new ReceiveRequest(
                leasedFor.group(),
                (int) Math.max(1, Math.min(events, half / PushMemory.EVENT_OVERHEAD_BYTES)),
                waitMillis,
                OptionalLong.of(leasedFor.webhook().timeoutMillis() + LEASE_MARGIN_MILLIS),
                Math.min(bytes, half),
                true,
                Optional.empty(),
                Optional.of(gate)));
        receives.put(gate, receive);
        CompletableFuture<?> unused =
                receive.whenComplete((received, failure) -> parts.execute(leasedFor.group(), () -> {
                    receives.remove(gate);
                    ReceiveGate.Decision decision = gate.end();
                    if (failure == null) {
                        received(received, decision, leasedFor);
                    } else {
                        decision.claim().ifPresent(PushMemory.Claim::giveBack);
                        if (!receive.isCancelled()) {
                            refused(decision, failure);
                        }
                    }
                    changed.run();
                }));
    }

    private void received(ReceiveResult received, ReceiveGate.Decision decision, Endpoint leasedFor) {
        wantedBytes = 0;
        memory.stopWaiting();
        decision.claim().ifPresent(claim -> {
            if (closed
                    || leasedFor.revision() != endpoint.revision()
                    || received.deliveries().isEmpty()) {
                release(new Batch(received, claim));
                return;
            }
            ready.add(new LeasedMessages(received, claim));
            lastGrantBytes = decision.bytes();
            // It rises slowly, so that one large event does not end the batches.
            long last = WebhookBody.bytesInBatch(
                    endpoint, received.deliveries().get(0).event());
            usualEventBytes = Math.min(last, 2 * usualEventBytes);
        });
    }

    private void refused(ReceiveGate.Decision decision, Throwable failure) {
        if (decision.refusedEvents() == 0) {
            LOG.debug("A receive for webhook {} was refused", endpoint.group(), failure);
            backOff();
            return;
        }
        // Several events come again in smaller receives.
        wantedBytes = decision.refusedEvents() == 1 ? decision.bytes() : 0;
        lastGrantBytes = decision.bytes();
        cancelReceives();
    }

    private void cancelReceives() {
        receives.values().forEach(receive -> receive.cancel(false));
    }
}

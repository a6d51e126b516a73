package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;

/**
 * The part of a {@link Dispatcher} that decides how many messages to lease, and keeps them until they are sent. It leases
 * ahead while the destination is fast, and releases what is not sent soon.
 */
final class Intake {

    private static final long WAIT_MILLIS = 20_000;

    /** A sink keeps its turn for memory this long, because the release of its event may still be in flight. */
    private static final long TURN_MILLIS = 500;

    private static final long STALE_MILLIS = Leases.MARGIN_MILLIS / 2;
    private static final int MAX_RECEIVED = 1_000;

    /** Messages are leased ahead for as many windows as the destination takes in a second, up to this many. */
    private static final int MAX_WINDOWS_AHEAD = 8;

    private static final long AHEAD_MILLIS = 1_000;

    private final PushMemory.Account memory;
    private final List<Effect> effects;
    private final ArrayDeque<Leases> ready = new ArrayDeque<>();
    private int receives;
    private long usualMillis = AHEAD_MILLIS;
    private long usualEventBytes = PushMemory.EVENT_OVERHEAD_BYTES;
    private long lastGrantBytes = 1;

    /** How many times as large the transform has made the events of the last receive. */
    private long growth = 1;
    /** If targets keep the batches small, messages for full batches would be leased in vain. */
    private int eventsPerTarget = MAX_RECEIVED;

    /** The memory that the group's next event needs and did not get, or 0. */
    private long wantedBytes;

    Intake(PushMemory.Account memory, List<Effect> effects) {
        this.memory = memory;
        this.effects = effects;
    }

    /** Stops receiving, and releases all messages that are not sent yet. */
    void release() {
        effects.add(new Effect.CancelReceives());
        wantedBytes = 0;
        memory.stopWaiting();
        ready.forEach(this::release);
        ready.clear();
    }

    private boolean release(Leases leases) {
        return effects.add(new Effect.Release(leases.end(leases.messages)));
    }

    /** Releases messages that have too little of their leases left, and those from before a pause, a seek or a new transform. */
    void releaseStale(Optional<GroupState> group, long nowMillis) {
        long generation = group.filter(found -> !found.paused())
                .map(GroupState::generation)
                .orElse(-1L);
        long planVersion = group.map(GroupState::planVersion).orElse(0L);
        ready.removeIf(leases -> {
            boolean late = nowMillis - leases.receive.plannedNanos() / 1_000_000 > STALE_MILLIS;
            // If they are late, the destination has become slow, although no outcome has said so yet.
            usualMillis = late ? Math.max(usualMillis, STALE_MILLIS) : usualMillis;
            boolean outdated = leases.receive.logIndex() < planVersion;
            return (late || outdated || leases.messages.element().lease().generation() != generation)
                    && release(leases);
        });
    }

    /** Sends the next batch, and returns false if there is none. */
    boolean sendNext(long maxBytes, LastDeliveries last) {
        Leases first = ready.poll();
        if (first == null) {
            return false;
        }
        Leases batch = first.take(maxBytes, last);
        eventsPerTarget = Math.min(MAX_RECEIVED, 2 * (first.hasOtherTargets ? batch.messages.size() : eventsPerTarget));
        effects.add(new Effect.Send(batch.handOver(), batch));
        if (first.spec.ordered() || first.messages.isEmpty()) {
            // In a batch of its own, the rest of an ordered receive could overtake earlier changes of its rows.
            release(first);
        } else {
            ready.addFirst(first);
        }
        return true;
    }

    void batchTook(long millis) {
        usualMillis = (7 * usualMillis + millis) / 8;
    }

    /** Begins the receives that the window of batches and the memory allow. */
    void receive(SinkSpec spec, int window, int inFlight, long maxBytes, boolean mayLeaseAhead) {
        long perBatch =
                Math.max(1, Math.min(Math.min(spec.limits().events(), eventsPerTarget), maxBytes / usualEventBytes));
        long readyBatches = spec.ordered()
                ? ready.size()
                : (ready.stream().mapToInt(leases -> leases.messages.size()).sum() + perBatch - 1) / perBatch;
        long free = window - inFlight - readyBatches;
        long ahead = mayLeaseAhead ? Math.min(MAX_WINDOWS_AHEAD, AHEAD_MILLIS / Math.max(1, usualMillis)) * window : 0;
        if (wantedBytes > 0) {
            // Other sinks wait after this one, so it keeps its turn only while it could send the event at once.
            if (free <= 0) {
                memory.stopWaiting();
            } else if (receives == 0 && memory.awaitTurn(wantedBytes)) {
                receive(spec, 1, wantedBytes, TURN_MILLIS);
            }
        } else if (memory.isFull()) {
            effects.add(new Effect.CancelReceives());
        } else if (spec.ordered()) {
            // Each receive is a command of its own, and one window ahead is enough to hide its time.
            long wanted = Math.min(free + Math.min(window, ahead), Math.max(1, memory.room() / lastGrantBytes));
            while (receives < wanted) {
                receive(spec, perBatch, maxBytes, WAIT_MILLIS);
            }
        } else if (receives == 0 && readyBatches <= ahead / 2 && free + ahead > 0) {
            // It does not receive after each batch, because an entry of the log can cost far more than a batch.
            receive(spec, (free + ahead) * perBatch, Long.MAX_VALUE, WAIT_MILLIS);
        }
    }

    /** Asks for no more than the memory has room for: half of it for the events, and half for their overhead. */
    private void receive(SinkSpec spec, long events, long bytes, long waitMillis) {
        long half = memory.room() / 2;
        long fitting = Math.max(1, Math.min(MAX_RECEIVED, half / PushMemory.EVENT_OVERHEAD_BYTES));

        receives++;
        effects.add(new Effect.Receive(
                spec,
                memory.newClaim(wantedBytes),
                (int) Math.min(events, fitting),
                Math.min(bytes, half / growth),
                waitMillis));
    }

    void received(Effect.Receive receive, ReceiveResult result, boolean wanted) {
        receives--;
        wantedBytes = 0;
        memory.stopWaiting();
        Leases leases = new Leases(receive.spec(), result, result.deliveries(), receive.memory());
        if (!wanted || leases.messages.isEmpty()) {
            release(leases);
            return;
        }
        ready.add(leases);
        lastGrantBytes = receive.memory().bytes;
        growth = receive.memory().growth;
        // The estimate rises slowly, so that one large event does not end the batches.
        usualEventBytes = Math.max(1, Math.min(leases.nextBytes(), 2 * usualEventBytes));
    }

    /** Returns true if the receive failed for lack of memory. Several events then come again in smaller receives. */
    boolean failed(Effect.Receive receive, boolean cancelled) {
        receives--;
        receive.memory().giveBack();
        Optional<PushMemory.Refusal> refusal = receive.memory().refusal.filter(found -> !cancelled);
        refusal.ifPresent(refused -> {
            wantedBytes = refused.events() == 1 ? refused.bytes() : 0;
            lastGrantBytes = refused.bytes();
            growth = Math.max(growth, receive.memory().growth);
            effects.add(new Effect.CancelReceives());
        });
        return refusal.isPresent();
    }
}

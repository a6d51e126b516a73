package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The part of a {@link WebhookDispatcher} that decides how many messages to lease, and keeps them until they are sent. It leases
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

    /** A quick destination gets as many windows ahead as it takes in this time, so that few entries of the log serve many requests. */
    private static final long QUICK_AHEAD_MILLIS = 100;

    /** A receive of an ordered group asks for this many batches for each independent part of the last one, because one row could fill it. */
    private static final int BATCHES_PER_PART = 8;

    /**
     * What the destination may get now.
     *
     * @param freeForRetries how many more batches of retries may be in flight
     * @param forProbe whether only one message of the next receive is sent
     * @param ahead whether messages may be leased that cannot be sent at once
     */
    record Demand(
            int window, int inFlight, int freeForRetries, boolean forProbe, boolean ahead, boolean retriesAhead) {}

    private final PushMemory.Account memory;
    private final List<Effect> effects;
    private final ArrayDeque<Leases> ready = new ArrayDeque<>();

    /** Messages that have failed before wait apart, because they may use only some of the connections. */
    private final ArrayDeque<Leases> retries = new ArrayDeque<>();

    private final Suspects suspects;
    private int receives;
    private int receivesWithRetries;
    private int retriesPerBatch = MAX_RECEIVED;
    private int lastParts = 1;
    private long perBatch = 1;

    /** The group and the time for which all that is ready was found to be current. */
    private List<Long> checked = List.of();

    private long usualMillis = AHEAD_MILLIS;
    private long usualEventBytes = PushMemory.EVENT_OVERHEAD_BYTES;
    private long lastGrantBytes = 1;

    /** How many times as large the transform has made the events of the last receive. */
    private long growth = 1;
    /** If targets keep the batches small, messages for full batches would be leased in vain. */
    private int eventsPerTarget = MAX_RECEIVED;

    /** The memory that the group's next event needs and did not get, or 0. */
    private long wantedBytes;

    Intake(PushMemory.Account memory, Suspects suspects, List<Effect> effects) {
        this.suspects = suspects;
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
        retries.forEach(this::release);
        retries.clear();
    }

    boolean hasReady() {
        return !ready.isEmpty();
    }

    /** Takes messages that may be sent. */
    void add(Leases leases) {
        queueOf(leases).add(leases);
        checked = List.of();
    }

    private ArrayDeque<Leases> queueOf(Leases leases) {
        return leases.isRetry() ? retries : ready;
    }

    boolean release(Leases leases) {
        return effects.add(new Effect.Release(leases.end(leases.messages)));
    }

    /** Releases messages that have too little of their leases left, and those from before a pause, a seek or a new transform. */
    void releaseStale(Optional<GroupState> group, long nowMillis) {
        long generation = group.filter(found -> !found.paused())
                .map(GroupState::generation)
                .orElse(-1L);
        long planVersion = group.map(GroupState::planVersion).orElse(0L);
        // This runs after each response, and an ordered group can have a thousand parts.
        List<Long> present = List.of(generation, planVersion, nowMillis / QUICK_AHEAD_MILLIS);
        if (present.equals(checked)) {
            return;
        }
        checked = present;
        Predicate<Leases> released = leases -> {
            boolean late = nowMillis - leases.receive.plannedNanos() / 1_000_000 > STALE_MILLIS;
            // If they are late, the destination has become slow, although no outcome has said so yet.
            usualMillis = late && !leases.isRetry() ? Math.max(usualMillis, STALE_MILLIS) : usualMillis;
            boolean outdated = leases.receive.logIndex() < planVersion;
            return (late || outdated || leases.messages.element().lease().generation() != generation)
                    && release(leases);
        };
        ready.removeIf(released);
        retries.removeIf(released);
    }

    /** Sends the next batch, if there is one. */
    Optional<Leases> sendNext(long maxBytes, boolean mayRetry) {
        Leases first = mayRetry && !retries.isEmpty() ? retries.poll() : ready.poll();
        if (first == null) {
            return Optional.empty();
        }
        Leases batch = first.take(maxBytes, suspects);
        if (batch.isRetry()) {
            retriesPerBatch = suspects.kind(batch.messages.element()).maxEvents();
        }
        eventsPerTarget = Math.min(MAX_RECEIVED, 2 * (first.hasOtherTargets ? batch.messages.size() : eventsPerTarget));
        effects.add(new Effect.Send(batch.handOver(), batch));
        if (first.messages.isEmpty()) {
            first.memory.giveBack();
        } else if (first.spec.ordered()) {
            batch.rest = Optional.of(first);
        } else {
            queueOf(first).addFirst(first);
        }
        return Optional.of(batch);
    }

    void batchTook(long millis) {
        usualMillis = (7 * usualMillis + millis) / 8;
    }

    /** Begins the receives that the window of batches and the memory allow. */
    void receive(SinkSpec spec, Demand demand, long maxBytes) {
        int window = demand.window;
        perBatch = Math.max(1, Math.min(Math.min(spec.limits().events(), eventsPerTarget), maxBytes / usualEventBytes));
        long readyBatches = spec.ordered() ? ready.size() : batches(ready);
        long free = window - demand.inFlight - readyBatches;
        long ahead = demand.ahead ? windowsAhead() * window : 0;
        if (free > 0 && receivesWithRetries < receives && wantedRetries(demand) > 0) {
            // These receives would wait for new events although a retry is due.
            effects.add(new Effect.CancelReceives());
        }
        if (wantedBytes > 0) {
            // Other sinks wait after this one, so it keeps its turn only while it could send the event at once.
            if (free <= 0) {
                memory.stopWaiting();
            } else if (receives == 0 && memory.awaitTurn(wantedBytes)) {
                receive(spec, demand, 1, wantedBytes, TURN_MILLIS);
            }
        } else if (memory.isFull()) {
            effects.add(new Effect.CancelReceives());
        } else if (demand.forProbe) {
            if (free > 0 && receives == 0) {
                receive(spec, demand, demand.ahead ? MAX_RECEIVED : 1, Long.MAX_VALUE, WAIT_MILLIS);
            }
        } else if (readyBatches <= ahead / 2 && free + ahead > 0) {
            // It does not receive after each batch, because an entry of the log can cost far more than a batch.
            long batches = spec.ordered() ? Math.min(free + ahead, (long) BATCHES_PER_PART * lastParts) : free + ahead;
            long wanted =
                    Math.min(Math.min(window, (free + ahead) / batches), Math.max(1, memory.room() / lastGrantBytes));
            while (receives < wanted) {
                receive(spec, demand, batches * perBatch, Long.MAX_VALUE, WAIT_MILLIS);
            }
        }
    }

    private long batches(ArrayDeque<Leases> queue) {
        long batches = 0;
        for (Leases part : queue) {
            long size =
                    Math.min(perBatch, suspects.kind(part.messages.element()).maxEvents());
            batches += (part.messages.size() + size - 1) / size;
        }
        return batches;
    }

    private int wantedRetries(Demand demand) {
        long batches = demand.freeForRetries * (demand.retriesAhead ? 1 + windowsAhead() : 1) - batches(retries);
        long events = Math.max(0, batches) * Math.min(perBatch, retriesPerBatch);
        return (int) Math.min(demand.forProbe ? 1 : MAX_RECEIVED, events);
    }

    boolean isQuick() {
        return windowsAhead() > MAX_WINDOWS_AHEAD;
    }

    private long windowsAhead() {
        long millis = Math.max(1, usualMillis);
        return Math.max(Math.min(MAX_WINDOWS_AHEAD, AHEAD_MILLIS / millis), QUICK_AHEAD_MILLIS / millis);
    }

    /** Asks for no more than the memory has room for: half of it for the events, and half for their overhead. */
    private void receive(SinkSpec spec, Demand demand, long events, long bytes, long waitMillis) {
        long half = memory.room() / 2;
        long fitting = Math.max(1, Math.min(MAX_RECEIVED, half / PushMemory.EVENT_OVERHEAD_BYTES));

        int maxRetries = wantedRetries(demand);
        receives++;
        receivesWithRetries += Integer.signum(maxRetries);
        effects.add(new Effect.Receive(
                spec,
                memory.newClaim(wantedBytes),
                (int) Math.min(events, fitting),
                maxRetries,
                Math.min(bytes, half / growth),
                waitMillis,
                demand.forProbe));
    }

    /** @param probe chooses among the messages that wait for no other */
    void received(
            Effect.Receive receive,
            ReceiveResult result,
            boolean wanted,
            Function<List<DeliveredMessage>, DeliveredMessage> probe) {
        receives--;
        receivesWithRetries -= Integer.signum(receive.retries());
        wantedBytes = 0;
        memory.stopWaiting();
        Leases leases = new Leases(receive.spec(), result, result.deliveries(), receive.memory());
        if (!wanted || leases.messages.isEmpty()) {
            release(leases);
            return;
        }
        if (receive.forProbe()) {
            add(leases.takeProbe(probe.apply(receive.spec().ordered() ? firstOfLanes(result) : result.deliveries())));
            release(leases);
            return;
        }
        lastGrantBytes = receive.memory().bytes;
        growth = receive.memory().growth;
        // The estimate rises slowly, so that one large event does not end the batches.
        usualEventBytes = Math.max(1, Math.min(leases.nextBytes(), 2 * usualEventBytes));
        List<Leases> parts =
                receive.spec().ordered() ? leases.divide(result.lanes(), perBatch, suspects) : leases.divide(suspects);
        parts.forEach(this::add);
        lastParts = parts.size();
    }

    private static List<DeliveredMessage> firstOfLanes(ReceiveResult result) {
        return Arrays.stream(result.lanes())
                .distinct()
                .mapToObj(result.deliveries()::get)
                .toList();
    }

    /** Returns true if the receive failed for lack of memory. Several events then come again in smaller receives. */
    boolean failed(Effect.Receive receive, boolean cancelled) {
        receives--;
        receivesWithRetries -= Integer.signum(receive.retries());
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

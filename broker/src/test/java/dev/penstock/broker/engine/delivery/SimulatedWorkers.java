package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.stream.Stream;

/** Workers that handle the messages of one group or queue, in simulated time. Rows with a negative key always fail. */
final class SimulatedWorkers {

    /**
     * @param nacks false if a failed message is left to its visibility timeout
     * @param releases whether the rest of a receive is released after a failure
     */
    record Handlers(int count, int batch, long millis, long failureMillis, boolean nacks, boolean releases) {}

    record Delivery(long atMillis, long offset, int count) {}

    /** The engine looks at its timers this often. */
    static final long TICK_MILLIS = 50;

    final List<Delivery> deliveries = new ArrayList<>();
    long mostInFlight;
    long nowMillis;
    long tickMillis = TICK_MILLIS;

    /** Whether a delivery of a healthy message fails. */
    BooleanSupplier trouble = () -> false;

    /** Whether a worker handles all messages of a receive in the time of one, instead of one after the other. */
    boolean handlesAtOnce;

    /** The offsets of the healthy messages that have failed, and have not succeeded since. */
    final Set<Long> failed = new HashSet<>();

    private final LocalLog log = new LocalLog();
    private final LongConsumer source;
    private final List<Long> keys = new ArrayList<>();
    private final SteppedGroups groups =
            new SteppedGroups(log, new BatchCache(16 << 20), 100_000, () -> nowMillis * 1_000_000);
    final MessageDelivery delivery = groups.service().delivery();
    private final Handlers handlers;
    private final List<Worker> workers;
    private int healthyLeft;

    SimulatedWorkers(GroupConfig group, Handlers handlers) {
        this.handlers = handlers;
        if (group.queue().isPresent()) {
            Events events = Events.open(log);
            this.source = key -> events.message("penstock:m:g", "job", keys.size(), key, SendOptions.NONE);
        } else {
            KeyedEvents events = new KeyedEvents(log, new Random(0), 1);
            this.source = key -> events.append(key, 1);
        }
        this.workers = Stream.generate(Worker::new).limit(handlers.count).toList();
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), group)
                .join();
    }

    void change(long key) {
        keys.add(key);
        source.accept(key);
        healthyLeft += key > 0 ? 1 : 0;
    }

    /** Returns the time until all healthy messages are acknowledged, or more than the limit. */
    long finishHealthy(long limitMillis) {
        return run(limitMillis, () -> healthyLeft == 0);
    }

    long run(long limitMillis, BooleanSupplier until) {
        long start = nowMillis;
        while (true) {
            for (int turn = 0; turn < 3; turn++) {
                workers.forEach(Worker::step);
                groups.round();
            }
            workers.forEach(Worker::step);
            if (until.getAsBoolean() || nowMillis - start > limitMillis) {
                return nowMillis - start;
            }
            long step = workers.stream()
                    .filter(worker -> !worker.held.isEmpty())
                    .mapToLong(worker -> worker.doneMillis - nowMillis)
                    .reduce(tickMillis, Math::min);
            nowMillis += step;
            log.advanceOnly(step);
            try (MachineView view = log.openView()) {
                mostInFlight =
                        Math.max(mostInFlight, view.group("g").orElseThrow().leased());
                if (view.nextDueMillis() <= log.logTimeMillis()) {
                    log.advance(0);
                }
            }
        }
    }

    private static long offsetOf(DeliveredMessage message) {
        return message.lease().lease().offset();
    }

    private boolean isBad(DeliveredMessage message) {
        return keys.get((int) offsetOf(message)) < 0;
    }

    private final class Worker {

        private final Deque<DeliveredMessage> held = new ArrayDeque<>();
        private CompletableFuture<ReceiveResult> receive;
        private long doneMillis;
        private boolean fails;

        void step() {
            if (receive != null && receive.isDone()) {
                held.addAll(receive.join().deliveries());
                held.forEach(one -> deliveries.add(new Delivery(nowMillis, offsetOf(one), one.deliveryCount())));
                receive = null;
                begin();
            } else if (!held.isEmpty() && doneMillis <= nowMillis) {
                do {
                    finish(held.remove());
                    begin();
                } while (handlesAtOnce && !held.isEmpty());
            }
            if (receive == null && held.isEmpty()) {
                receive = delivery.receive(
                        new ReceiveRequest("g", handlers.batch, 20_000, OptionalLong.empty(), 1 << 20));
            }
        }

        private void begin() {
            fails = !held.isEmpty() && (isBad(held.element()) || trouble.getAsBoolean());
            doneMillis = nowMillis + (fails ? handlers.failureMillis : handlers.millis);
        }

        private void finish(DeliveredMessage message) {
            if (!fails) {
                failed.remove(offsetOf(message));
                var unused = delivery.ack("g", List.of(message.receipt())).thenRun(() -> healthyLeft--);
                return;
            }
            if (!isBad(message)) {
                failed.add(offsetOf(message));
            }
            if (handlers.nacks) {
                delivery.nack("g", List.of(message.receipt()), 0, "").join();
            }
            if (handlers.releases) {
                delivery.release(
                                "g",
                                held.stream().map(DeliveredMessage::receipt).toList())
                        .join();
                held.clear();
            }
        }
    }
}

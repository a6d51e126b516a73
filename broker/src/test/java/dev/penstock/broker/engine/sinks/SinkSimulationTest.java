package dev.penstock.broker.engine.sinks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.MessageDelivery;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.sinks.log.Writing;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.sim.VirtualScheduler;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.settings.SinkLimits;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.testkit.Seed;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Sinks fail in every way while leaders are killed and replies of Raft get lost. They begin with the leases, delays and blocked keys of a
 * leader that has leased their events. Each event is written once and in order, or is a dead letter once, and no commit splits a transaction
 * unless a dead letter does. A seed decides the whole run.
 */
class SinkSimulationTest {

    private static final int STEPS = 400;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 3_604_664_417L})
    void shouldWriteEachEventOnceAndInWholeTransactions(long seed) {
        new World(seed).run();
    }

    @Test
    @Tag("slow")
    void shouldDoSoForManySeeds() {
        Seed.forEach(Seed.draw(30), seed -> new World(seed).run());
    }

    private static final class World {
        private final long seed;
        private final Random random;
        private final SteppedSinks stepped;
        private final Transactions source;
        private final ScriptedSinks sinks;
        private final Map<String, ModelCopy> copies = new TreeMap<>();
        private final Map<String, Set<Long>> acknowledged = new TreeMap<>();
        private VirtualScheduler leader;
        private SinkTask task;
        private ResponseMemory memory;
        private boolean failing = true;

        World(long seed) {
            this.seed = seed;
            random = new Random(seed);
            stepped = new SteppedSinks();
            Events.open(stepped.log);
            source = new Transactions(stepped.log);
            sinks = new ScriptedSinks(stepped.groups.service());
        }

        void run() {
            append(60);
            add("holds", 0, true);
            add("gives-up", 3, true);
            add("single-events", 0, false);
            newLeader();
            for (int step = 0; step < STEPS; step++) {
                step();
            }
            failing = false;
            source.add(Action.UPDATE, 1).commit().store();
            for (int step = 0; step < STEPS && !copies.keySet().stream().allMatch(this::isFinished); step++) {
                step();
            }
            copies.forEach(this::check);
            CompletableFuture<Void> idle = task.drain();
            for (int i = 0; i < 3; i++) {
                step();
            }
            assertThat(idle).isCompleted();
            assertThat(memory.bytes()).as("bytes held").isZero();
        }

        private void add(String name, int maxDeliveries, boolean wholeTransactions) {
            ModelCopy copy = new ModelCopy();
            copy.undoesBatches = random.nextBoolean();
            copy.verdict = (batch, event) ->
                    maxDeliveries > 0 && event.offset() % 17 == 0 ? Outcome.rejected("never") : outcome(batch);
            copy.afterBatch = () -> {
                if (failing && random.nextInt(30) == 0) {
                    throw new IllegalStateException("the confirmation is lost");
                }
            };
            copies.put(name, copy);
            GroupConfig.Ordering ordering =
                    random.nextInt(4) == 0 ? GroupConfig.Ordering.NONE : GroupConfig.Ordering.KEY;
            sinks.add(
                    name,
                    new GroupConfig.Builder()
                            .ordering(ordering)
                            .tables(List.of("public.orders"))
                            .maxDeliveries(maxDeliveries)
                            .build()
                            .withSettings(TaggedFields.NONE.with(GroupConfig.SINK_TAG, "\"kafka\"".getBytes(UTF_8))),
                    new SinkLimits(
                            1 + random.nextInt(20),
                            1 << 20,
                            event -> event.body().length,
                            1 + random.nextInt(3),
                            2_000,
                            true),
                    new Writing(wholeTransactions, false, true, false, 0),
                    copy);
            lease(name);
        }

        private Outcome outcome(SinkBatch batch) {
            return switch (failing ? random.nextInt(150) : -1) {
                case 0 -> Outcome.rejected("rejected");
                case 1 -> Outcome.unavailable("down");
                case 2 -> Outcome.tooLarge("too large");
                case 3 -> Outcome.misconfigured("misconfigured");
                case 4 -> Outcome.needsRepair("no table");
                case 5 -> Outcome.deferred("later");
                case 6 -> batch.memory().reserve(30 << 20) ? Outcome.ACCEPTED : BatchMemory.WAITS;
                default -> Outcome.ACCEPTED;
            };
        }

        /** Does what a leader of version 0.2.0 does. */
        private void lease(String name) {
            GroupService groups = stepped.groups.service();
            acknowledged.put(name, new TreeSet<>());
            for (int i = 0; i < 6; i++) {
                CompletableFuture<ReceiveResult> received = groups.receive(
                        new ReceiveRequest(name, 3, 0, OptionalLong.of(3_600_000), 1 << 20, true, Optional.empty()));
                stepped.run();
                // An empty response waits until the messages that have used up their deliveries are dead letters.
                stepped.storeDeadLetters();
                stepped.run();
                assertThat(received).as("the receive %d of %s", i, name).isCompleted();
                List<DeliveredMessage> messages = received.join().deliveries();
                List<String> receipts =
                        messages.stream().map(DeliveredMessage::receipt).toList();
                if (!messages.isEmpty() && random.nextBoolean()) {
                    groups.ack(name, receipts).join();
                    messages.forEach(message ->
                            acknowledged.get(name).add(message.event().offset()));
                } else if (!messages.isEmpty() && random.nextBoolean()) {
                    groups.nack(name, receipts, random.nextInt(2) * 3_600_000L).join();
                }
            }
        }

        private void append(int events) {
            for (int i = 0; i < events; i++) {
                if (random.nextInt(3) == 0) {
                    source.add(Events.CUSTOMERS, Action.UPDATE, 100, event -> {});
                } else if (random.nextInt(40) == 0) {
                    source.add(Action.TRUNCATE, 0);
                } else {
                    source.add(Action.UPDATE, 1 + random.nextInt(8));
                }
                if (random.nextInt(8) == 0) {
                    source.store();
                }
                if (random.nextInt(6) == 0) {
                    source.commit();
                }
            }
            source.store();
        }

        /** The tasks of the former leader never run again, and its connections end. */
        private void newLeader() {
            copies.values().forEach(ModelCopy::closed);
            stepped.log.lead(true);
            MessageDelivery delivery = stepped.groups.service().delivery();
            leader = new VirtualScheduler(delivery.clock());
            memory = new ResponseMemory(96 << 20, () -> {});
            SinkParts parts = new SinkParts(
                    delivery,
                    stepped.log,
                    Long.MAX_VALUE,
                    stepped.wallClock,
                    random::nextDouble,
                    leader,
                    name -> SteppedSinks.threadOn(leader));
            task = new SinkTask(parts, stepped.log, sinks, memory, 100);
            task.start();
        }

        private void step() {
            if (failing && random.nextInt(6) == 0) {
                append(1 + random.nextInt(15));
            }
            List.copyOf(sinks.disabled.keySet()).forEach(sinks::resume);
            stepped.advance(failing ? 200 : 1_000);
            stepped.storeDeadLetters();
            if (failing && random.nextInt(4) == 0) {
                stepped.log.hold();
            }
            int tasks = failing ? random.nextInt(60) : 10_000;
            while (tasks > 0 && leader.runOne()) {
                tasks--;
            }
            if (random.nextBoolean()) {
                stepped.log.drop();
            } else {
                stepped.log.release(false);
            }
            stepped.log.stopHolding();
            if (failing && random.nextInt(25) == 0) {
                newLeader();
            }
        }

        private boolean isFinished(String name) {
            try (MachineView view = stepped.log.openView()) {
                return view.lowWatermark(stepped.group(name)) == source.numbers.size();
            }
        }

        private void check(String name, ModelCopy copy) {
            String of = name + " with seed " + seed;
            List<Long> dead;
            try (MachineView view = stepped.log.openView()) {
                dead = view.deadLetters().kept(stepped.group(name), 0, 10_000).stream()
                        .map(DeadLetter::offset)
                        .toList();
            }
            List<Long> expected = LongStream.range(0, source.numbers.size())
                    .boxed()
                    .filter(offset -> source.tables.get(offset.intValue()).equals(Events.ORDERS))
                    .filter(offset ->
                            !dead.contains(offset) && !acknowledged.get(name).contains(offset))
                    .toList();
            assertThat(copy.violations).as(of).isEmpty();
            assertThat(copy.written()).as(of).isEqualTo(expected).hasSizeGreaterThan(100);
            assertThat(isFinished(name)).as(of).isTrue();
            assertThat(dead).as(of).doesNotHaveDuplicates().matches(all -> all.isEmpty() != name.equals("gives-up"));
            if (name.equals("holds")) {
                assertThat(copy.commits.stream()
                                .flatMap(commit -> commit.stream()
                                        .map(offset -> source.numbers.get(offset.intValue()))
                                        .distinct()))
                        .as("the transactions in the commits of " + of)
                        .doesNotHaveDuplicates();
            }
        }
    }
}

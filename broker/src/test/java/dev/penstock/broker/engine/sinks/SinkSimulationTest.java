package dev.penstock.broker.engine.sinks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Two sinks that block fail in every way, while leaders change. Every event arrives, the changes of a row arrive in order,
 * terms never fall, and all sinks are closed and all memory is free in the end. A seed decides the whole run.
 */
class SinkSimulationTest {

    private static final int STEPS = 600;

    private boolean failing = true;

    private final class Destination implements ScriptedSinks.Script {
        private final Random random;
        private final List<KeyedEvents.Seen> seen;
        private final TreeSet<Integer> stored = new TreeSet<>();
        private final Map<Outcome.Fault, Integer> faults = new HashMap<>();
        private final List<String> violations = new ArrayList<>();
        private long highestTerm;

        Destination(Random random, List<KeyedEvents.Seen> seen) {
            this.random = random;
            this.seen = seen;
        }

        @Override
        public List<Outcome> send(long term, SinkBatch batch) throws IOException {
            if (term < highestTerm) {
                violations.add("term " + term + " came after " + highestTerm);
            }
            highestTerm = term;
            List<Outcome> outcomes = new ArrayList<>();
            for (SinkEvent event : batch.events()) {
                Outcome outcome = nextOutcome(batch.events().size() == 1);
                faults.merge(outcome.fault(), 1, Integer::sum);
                outcomes.add(outcome);
                if (!outcome.isAccepted()) {
                    break;
                }
                store((int) event.offset());
            }
            return outcomes;
        }

        /** An event that is too large alone would become a dead letter, and never arrive. */
        private Outcome nextOutcome(boolean alone) throws IOException {
            return switch (failing ? random.nextInt(80) : -1) {
                case 0 -> Outcome.rejected("rejected");
                case 1 -> Outcome.unavailable("down");
                case 2 -> alone ? Outcome.rejected("rejected") : Outcome.tooLarge("too large");
                case 3 -> Outcome.misconfigured("misconfigured");
                case 4 -> throw new IOException("reset");
                default -> Outcome.ACCEPTED;
            };
        }

        private void store(int offset) {
            for (int earlier = 0; earlier < offset; earlier++) {
                if (!stored.contains(earlier) && seen.get(earlier).holdsBack(seen.get(offset))) {
                    violations.add("event " + offset + " came before " + earlier);
                }
            }
            stored.add(offset);
        }
    }

    @ParameterizedTest
    @CsvSource({"1,1000,1", "2,10,1", "3,10,4", "4,1,4"})
    void shouldDeliverAllAndEachRowInOrder(long seed, int batchSize, int concurrency) {
        Random random = new Random(seed);
        SteppedSinks stepped = new SteppedSinks(CommandCodec.FEATURE_LEVEL);
        KeyedEvents events = new KeyedEvents(stepped.log, random, 10);
        ScriptedSinks sinks = new ScriptedSinks(stepped.groups.service());
        SinkSpec.Limits limits =
                new SinkSpec.Limits(batchSize, 1 << 20, event -> event.body().length, concurrency, 1_000, true);
        Destination byKey = new Destination(random, events.seen());
        Destination anyOrder = new Destination(random, events.seen());
        sinks.add("by-key", new GroupConfig.Builder().ordering(GroupConfig.Ordering.KEY), limits, byKey);
        sinks.add("any-order", new GroupConfig.Builder().ordering(GroupConfig.Ordering.NONE), limits, anyOrder);
        SinkTask task = stepped.newTask(sinks, random::nextDouble, 100, name -> stepped.newThread());
        task.start();

        for (int step = 0;
                step < STEPS
                        || (step < 20 * STEPS
                                && Math.min(byKey.stored.size(), anyOrder.stored.size())
                                        < events.seen().size());
                step++) {
            failing = step < STEPS;
            if (failing && random.nextInt(8) == 0) {
                events.append(1 + random.nextInt(15));
            }
            if (failing && random.nextInt(60) == 0) {
                stepped.groups.round();
                stepped.log.lead(false);
                stepped.run();
                stepped.log.lead(true);
            }
            if (random.nextInt(5) == 0) {
                List.copyOf(sinks.disabled.keySet()).forEach(sinks::resume);
            }
            stepped.pass(500);
        }

        assertThat(byKey.violations).isEmpty();
        assertThat(List.of(byKey, anyOrder)).allSatisfy(destination -> {
            assertThat(destination.stored).hasSize(events.seen().size()).hasSizeGreaterThan(300);
            assertThat(destination.faults).hasSize(batchSize == 1 ? 4 : 5);
        });
        CompletableFuture<Void> idle = task.drain();
        stepped.pass(10_000);
        assertThat(idle).isCompleted();
        assertThat(stepped.memory.bytes()).as("bytes held").isZero();
        assertThat(sinks.calls.stream().filter(call -> call.startsWith("open")).count() * 2)
                .isEqualTo(sinks.calls.size());
    }
}

package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.sinks.types.webhook.UnreliableEndpoint;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A webhook whose endpoint fails, hangs and accepts batches in part, over changes of the leader, in virtual time: every event
 * is accepted, and changes of a row in their order; and whatever happens to the leader and the settings, only an event that
 * the endpoint has failed often enough becomes a dead letter. One seed, one run.
 */
class WebhookSimulationTest {

    private static final int STEPS = 3_000;
    private static final int STEP_MILLIS = 5;

    private final TreeSet<Integer> accepted = new TreeSet<>();
    /** Accepted changes after which the endpoint accepted an earlier one of the row. */
    private final Set<Integer> undone = new TreeSet<>();

    private List<KeyedEvents.Seen> seen = List.of();
    private boolean ordered;

    @ParameterizedTest
    @CsvSource({
        "1,true,1,0",
        "2,true,5,0",
        "3,true,5,0",
        "4,false,1,0",
        "5,false,7,0",
        "6,true,20,1500",
        "7,false,20,1500"
    })
    void shouldDeliverAllAndEachRowInOrder(long seed, boolean byKey, int batchSize, int maxBodyBytes) {
        ordered = byKey;
        Random random = new Random(seed);
        UnreliableEndpoint endpoint = new UnreliableEndpoint(random, this::sent, this::accepted);
        endpoint.takeAtMost(maxBodyBytes == 0 ? Integer.MAX_VALUE : maxBodyBytes);
        SteppedWebhooks webhooks = new SteppedWebhooks(endpoint, random::nextDouble);
        LocalLog log = webhooks.log;
        KeyedEvents events = new KeyedEvents(log, random, batchSize > 1 ? 3 : 20);
        seen = events.seen();
        webhooks.task.start();
        webhooks.create(
                new GroupConfig.Builder()
                        .ordering(ordered ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE)
                        .build(),
                batchSize,
                4);

        for (int step = 0; step < STEPS || (isLeft(log) && step < 200 * STEPS); step++) {
            if (step < STEPS && random.nextInt(10) == 0) {
                events.append(1 + random.nextInt(5));
            }
            if (step < STEPS && random.nextInt(500) == 0) {
                log.lead(false);
                webhooks.run();
                log.lead(true);
            }
            endpoint.succeed(step > STEPS ? 100 : step / 500 % 3 == 2 ? 0 : 80);
            webhooks.run();
            webhooks.advance(STEP_MILLIS);
            endpoint.advance(STEP_MILLIS);
        }

        assertThat(accepted).as("accepted events").hasSize(seen.size()).hasSizeGreaterThan(500);
        assertThat(endpoint.failures()).as("failed requests").isGreaterThan(25);
        assertThat(endpoint.mostAtOnce()).as("requests at a time").isBetween(2, 4);
        assertThat(undone)
                .as("changes that were undone by an earlier one of their row")
                .isEmpty();
        webhooks.run();
        assertThat(webhooks.memory.bytes()).as("bytes held").isZero();
    }

    @ParameterizedTest
    @CsvSource({"1,NONE,1,1", "2,NONE,1,2", "3,NONE,10,2", "4,KEY,1,1", "5,KEY,10,1", "6,KEY,5,3"})
    void shouldMakeDeadLettersOnlyOfEventsThatTheEndpointHasFailed(
            long seed, GroupConfig.Ordering ordering, int batchSize, int maxDeliveries) {
        Random random = new Random(seed);
        UnreliableEndpoint endpoint = new UnreliableEndpoint(random, offsets -> {}, accepted::addAll);
        endpoint.takeAtMost(1_500);
        SteppedWebhooks webhooks = new SteppedWebhooks(endpoint, random::nextDouble);
        KeyedEvents events = new KeyedEvents(webhooks.log, random, 50);
        seen = events.seen();
        webhooks.task.start();
        webhooks.create(
                new GroupConfig.Builder()
                        .ordering(ordering)
                        .maxDeliveries(maxDeliveries)
                        .build(),
                batchSize,
                4);

        for (int step = 0; step < STEPS || (isLeft(webhooks.log) && step < 200 * STEPS); step++) {
            if (step < STEPS && random.nextInt(40) == 0) {
                events.append(1 + random.nextInt(30));
            }
            if (step < STEPS && random.nextInt(25) == 0) {
                disturb(webhooks, endpoint, random, batchSize);
            } else if (step == STEPS) {
                endpoint.succeed(100);
                endpoint.be(UnreliableEndpoint.Mood.USUAL);
                webhooks.task.resume();
                webhooks.service.pause("hook", false).join();
            }
            webhooks.run();
            webhooks.advance(10 * STEP_MILLIS);
            endpoint.advance(10 * STEP_MILLIS);
            // Not at each step, because the task runs on a thread of its own.
            if (step % 500 == 0 && webhooks.group("hook").exhausted() > 0) {
                webhooks.log.submit(List.of(new Command.Sweep(10_000))).join();
                LeaderSteps.makeDeadLetters(webhooks.log);
            }
        }

        List<Integer> dead = deadLetters(webhooks.log);
        assertThat(dead)
                .isNotEmpty()
                .allSatisfy(offset -> assertThat(endpoint.refusalsOf(offset))
                        .as("failed requests with dead letter %d", offset)
                        .isGreaterThanOrEqualTo(maxDeliveries));
        accepted.addAll(dead);
        assertThat(accepted).as("accepted events and dead letters").hasSize(seen.size());
        webhooks.run();
        assertThat(webhooks.memory.bytes()).as("bytes held").isZero();
    }

    private static void disturb(SteppedWebhooks webhooks, UnreliableEndpoint endpoint, Random random, int batchSize) {
        switch (random.nextInt(15)) {
            case 0, 1 -> {
                // A leader that fails releases nothing.
                webhooks.log.lead(false);
                webhooks.run();
                webhooks.log.lead(true);
            }
            // The leader freezes for longer than its leases.
            case 2 -> webhooks.advance(25_000);
            case 3 -> {
                CompletableFuture<Void> unused = webhooks.task.drain();
            }
            case 4 ->
                webhooks.served
                        .update(
                                "hook",
                                SteppedWebhooks.change(
                                        "https://example.com/", 1 + random.nextInt(14_000), batchSize, 4))
                        .join();
            case 5 -> webhooks.service.pause("hook", true).join();
            case 6 ->
                webhooks.groups
                        .service()
                        .seek("hook", new StartPosition.AtOffset(lowWatermark(webhooks)), false)
                        .join();
            case 7 -> endpoint.be(UnreliableEndpoint.Mood.HANGS);
            case 8 -> endpoint.be(UnreliableEndpoint.Mood.ASKS_TO_WAIT);
            case 9 -> endpoint.be(UnreliableEndpoint.Mood.GONE);
            default -> {
                endpoint.be(UnreliableEndpoint.Mood.USUAL);
                webhooks.task.resume();
                webhooks.service.pause("hook", false).join();
            }
        }
    }

    private static long lowWatermark(SteppedWebhooks webhooks) {
        return webhooks.groups.service().describe("hook").lowWatermark();
    }

    private static List<Integer> deadLetters(LocalLog log) {
        try (MachineView view = log.openView()) {
            return view.deadLetters().kept(view.group("hook").orElseThrow(), 0, Integer.MAX_VALUE).stream()
                    .map(deadLetter -> (int) deadLetter.offset())
                    .toList();
        }
    }

    private boolean isLeft(LocalLog log) {
        try (MachineView view = log.openView()) {
            GroupState group = view.group("hook").orElseThrow();
            return group.unsettledRows() > 0 || group.blocked() > 0 || group.readPosition() < seen.size();
        }
    }

    /** Everything that holds back an event was accepted, or stands before it in the same request. */
    private void sent(List<Integer> offsets) {
        List<Integer> before = new ArrayList<>();
        for (int offset : offsets) {
            for (int earlier = 0; ordered && earlier < offset; earlier++) {
                if (!accepted.contains(earlier) && !before.contains(earlier)) {
                    assertThat(seen.get(earlier).holdsBack(seen.get(offset)))
                            .as("event %d is sent before %d is accepted", offset, earlier)
                            .isFalse();
                }
            }
            before.add(offset);
        }
    }

    private void accepted(List<Integer> offsets) {
        for (int offset : offsets) {
            undone.remove(offset);
            if (ordered) {
                accepted.tailSet(offset, false).stream()
                        .filter(later -> seen.get(later).isOfSameRow(seen.get(offset)))
                        .forEach(undone::add);
            }
            accepted.add(offset);
        }
    }
}

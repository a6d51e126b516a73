package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.testkit.Seed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Consumers of an ordered group whose leases often run out before they acknowledge, and which go on whatever the response is. The law: an
 * unsettled message is acknowledged if and only if neither it nor an earlier change of its row has been delivered since, and all those
 * changes are settled. So the last delivery of each row is that of its last change.
 */
class SlowConsumersSimulationTest {

    private static final long LEASE_MILLIS = GroupConfig.DEFAULT_VISIBILITY_MILLIS;

    private record Held(int offset, String receipt, int response) {}

    /** @param consumers a lone one must get each message once */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 4})
    void shouldAcceptALateReceiptUnlessThatBreaksTheOrder(int consumers) {
        Seed.forEach(LongStream.range(0, 4), seed -> new Run(seed, consumers).run());
    }

    private static final class Run {
        private final LocalLog log = new LocalLog();
        private final AtomicLong nanos = new AtomicLong();
        private final Random random;
        private final KeyedEvents events;
        private final SteppedGroups groups;
        private final KeyOrderChecker checker;
        private final List<Deque<Held>> consumers = new ArrayList<>();

        /** The number of the last response that had the message. */
        private final Map<Integer, Integer> delivered = new HashMap<>();

        private int responses;
        private int refused;

        Run(long seed, int count) {
            random = new Random(seed);
            events = new KeyedEvents(log, random, seed % 2 == 0 ? 3 : 8);
            checker = new KeyOrderChecker(events.seen());
            groups = new SteppedGroups(log, new BatchCache(1 << 20), 1_000, nanos::get);
            // Truncates are named, so that the group gives none up.
            GroupConfig config = new GroupConfig.Builder()
                    .ordering(GroupConfig.Ordering.KEY)
                    .filter(new EventFilter(
                            List.of("public.orders", "public.customers"), List.of("insert", "update", "truncate"), ""))
                    .build();
            groups.service()
                    .create("g", "main", new StartPosition.Earliest(), config)
                    .join();
            Stream.generate(ArrayDeque<Held>::new).limit(count).forEach(consumers::add);
        }

        void run() {
            events.append(300);
            for (int step = 0; step < 1_500; step++) {
                Deque<Held> held = consumers.get(random.nextInt(consumers.size()));
                int dice = random.nextInt(100);
                if (held.isEmpty()) {
                    receive(held);
                } else if (dice < 15) {
                    log.advance(LEASE_MILLIS / 2);
                } else if (dice < 20) {
                    // The leases end, but the log has not noted it yet.
                    log.advanceOnly(LEASE_MILLIS);
                } else if (dice < 30) {
                    extend(held.stream().limit(1 + random.nextInt(held.size())).toList());
                } else {
                    acknowledge(held.removeFirst());
                }
            }
            if (consumers.size() == 1) {
                assertThat(checker.redelivered()).as("redeliveries").isZero();
                assertThat(IntStream.range(0, events.seen().size()).filter(checker::matches))
                        .allMatch(checker::isSettled);
            } else {
                assertThat(refused).as("refused receipts").isPositive();
            }
        }

        private void receive(Deque<Held> held) {
            ReceiveRequest request = new ReceiveRequest(
                    "g", 1 + random.nextInt(random.nextBoolean() ? 2 : 20), 0, OptionalLong.empty(), 1 << 20);
            responses++;
            for (DeliveredMessage message :
                    await(groups.service().receive(request)).deliveries()) {
                held.add(new Held((int) message.event().offset(), message.receipt(), responses));
                delivered.put(held.getLast().offset(), responses);
            }
            checker.check(held.stream().map(Held::offset).toList());
        }

        private void extend(List<Held> first) {
            List<String> receipts = first.stream().map(Held::receipt).toList();
            List<ItemOutcome> results = await(groups.service().extend("g", receipts, LEASE_MILLIS, ReceiptRule.GROUP))
                    .results();
            Set<Integer> extended = new HashSet<>();
            for (int i = 0; i < first.size(); i++) {
                if (judge(first.get(i), results.get(i), extended)) {
                    extended.add(first.get(i).offset());
                }
            }
        }

        private void acknowledge(Held message) {
            ItemOutcome result = await(groups.service().ack("g", List.of(message.receipt())))
                    .results()
                    .getFirst();
            if (judge(message, result, Set.of())) {
                checker.settled(message.offset());
            }
        }

        /** Returns whether the receipt has counted. */
        private boolean judge(Held message, ItemOutcome result, Set<Integer> extended) {
            if (checker.isSettled(message.offset())) {
                return false;
            }
            KeyedEvents.Seen event = events.seen().get(message.offset());
            boolean counts = delivered.get(message.offset()) == message.response()
                    && IntStream.range(0, message.offset())
                            .filter(earlier -> checker.matches(earlier)
                                    && events.seen().get(earlier).holdsBack(event))
                            .allMatch(earlier -> delivered.get(earlier) <= message.response()
                                    && (checker.isSettled(earlier) || extended.contains(earlier)));
            assertThat(result).as("%s", message).isEqualTo(counts ? ItemOutcome.OK : ItemOutcome.LEASE_LOST);
            refused += counts ? 0 : 1;
            return counts;
        }

        private <T> T await(CompletableFuture<T> response) {
            for (int i = 0; i < 100 && !response.isDone(); i++) {
                nanos.addAndGet(1_000_000);
                groups.round();
            }
            assertThat(response).isDone();
            return response.join();
        }
    }
}

package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.SimulatedWorkers.Delivery;
import dev.penstock.broker.engine.delivery.SimulatedWorkers.Handlers;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.testkit.Seed;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How long healthy messages wait beside failing ones, and what the limits of a group do. */
@ExtendWith(Seed.InFailures.class)
class HealthyMessagesTest {

    private static final long HOUR = 3_600_000;
    private static final int BAD_ROWS = 20;

    static LongStream seeds() {
        return Seed.draw(4);
    }

    /** Promise 10: Healthy messages go on. */
    @ParameterizedTest
    @MethodSource("seeds")
    @ValueSource(longs = {13, 824, 849, 956, 1_334_312_720}) // A healthy message is released behind a failing one.
    void shouldGoOnWithHealthyMessagesWhateverOthersDo(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Handlers handlers = new Handlers(
                random.nextInt(1, 5),
                pick(random, List.of(1, 3, 10)),
                pick(random, List.of(10, 50, 200)),
                pick(random, List.of(5, 50, 300, 1_500)),
                random.nextBoolean(),
                random.nextBoolean());
        long receiveMillis =
                handlers.batch() * Math.max(handlers.millis(), handlers.failureMillis()) + SimulatedWorkers.TICK_MILLIS;
        Map<String, ?> settings = pick(
                random,
                List.of(
                        Map.of(),
                        Map.of(),
                        Map.of("backoff", "1s"),
                        Map.of("max_rate", 20),
                        Map.of("max_in_flight", 100)));
        GroupConfig group = group(pick(random, List.of(Ordering.values())), receiveMillis, settings);
        SimulatedWorkers calm = new SimulatedWorkers(group, handlers);
        SimulatedWorkers troubled = new SimulatedWorkers(group, handlers);
        for (int i = 1; i <= 1_000; i++) {
            if (i <= BAD_ROWS / 2 || i % 100 == 0) {
                troubled.change(-i);
            }
            calm.change(1L + i % 300);
            troubled.change(1L + i % 300);
        }
        String run = "seed " + seed + ", " + handlers + ", " + group.ordering() + ", " + settings;

        // The first failure of a message costs its time, and with a rate also the messages that are released after it.
        boolean hasRate = settings.containsKey("max_rate");
        long firstFailures =
                BAD_ROWS * (handlers.failureMillis() / handlers.count() + (hasRate ? 50L * handlers.batch() : 0));
        long turn = 2 * receiveMillis + 1_000;
        long bound = (calm.finishHealthy(HOUR) + firstFailures) * 5 / 4 + turn;
        assertThat(troubled.finishHealthy(bound)).as("backlog, %s", run).isLessThanOrEqualTo(bound);

        for (int i = 1; i <= 3; i++) {
            troubled.run(random.nextInt(2_000), () -> false);
            troubled.change(i);
            assertThat(troubled.finishHealthy(turn)).as("live change, %s", run).isLessThanOrEqualTo(turn);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldRetryEachMessageInTurnDuringABacklog(Ordering ordering) {
        SimulatedWorkers workers =
                new SimulatedWorkers(group(ordering, 30_000, Map.of()), new Handlers(2, 3, 100, 100, true, false));
        LongStream.rangeClosed(-BAD_ROWS, 1_000).filter(key -> key != 0).forEach(workers::change);

        workers.finishHealthy(HOUR);

        assertThat(workers.deliveries).filteredOn(one -> one.count() == 4).hasSize(BAD_ROWS);
        assertThat(workers.deliveries).filteredOn(one -> one.count() > 1).hasSizeBetween(80, 140);
    }

    @ParameterizedTest
    @CsvSource({"NONE, true, 50", "KEY, true, 50", "NONE, false, 500", "KEY, false, 500"})
    void shouldDoubleTheBackoffUpToItsLimit(Ordering ordering, boolean nacks, long failure) {
        GroupConfig group = group(ordering, 500, Map.of("backoff", "1500ms", "max_backoff", "5s"));
        SimulatedWorkers workers = new SimulatedWorkers(group, new Handlers(1, 1, 50, 50, nacks, false));
        workers.change(-1);

        workers.run(HOUR, () -> workers.deliveries.size() == 5);

        assertThat(workers.deliveries)
                .extracting(one -> one.atMillis() - (one.count() - 1) * failure)
                .containsExactly(0L, 1_500L, 4_500L, 9_500L, 14_500L);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 25, 25, 1000", "KEY, 25, 25, 1000", "NONE, 0.5, 1, 2000", "NONE, 2.5, 3, 1200"})
    void shouldReachTheRateAndNeverExceedIt(Ordering ordering, double rate, int messages, long windowMillis) {
        SimulatedWorkers workers = new SimulatedWorkers(
                group(ordering, 30_000, Map.of("max_rate", rate)), new Handlers(3, 10, 5, 5, true, false));
        workers.run(15_000, () -> false);
        LongStream.rangeClosed(1, 10L * messages).forEach(workers::change);

        assertThat(workers.finishHealthy(HOUR)).isLessThan(10 * windowMillis);

        assertThat(workers.delivery.activities().limitOf("g")).contains(GroupLimit.MAX_RATE);
        List<Delivery> all = workers.deliveries;
        for (int i = messages; i < all.size(); i++) {
            assertThat(all.get(i).atMillis() - all.get(i - messages).atMillis()).isGreaterThanOrEqualTo(windowMillis);
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldLetReceivesWaitAtTheLimitUntilAMessageIsAcknowledged(Ordering ordering) {
        SimulatedWorkers workers = new SimulatedWorkers(
                group(ordering, 30_000, Map.of("max_in_flight", 4)), new Handlers(8, 3, 10, 10, true, false));
        LongStream.rangeClosed(1, 200).forEach(workers::change);

        assertThat(workers.finishHealthy(HOUR)).isBetween(500L, 1_000L);
        assertThat(workers.mostInFlight).isEqualTo(4);
        assertThat(workers.delivery.activities().limitOf("g")).contains(GroupLimit.MAX_IN_FLIGHT);
    }

    @Test
    void shouldKeepPlacesInFlightFreeOfRetries() {
        SimulatedWorkers workers = new SimulatedWorkers(
                group(Ordering.NONE, 30_000, Map.of("max_in_flight", 4)), new Handlers(2, 10, 10, 10, false, false));
        LongStream.range(-8, 0).forEach(workers::change);
        workers.run(130_000, () -> false);

        workers.change(1);

        assertThat(workers.finishHealthy(HOUR)).isEqualTo(10);
    }

    @Test
    void shouldKeepTheTurnOfAWithheldLastDelivery() {
        SimulatedWorkers nobody = new SimulatedWorkers(
                new GroupConfig.Builder().maxDeliveries(2).build(), new Handlers(0, 1, 1, 1, true, false));
        LongStream.rangeClosed(1, 5).forEach(nobody::change);
        ReceiveRequest single = new ReceiveRequest("g", 1, 0, OptionalLong.empty(), 1 << 20);
        nobody.delivery
                .nack("g", List.of(heldForSeconds(nobody, single).receipt()), 0, "")
                .join();
        nobody.delivery
                .release("g", List.of(heldForSeconds(nobody, single).receipt()))
                .join();

        assertThat(heldForSeconds(nobody, single).deliveryCount()).isEqualTo(1);
        assertThat(heldForSeconds(nobody, single.forWithheld()).deliveryCount()).isEqualTo(2);
    }

    @ParameterizedTest
    @CsvSource({"NONE, 1", "KEY, 1", "NONE, 5", "KEY, 5"})
    void shouldNotKeepARetryBehindAMessageThatAlwaysFails(Ordering ordering, int outage) {
        SimulatedWorkers nobody =
                new SimulatedWorkers(group(ordering, 30_000, Map.of()), new Handlers(0, 1, 1, 1, true, false));
        LongStream.rangeClosed(1, 2).forEach(nobody::change);
        Set<Long> firsts = new HashSet<>();

        for (int i = 0; i < 2 * outage + 5; i++) {
            var receive = nobody.delivery.receive(new ReceiveRequest("g", 10, 0, OptionalLong.empty(), 1 << 20));
            nobody.run(100, () -> false);
            List<DeliveredMessage> response = receive.getNow(null).deliveries();
            firsts.add(response.get(0).event().offset());
            for (DeliveredMessage message : response) {
                if (i < outage || message.equals(response.get(0))) {
                    nobody.delivery.nack("g", List.of(message.receipt()), 0, "").join();
                } else {
                    nobody.delivery.release("g", List.of(message.receipt())).join();
                }
            }
        }

        assertThat(firsts).hasSize(2);
    }

    private static DeliveredMessage heldForSeconds(SimulatedWorkers workers, ReceiveRequest request) {
        var receive = workers.delivery.receive(request);
        workers.run(2_000, () -> false);
        return receive.getNow(null).deliveries().get(0);
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    static GroupConfig group(Ordering ordering, long visibilityMillis, Map<String, ?> settings) {
        return group(new GroupConfig.Builder().ordering(ordering).visibilityMillis(visibilityMillis), settings);
    }

    static GroupConfig group(GroupConfig.Builder group, Map<String, ?> settings) {
        SettingValues values = SettingValues.read(GroupSettings.ALL, new ObjectMapper().valueToTree(settings));
        return group.build()
                .withSettings(new SettingCodec(() -> Feature.LATEST_LEVEL, Optional.empty())
                        .change(values, "g", TaggedFields.NONE));
    }
}

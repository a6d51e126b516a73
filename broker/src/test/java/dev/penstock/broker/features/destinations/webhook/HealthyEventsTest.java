package dev.penstock.broker.features.destinations.webhook;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.destinations.webhook.EndpointRun.Failure;
import dev.penstock.broker.features.destinations.webhook.EndpointRun.Setup;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.testkit.Seed;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Judges how long the healthy events of a webhook wait. Each seed draws one setup for each failure. */
@Tag("slow")
@ExtendWith(Seed.InFailures.class)
class HealthyEventsTest {

    private static final long LONGEST_PAUSE_MILLIS = 30_000;
    private static final long HOUR_MILLIS = 3_600_000;
    private static final List<Map<String, ?>> SETTINGS =
            List.of(Map.of(), Map.of(), Map.of("backoff", "1s", "max_backoff", "10s"), Map.of("max_in_flight", 1_000));

    static Stream<Setup> setups() {
        Random random = new Random(Seed.VALUE);
        return Seed.draw(1)
                .boxed()
                .flatMap(draw -> Arrays.stream(Failure.values()))
                .map(failure -> new Setup(
                        random.nextLong(),
                        failure,
                        failure == Failure.NAMED ? oneOf(random, 4, 16) : oneOf(random, 1, 1, 4, 16),
                        oneOf(random, 1, 4, 16),
                        oneOf(random, 20, 100, 400),
                        config(
                                random.nextBoolean() ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE,
                                oneOf(random, 0, 0, 1, 5),
                                SETTINGS.get(random.nextInt(SETTINGS.size())))));
    }

    private static GroupConfig config(GroupConfig.Ordering ordering, int maxDeliveries, Map<String, ?> settings) {
        SettingValues values = SettingValues.read(GroupSettings.ALL, new ObjectMapper().valueToTree(settings));
        return new GroupConfig.Builder()
                .ordering(ordering)
                .maxDeliveries(maxDeliveries)
                .build()
                .withSettings(new SettingCodec(() -> Feature.LATEST_LEVEL, Optional.empty())
                        .change(values, "hook", TaggedFields.NONE));
    }

    static Stream<Setup> outages() {
        return setups().filter(setup -> setup.failure() != Failure.NAMED && setup.failure() != Failure.REFUSED);
    }

    private static int oneOf(Random random, int... values) {
        return values[random.nextInt(values.length)];
    }

    /** Returns the time of one connection that it takes to find one bad row: its batch is split until it fails alone. */
    private static long millisToFind(Setup setup) {
        long millis = setup.failureMillis();
        for (int size = setup.batchSize(); size > 1 && setup.failure() != Failure.NAMED; size /= 4) {
            millis += setup.failureMillis() + 3 * setup.millis();
        }
        return millis;
    }

    private static EndpointRun backlog(Setup setup, int rows, IntPredicate isBad) {
        EndpointRun run = new EndpointRun(setup);
        run.write(rows, isBad);
        return run;
    }

    /** Promise 10: Healthy messages go on. */
    @ParameterizedTest
    @MethodSource("setups")
    void shouldKeepTheRateOfHealthyEventsBesideRowsThatAlwaysFail(Setup setup) {
        int rows = Math.max(1_000, 25 * setup.concurrency() * setup.batchSize());
        long usual = backlog(setup, rows, i -> false).finishWithin(HOUR_MILLIS);
        int bad = new Random(setup.seed()).nextInt(100);
        EndpointRun run = backlog(setup, rows, i -> i % 100 == bad);

        // Nothing is allowed for a bad row that costs no more than a healthy one.
        long finding = (millisToFind(setup) - setup.millis()) * (rows / 100 / setup.concurrency() + 2);
        run.finishWithin(Math.round((usual + finding) / 0.8));

        assertThat(run.wasPaused).as("paused").isFalse();
    }

    static Stream<Arguments> troubles() {
        return Seed.draw(1)
                .boxed()
                .flatMap(seed -> Stream.of(
                        Arguments.of(seed, Failure.ERROR, 60_000, 1),
                        Arguments.of(seed, Failure.REFUSED, 60_000, 1),
                        Arguments.of(seed, Failure.GATEWAY, HOUR_MILLIS, 1),
                        Arguments.of(seed, Failure.ERROR, 120_000, 3),
                        Arguments.of(seed, Failure.REFUSED, 120_000, 3)));
    }

    /** Promise 10: Healthy messages go on. */
    @ParameterizedTest
    @MethodSource("troubles")
    void shouldWorkOffFailedEventsAsAPausedWebhookCatchesUp(long seed, Failure failure, long millis, int oneIn) {
        Random random = new Random(new SplittableRandom(seed + millis + failure.status).nextLong());
        var ordering = random.nextBoolean() ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE;
        GroupConfig config = config(ordering, 0, Map.of("backoff", "1s", "max_backoff", "2s"));
        Setup setup = millis == HOUR_MILLIS
                ? new Setup(seed, failure, 1, 2, 1_600, config)
                : new Setup(seed, failure, oneOf(random, 1, 1, 4), oneOf(random, 2, 4, 16), 400, config);
        double load = (10 + random.nextInt(81)) / 100.0;
        EndpointRun run = new EndpointRun(setup);
        run.stepMillis = setup.millis() / 2;
        run.trouble = () -> random.nextInt(oneIn) == 0;
        passWithTraffic(run, setup, load, millis);
        run.trouble = () -> false;
        List<EndpointRun.Row> left =
                run.rows.stream().filter(row -> row.waitedMillis < 0).toList();
        EndpointRun control = backlog(setup, left.size(), i -> false);
        control.stepMillis = run.stepMillis;
        long paused = control.finishWithin(2 * HOUR_MILLIS);

        long backoff = run.wasPaused ? LONGEST_PAUSE_MILLIS : 2_000;
        passWithTraffic(run, setup, load, backoff + 10 * setup.millis() + paused * 5 / 4);

        assertThat(left.stream().filter(row -> row.waitedMillis < 0).count())
                .as("left of %d at a load of %s, %s", left.size(), load, setup)
                .isZero();
    }

    private static void passWithTraffic(EndpointRun run, Setup setup, double load, long millis) {
        double perMilli = load * setup.concurrency() * setup.batchSize() / setup.millis();
        for (long passed = 0; passed < millis; passed += run.stepMillis) {
            run.writeHealthy((int) (run.nowMillis * perMilli) - run.rows.size());
            run.pass(run.stepMillis);
        }
    }

    @ParameterizedTest
    @MethodSource("setups")
    void shouldGoOnAfterHundredsOfBadRowsInARow(Setup setup) {
        int bad = 100 + new Random(setup.seed()).nextInt(200);
        long usual = backlog(setup, 300, i -> false).finishWithin(HOUR_MILLIS);
        EndpointRun run = backlog(setup, bad + 300, i -> i < bad);

        int requests = setup.batchSize() == 1 ? bad : 2 * bad;
        long finding = setup.failureMillis() * (requests / setup.concurrency() + 4);
        run.finishWithin(Math.round((usual + finding) / 0.8));
        assertThat(run.wasPaused).as("paused").isFalse();

        run.pass(2 * finding);
        run.writeHealthy(1);
        run.finishWithin(LONGEST_PAUSE_MILLIS + 2 * EndpointRun.TIMEOUT_MILLIS);
    }

    @ParameterizedTest
    @MethodSource("setups")
    void shouldNeitherDelayNewEventsNorBlameTheEndpointForRetries(Setup setup) {
        EndpointRun run = backlog(setup, 30, i -> true);
        for (int i = 0; i < 30; i++) {
            run.writeHealthy(1);
            run.pass(4_000);
        }
        run.finishWithin(10_000);
        int before = run.rows.size();
        run.wasPaused = false;

        run.pass(150_000);
        assertThat(run.webhooks.service.named("hook").failingSinceWallMillis()).isZero();
        assertThat(run.webhooks.served.status("hook").failure().whole()).matches("|single events fail, .*");
        for (int i = 0; i < 10; i++) {
            run.writeHealthy(1);
            run.pass(5_000);
        }
        run.finishWithin(0);

        long forConnection = setup.concurrency() == 1 ? 2 * setup.failureMillis() : 0;
        assertThat(run.longestWaitFrom(before)).isLessThanOrEqualTo(setup.millis() + forConnection);
        assertThat(run.wasPaused).as("paused").isFalse();
        if (setup.config().maxDeliveries() != 1) {
            assertThat(run.rows.subList(0, 30)).as("retried").allMatch(row -> row.sentMillis.size() > 1);
        }
    }

    @ParameterizedTest
    @MethodSource("outages")
    void shouldSpareAnEndpointThatIsDown(Setup setup) {
        EndpointRun run = backlog(setup, 300, i -> false);
        long usual = run.finishWithin(HOUR_MILLIS);
        run.down = true;
        run.requests = 0;

        for (int i = 0; i < 10; i++) {
            run.writeHealthy(30);
            run.pass(30_000);
        }

        assertThat(run.requests).as("requests in five minutes").isLessThanOrEqualTo(setup.concurrency() + 40);
        assertThat(run.webhooks.group("hook").exhausted()).isLessThanOrEqualTo(run.requests);
        assertThat(run.webhooks.service.named("hook").failingSinceWallMillis()).isPositive();
        assertThat(run.webhooks.served.status("hook").failure().whole())
                .isNotEmpty()
                .doesNotContain("single events");
        run.down = false;
        if (setup.config().maxDeliveries() == 0) {
            run.finishWithin(LONGEST_PAUSE_MILLIS + EndpointRun.TIMEOUT_MILLIS + usual + 100 * setup.millis());
        }
    }

    @ParameterizedTest
    @MethodSource("outages")
    void shouldSlowDownForAnEndpointThatIsOverloaded(Setup drawn) {
        GroupConfig config =
                new GroupConfig.Builder().ordering(drawn.config().ordering()).build();
        EndpointRun run = new EndpointRun(new Setup(drawn.seed(), drawn.failure(), 1, 16, 100, config));
        run.capacity = 4;
        run.overloadStatus = drawn.failure() == Failure.ERROR ? 429 : drawn.failure().status;

        run.writeHealthy(1_000);
        run.finishWithin(HOUR_MILLIS);

        assertThat(run.requests).isLessThan(1_700);
    }

    @ParameterizedTest
    @EnumSource(names = {"NONE", "KEY"})
    void shouldSendAtMostTheRateAlsoAfterRequestsHaveHung(GroupConfig.Ordering ordering) {
        GroupConfig config = config(ordering, 0, Map.of("max_rate", 10));
        EndpointRun run = backlog(new Setup(1, Failure.HANGS, 1, 4, 20, config), 200, i -> i / 4 == 20);

        run.finishWithin(25_000);

        List<Long> sent = run.rows.stream()
                .flatMap(row -> row.sentMillis.stream())
                .sorted()
                .toList();
        for (int i = 10; i < sent.size(); i++) {
            assertThat(sent.get(i) - sent.get(i - 10)).isGreaterThanOrEqualTo(1_000);
        }
    }

    @Test
    void shouldRetryByTheBackoffOfTheGroup() {
        GroupConfig config = config(GroupConfig.Ordering.NONE, 0, Map.of("backoff", "2s", "max_backoff", "2s"));
        EndpointRun run = backlog(new Setup(1, Failure.REFUSED, 1, 4, 20, config), 1, i -> true);

        run.pass(30_000);

        assertThat(run.rows.get(0).sentMillis).hasSizeBetween(10, 15);
    }
}

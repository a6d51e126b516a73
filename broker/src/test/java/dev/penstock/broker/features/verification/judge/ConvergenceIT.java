package dev.penstock.broker.features.verification.judge;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.sinks.QueueProcess;
import dev.penstock.sinks.SearchProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/**
 * The judge of copies. It draws {@link Step}s for a {@link World}, asks for a {@link Verdict} after each wait, and shortens a list that fails.
 * {@code -Dpenstock.seeds=200} runs more seeds.
 */
@Tag("slow")
@Order(1)
@OnSharedCluster
@ExtendWith(Seed.InFailures.class)
class ConvergenceIT {
    private static final int SEEDS = (int) Seed.draw(4).count();
    private static final int SHRINKS = Integer.getInteger("judge.shrinks", 6);
    private static final AtomicInteger WORLDS = new AtomicInteger();

    private final InProcessCluster cluster;

    ConvergenceIT(InProcessCluster cluster) {
        this.cluster = cluster;
    }

    @Test
    void shouldKeepAPostgresCopyEqualOrSayWhyNot() {
        judge(SEEDS, 16, name -> new Place.Postgres(cluster.postgres(), name + "_copy"));
    }

    @Test
    @Tag("sinks")
    void shouldKeepACacheEqualOrSayWhyNot(@TempDir Path directory) throws IOException {
        try (QueueProcess redis = QueueProcess.redis(directory, FreePorts.one(), "appendonly no")) {
            judge(Math.max(2, SEEDS / 8), 10, name -> new Place.Cache(redis.port(), name, new HashMap<>()));
        }
    }

    @Test
    @Tag("sinks")
    void shouldKeepAnIndexEqualOrSayWhyNot(@TempDir Path directory) throws IOException {
        try (SearchProcess server = SearchProcess.meilisearch(directory)) {
            judge(
                    Math.max(2, SEEDS / 8),
                    10,
                    name -> new Place.Meilisearch(server.url(), name, HttpClient.newHttpClient()));
        }
    }

    @Test
    void shouldGoOnWritingWhileATableWithoutAKeyKeepsSurplusRows() {
        List<Step> steps = Stream.of(
                        "wait", "alter table @ alter v type text using upper(v)", "wait", "update @ set note = 'later'")
                .map(what -> new Step(what, "visits", 1))
                .toList();

        assertThat(failure(cluster, 1, steps, name -> new Place.Postgres(cluster.postgres(), name + "_copy")))
                .isEmpty();
    }

    @Test
    @Tag("sinks")
    void shouldNotHoldACacheForTheLargeValuesOfADetachedPartition(@TempDir Path directory) throws IOException {
        List<Step> steps = Stream.of("pause", "update @ set v = 'later'", "alter table parts detach partition parts_2")
                .map(what -> new Step(what, "parts", 1))
                .toList();
        try (QueueProcess redis = QueueProcess.redis(directory, FreePorts.one(), "appendonly no")) {
            assertThat(failure(cluster, 2, steps, name -> new Place.Cache(redis.port(), name, new HashMap<>())))
                    .isEmpty();
        }
    }

    /** A restore would take other worlds back too, so these have their own cluster, one after another. */
    @Test
    void shouldKeepACopyEqualThroughARestoreOfTheCluster() throws Exception {
        try (InProcessCluster own = InProcessCluster.own()) {
            // Whether a restore stops this idle source would depend on the time.
            own.client().sources().pause("main");
            for (long seed = Seed.VALUE; seed < Seed.VALUE + Math.max(1, SEEDS / 16); seed++) {
                List<Step> steps = new ArrayList<>(Step.draw(seed, 10));
                steps.add(
                        5,
                        new Step("restore", steps.get(5).table(), steps.get(5).number()));
                assertThat(failure(own, seed, steps, name -> new Place.Postgres(own.postgres(), name + "_copy")))
                        .isEmpty();
            }
        }
    }

    /** The gap changes all visits, which have no key. Only the second backup lacks that their target is the mirror's own. */
    @Test
    void shouldAskAfterARestoreOnlyAboutTargetsThatTheBackupDoesNotKnow() throws Exception {
        List<Step> steps = Stream.of("wait", "restore", "wait", "pause", "target", "restore")
                .map(what -> new Step(what, "visits", 8))
                .toList();
        try (InProcessCluster own = InProcessCluster.own()) {
            own.client().sources().pause("main");
            assertThat(failure(own, 2, steps, name -> new Place.Postgres(own.postgres(), name + "_copy")))
                    .isEmpty();
        }
    }

    private void judge(int seeds, int length, Function<String, Place> places) {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        List<CompletableFuture<Optional<String>>> runs = LongStream.range(Seed.VALUE, Seed.VALUE + seeds)
                .mapToObj(seed -> CompletableFuture.supplyAsync(
                        () -> shortened(Step.draw(seed, length), steps -> failure(cluster, seed, steps, places)),
                        threads))
                .toList();
        threads.shutdown();

        assertThat(runs.stream().flatMap(run -> run.join().stream())).isEmpty();
    }

    /** Leaves out ever shorter runs of steps, as long as the rest still fails. */
    private static Optional<String> shortened(List<Step> all, Function<List<Step>, Optional<String>> run) {
        List<Step> steps = all;
        Optional<String> failure = run.apply(steps);
        int attempts = 0;
        for (int size = steps.size() / 2; failure.isPresent() && size > 0; size /= 2) {
            for (int end = steps.size(); end >= size && attempts++ < SHRINKS; end -= size) {
                List<Step> fewer = new ArrayList<>(steps);
                fewer.subList(end - size, end).clear();
                Optional<String> again = run.apply(fewer);
                if (again.isPresent()) {
                    steps = fewer;
                    failure = again;
                }
            }
        }
        return failure;
    }

    private static Optional<String> failure(
            InProcessCluster cluster, long seed, List<Step> steps, Function<String, Place> places) {
        String name = "w" + WORLDS.incrementAndGet() + "x";
        Place place = places.apply(name);
        List<Step> taken = new ArrayList<>();
        try (World world = new World(cluster, name, place, seed % 2 == 0)) {
            world.start(seed % 3 == 0);
            for (Step step : steps) {
                taken.add(step);
                world.take(step);
            }
            new Verdict(world).require();
            new Verdict(world).requireAfterRepair();
            if (world.isMirror) {
                world.dropOldestDay();
            }
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            String failure = "%nseed %d, %s %s: %s%nafter %s".formatted(seed, place.type(), name, e, taken);
            LoggerFactory.getLogger(ConvergenceIT.class).warn("A world has failed: {}", failure);
            return Optional.of(failure);
        }
    }
}

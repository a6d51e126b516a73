package dev.penstock.broker.features.sources.judge;

import static dev.penstock.broker.features.sources.judge.Pending.State.AWAITS_STANDBY;
import static dev.penstock.broker.features.sources.judge.Pending.State.OPEN;
import static dev.penstock.broker.features.sources.judge.Pending.State.PREPARED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.features.sources.judge.Story.Twist;
import dev.penstock.broker.features.sources.judge.Story.Way;
import dev.penstock.broker.features.sources.judge.Wish.Kind;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestCluster;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/** The judge of existing rows. It plays each {@link Story} in a {@link Trial}. */
@Tag("slow")
@Order(2)
@OnSharedCluster
@ExtendWith(Seed.InFailures.class)
class ExistingRowsIT {
    private static final AtomicInteger TRIALS = new AtomicInteger();

    /** Promise 11: A reader that asks for existing rows gets every row that its filter selects, and never an older state of a row after a newer one. */
    @Test
    void shouldGiveEachReaderEveryRowThatItSelects(TestCluster cluster) {
        judge(cluster, Seed.draw(Way.values().length).mapToObj(Story::draw));
    }

    /** Promise 11: A reader that asks for existing rows gets every row that its filter selects, and never an older state of a row after a newer one. */
    @Test
    void shouldMissNoRowWhereSnapshotAndStreamBothLackIt(TestCluster cluster) {
        Wish all = Wish.of(Kind.GROUP, Wish.ALL);
        Wish once = Wish.of(Kind.GROUP, List.of("read", "insert"));
        Wish mirror = Wish.of(Kind.MIRROR, Wish.ALL);
        Wish documents = Wish.of(Kind.DOCUMENTS, Wish.ALL);
        Wish timer = Wish.of(Kind.TIMER, List.of("insert"));

        judge(
                cluster,
                Stream.of(
                        new Story(1, Way.ADD_TABLE, OPEN, OPEN, Set.of(Twist.QUIET), List.of(all, documents)),
                        new Story(
                                2, Way.ALTER_PUBLICATION, PREPARED, OPEN, Set.of(Twist.QUIET), List.of(timer, mirror)),
                        new Story(3, Way.NEW_SOURCE, OPEN, OPEN, Set.of(), List.of(once)),
                        new Story(4, Way.NEW_SOURCE, OPEN, AWAITS_STANDBY, Set.of(Twist.FLOOD), List.of(mirror)),
                        new Story(
                                5,
                                Way.NEW_SOURCE,
                                OPEN,
                                OPEN,
                                Set.of(Twist.KEYS_CHANGE, Twist.LEADER_MOVES_DURING_CHUNK),
                                List.of(once)),
                        new Story(6, Way.ROW_FILTER, OPEN, OPEN, Set.of(Twist.PUBLISHED_HALFWAY), List.of(all))));
    }

    @Test
    void shouldGiveABystanderNoExistingRow(TestCluster cluster) {
        Wish all = Wish.of(Kind.GROUP, Wish.ALL);
        Wish mirror = Wish.of(Kind.MIRROR, Wish.ALL);

        judge(cluster, Stream.of(new Story(7, Way.RESYNC, OPEN, OPEN, Set.of(Twist.QUIET), List.of(all, mirror))));
    }

    private static void judge(TestCluster cluster, Stream<Story> stories) {
        ExecutorService threads = Executors.newFixedThreadPool(3);
        List<CompletableFuture<Optional<String>>> runs = stories.map(
                        story -> CompletableFuture.supplyAsync(() -> failure(cluster, story), threads))
                .toList();
        threads.shutdown();
        assertThat(runs.stream().flatMap(run -> run.join().stream())).isEmpty();
    }

    private static Optional<String> failure(TestCluster cluster, Story story) {
        String name = "trial" + TRIALS.incrementAndGet();
        try (Trial trial = new Trial(cluster, name, story)) {
            trial.run();
            return Optional.empty();
        } catch (Exception | AssertionError e) {
            LoggerFactory.getLogger(ExistingRowsIT.class).warn("The {} has failed: {}", name, story, e);
            return Optional.of("%n%s, %s: %s".formatted(name, story, e));
        }
    }
}

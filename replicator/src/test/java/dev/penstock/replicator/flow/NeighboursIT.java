package dev.penstock.replicator.flow;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.model.Lsn;
import dev.penstock.testkit.Neighbours;
import dev.penstock.testkit.SecondSlot;
import dev.penstock.testkit.Seed;
import dev.penstock.testkit.TestPostgres;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A source reads beside {@link Neighbours}, and loses its connection after any message. */
@Tag("slow")
@ExtendWith(Seed.InFailures.class)
class NeighboursIT {

    private static final int STEPS = 400;

    static LongStream seeds() {
        return Seed.draw(2);
    }

    /** Promise 1: Nothing committed is lost. */
    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void shouldStoreWhatASecondSlotShows(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed).split();
        FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);
        try (TestPostgres postgres = TestPostgres.started().createReader();
                Neighbours neighbours = new Neighbours(postgres, seed);
                SteppedSource source = new SteppedSource(postgres, log)) {
            postgres.execute("create publication penstock for table " + Neighbours.TABLES);
            source.catchUp();
            SecondSlot judge = new SecondSlot(postgres);

            for (int step = 0; step < STEPS; step++) {
                neighbours.step();
                switch (random.nextInt(24)) {
                    case 0, 1 -> source.cutAfter(random.nextInt(12));
                    case 2 -> source.replaceLeader();
                    // A slot that is held for a backup stays far behind the log.
                    case 3 ->
                        log.hold = Optional.of(
                                new SourceLog.BackupHold(Lsn.ZERO, random.nextBoolean() ? 0 : Long.MAX_VALUE));
                    case 4 -> log.isTrimmed = random.nextBoolean();
                    case 5, 6, 7, 8, 9, 10, 11 -> source.catchUp();
                    default -> {}
                }
            }
            neighbours.finish();
            source.catchUp();

            assertThat(log.events())
                    .as("seed " + seed)
                    .map(event -> SecondSlot.line(
                            event.action().word(), event.subject().name(), new String(event.record(), UTF_8)))
                    .containsExactlyElementsOf(judge.changes())
                    .hasSizeGreaterThan(STEPS / 4);
            assertThat(source.faults())
                    .as("seed " + seed)
                    .contains(SteppedSource.CUT)
                    .isSubsetOf(SteppedSource.CUT, "slot_busy");
        }
    }
}

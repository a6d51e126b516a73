package dev.penstock.broker.features.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.Seed;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ReplaySimulationTest {

    @Test
    void shouldRepeatARangeInOrderBesideLiveMessagesAndEndWithThePresent() {
        Set<String> reached = new TreeSet<>();

        Seed.simulate(
                6,
                LongStream.range(0, 30),
                seed -> new ReplaySimulation(seed, reached).run(),
                () -> assertThat(reached)
                        .contains(
                                "TO_PRESENT held",
                                "TO_PRESENT fenced",
                                "UNORDERED fenced",
                                "MIXED DONE",
                                "MIXED CANCELLED",
                                "MIXED UNSTARTED",
                                "replayed dead letter",
                                "live first"));
    }
}

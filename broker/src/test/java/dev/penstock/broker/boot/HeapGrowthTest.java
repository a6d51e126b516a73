package dev.penstock.broker.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HeapGrowthTest {

    private final HeapGrowth growth = new HeapGrowth(65);

    /** The free percent after each collection, of old regions that fill a heap of 100 by one and then fall back. */
    private IntStream cycles(int collections, int live, int highest) {
        return IntStream.range(0, collections).map(i -> growth.collected(live + i % (highest - live + 1), 100, 0));
    }

    @Test
    void shouldKeepTheHeapWhileMarkingFreesMuch() {
        assertThat(cycles(1_000, 40, 70)).containsOnly(0);
    }

    @Test
    void shouldEnlargeItWhenMarkingFreesLittle() {
        assertThat(cycles(100, 64, 70).skip(50)).containsOnly(40);
    }

    @Test
    void shouldEnlargeItWhenTwoOfFiveCollectionsMark() {
        assertThat(cycles(200, 60, 69).skip(100)).containsOnly(40);
    }

    /** The same below the threshold, with a marking after each so many collections. */
    private IntStream markings(int collections, int every) {
        return IntStream.range(0, collections).map(i -> growth.collected(62, 100, i / every * 2L));
    }

    @Test
    void shouldEnlargeItWhenOnlyWholeRegionsExceedTheThreshold() {
        assertThat(markings(100, 2).skip(40)).containsOnly(40);
    }

    @Test
    void shouldKeepItWhileMarkingsAreRare() {
        assertThat(markings(1_000, 10)).containsOnly(0);
    }

    @Test
    void shouldEnlargeItUntilTheDataAreBelowAnyThreshold() {
        HeapGrowth early = new HeapGrowth(55);

        assertThat(IntStream.range(0, 100).map(i -> early.collected(58, 100, 0)))
                .endsWith(50);
    }

    @Test
    void shouldStopOnceThereIsRoom() {
        assertThat(cycles(100, 80, 80)).endsWith(40);

        assertThat(cycles(1_000, 40, 70).skip(50)).containsOnly(0);
    }

    /** The options of a JVM that has only these. */
    private static UnaryOperator<String> jvmWith(Map<String, String> options) {
        return name -> Optional.ofNullable(options.get(name))
                .orElseThrow(() -> new IllegalArgumentException("VM option \"" + name + "\" does not exist"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"InitiatingHeapOccupancyPercent", "G1IHOP"})
    void shouldReadTheThresholdByEachOfItsNames(String name) {
        assertThat(HeapGrowth.markingPercent(jvmWith(Map.of("MinHeapFreeRatio", "0", name, "60"))))
                .contains(60);
    }

    @Test
    void shouldLeaveTheHeapToAJvmWithOtherOptions() {
        assertThat(List.<Map<String, String>>of(
                        Map.of("MinHeapFreeRatio", "0"),
                        Map.of("G1IHOP", "60"),
                        Map.of("MinHeapFreeRatio", "0", "G1IHOP", "60.5"),
                        Map.of("MinHeapFreeRatio", "40", "G1IHOP", "60")))
                .allMatch(options -> HeapGrowth.markingPercent(jvmWith(options)).isEmpty());
    }

    @Test
    void shouldGiveUpWhenTheJvmRefusesAChange() {
        AtomicInteger attempts = new AtomicInteger();
        Runnable refused = () -> {
            attempts.incrementAndGet();
            throw new IllegalArgumentException("VM Option is not writeable");
        };

        growth.runUntilItFails(refused);
        growth.runUntilItFails(refused);

        assertThat(attempts).hasValue(1);
    }
}

package dev.penstock.broker.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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
}

package dev.penstock.broker.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HeapGrowthTest {

    private final HeapGrowth growth = new HeapGrowth(65);

    /** The free percent after each collection, of old regions that fill a heap of 100 by one and then fall back. */
    private IntStream cycles(int collections, int live, int highest) {
        return IntStream.range(0, collections).map(i -> growth.collected(live + i % (highest - live + 1), 100));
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

    @Test
    void shouldStopOnceThereIsRoom() {
        assertThat(cycles(100, 80, 80)).endsWith(40);

        assertThat(cycles(1_000, 40, 70).skip(50)).containsOnly(0);
    }
}

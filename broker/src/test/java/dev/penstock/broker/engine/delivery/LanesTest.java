package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.KeyOrder;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LanesTest {

    @Test
    void shouldJoinOnlyTheRowsThatAKeyConnects() {
        long[][] keys = {{1, 0}, {2, 0}, {3, 0}, {0, 0}, {3, 2}, {0, 0}, {4, 0}, {1, 0}, {3, 0}};

        int[] lanes = Lanes.of(
                Stream.of(keys).map(pair -> new KeyOrder(pair[0], pair[1], 9)).toList());

        assertThat(lanes).containsExactly(0, 1, 1, 3, 1, 5, 6, 0, 1);
    }
}

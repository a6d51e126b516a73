package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.machine.MachineView;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each batch has one event. A batch that was cached is the same object again. */
class BatchCacheTest {

    private static final int FITTING = 60;

    private final LocalLog log = new LocalLog();
    private BatchCache cache = new BatchCache(1);

    @BeforeEach
    void fillTheLog() {
        Events events = Events.open(log);
        for (int i = 0; i < 2 * FITTING; i++) {
            events.insert(Events.ORDERS, 1);
        }
        cache = new BatchCache(FITTING * read(0, 1).get(0).weightBytes());
    }

    private List<LogBatch> read(int from, int to) {
        try (MachineView view = log.openView()) {
            return IntStream.range(from, to)
                    .mapToObj(offset -> cache.at(view, 1, offset).orElseThrow())
                    .toList();
        }
    }

    @Test
    void shouldKeepTheBatchesThatFit() {
        List<LogBatch> first = read(0, FITTING / 2);

        assertThat(read(0, FITTING / 2)).isEqualTo(first);
    }

    @Test
    void shouldDropTheBatchesThatWereUsedLongestAgo() {
        List<LogBatch> first = read(0, FITTING / 2);
        read(FITTING / 2, FITTING - 5);
        read(0, 1);

        read(FITTING - 5, FITTING + 10);

        assertThat(read(0, 1)).isEqualTo(first.subList(0, 1));
        assertThat(read(1, 5)).doesNotContainAnyElementsOf(first);
    }
}

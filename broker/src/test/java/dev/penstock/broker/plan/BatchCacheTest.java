package dev.penstock.broker.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.events.Events;
import dev.penstock.broker.ports.LocalLog;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Each batch has one event. A batch that was cached is the same object again. */
class BatchCacheTest {

    private static final int FITTING = 60;

    private final LocalLog log = new LocalLog(new Machine(new InMemoryStore()));
    private BatchCache cache = new BatchCache(1);

    @BeforeEach
    void fillTheLog() {
        Events events = Events.open(log);
        for (int i = 0; i < 1_000; i++) {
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
    void shouldKeepFewOfBatchesThatAreReadOnce() {
        List<LogBatch> first = read(0, 40);

        assertThat(read(37, 40)).isEqualTo(first.subList(37, 40));
        assertThat(read(30, 33)).doesNotContainAnyElementsOf(first);
    }

    @Test
    void shouldGrowForBatchesThatAreReadAgain() {
        List<LogBatch> fifth = readAgainAndAgain(50);

        assertThat(read(0, 50)).isEqualTo(fifth);
    }

    @Test
    void shouldGrowLittleForASingleReplay() {
        read(0, 50);
        List<LogBatch> replayed = read(0, 50);

        assertThat(read(40, 50)).isEqualTo(replayed.subList(40, 50));
        assertThat(read(0, 25)).doesNotContainAnyElementsOf(replayed);
    }

    private List<LogBatch> readAgainAndAgain(int to) {
        for (int i = 0; i < 4; i++) {
            read(0, to);
        }
        return read(0, to);
    }

    @Test
    void shouldNotGrowBeyondItsLimit() {
        for (int end = 20; end <= 100; end += 10) {
            readAgainAndAgain(end);
        }

        List<LogBatch> last = read(0, 100);

        assertThat(read(0, 30)).doesNotContainAnyElementsOf(last);
    }

    @Test
    void shouldShrinkAgain() {
        readAgainAndAgain(50);
        List<LogBatch> once = read(50, 1_000);

        assertThat(read(990, 993)).doesNotContainAnyElementsOf(once);
    }
}

package dev.penstock.broker.features.groups.stats;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class HistoryTest {

    private final History history = new History();

    private static Sample sample(long seconds) {
        Sample.Figures figures = new Sample.Figures(1.5f, 2, 3, 4, 1L << 40, 6, 7, Float.NaN, 9);
        return new Sample(
                seconds,
                new Sample.Leader("n1", 3, 17),
                2,
                figures,
                Map.of("a", figures, "b", Sample.Figures.IDLE),
                false,
                Map.of("main", new Sample.Source(1, -1, 2)),
                Map.of(new TableEvents.Table("main", "public.näme"), 0.5f));
    }

    @Test
    void shouldGiveAnotherNodeTheSamplesThatItLacks() {
        LongStream.rangeClosed(1, 200).forEach(i -> history.add(Step.FINE, sample(5 * i)));

        assertThat(SampleCodec.decode(SampleCodec.encode(history.after(Step.FINE, 990, 12))))
                .containsExactly(sample(995), sample(1_000));
        assertThat(history.after(Step.FINE, 0, 1_000)).hasSize(Step.KEPT);
        assertThat(history.after(Step.FINE, 1_000, 12)).isEmpty();
        assertThat(history.after(Step.COARSE, 30, 12)).isEmpty();
    }

    @Test
    void shouldFollowALeaderWhoseClockWasSetBack() {
        History follower = new History();
        follower.add(Step.FINE, sample(9_000));
        history.add(Step.FINE, sample(9_000));

        history.add(Step.FINE, sample(100));
        history.after(Step.FINE, 9_000, 12).forEach(sample -> follower.add(Step.FINE, sample));

        assertThat(follower.newest(Step.FINE)).contains(sample(100));
    }
}

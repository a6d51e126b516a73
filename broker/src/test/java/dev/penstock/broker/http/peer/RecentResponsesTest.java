package dev.penstock.broker.http.peer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class RecentResponsesTest {

    private static final int HALF = RecentResponses.MAX_SENT_BYTES / 2;

    private final RecentResponses responses = new RecentResponses();
    private final List<Long> released = new ArrayList<>();

    private void add(long id, int bytes) {
        responses.add(id, bytes, () -> released.add(id));
    }

    @Test
    void shouldForgetTheOldestOfManySmallResponses() {
        LongStream.rangeClosed(0, RecentResponses.MAX_RESPONSES).forEach(id -> add(id, 1));

        LongStream.of(0, 1).forEach(responses::unused);

        assertThat(released).containsExactly(1L);
    }

    @Test
    void shouldForgetTheOldestOfFewLargeResponses() {
        LongStream.of(1, 2, 3).forEach(id -> add(id, HALF));

        LongStream.of(1, 2, 3).forEach(responses::unused);

        assertThat(released).containsExactly(2L, 3L);
    }

    @Test
    void shouldReleaseAResponseOnceAndThenNotCountIt() {
        LongStream.of(1, 2).forEach(id -> add(id, HALF));

        responses.unused(2);
        add(3, HALF);
        LongStream.of(1, 2).forEach(responses::unused);

        assertThat(released).containsExactly(2L, 1L);
    }
}

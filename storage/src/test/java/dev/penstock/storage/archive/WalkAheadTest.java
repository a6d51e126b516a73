package dev.penstock.storage.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class WalkAheadTest {

    private final AtomicInteger given = new AtomicInteger();
    private final Walk<Integer> numbers = () -> Optional.of(given.getAndIncrement());

    @Test
    void shouldTakeSeveralStepsAtOnceAndKeepTheirOrder() throws IOException {
        CompletableFuture<Integer> later = new CompletableFuture<Integer>().orTimeout(1, TimeUnit.MINUTES);
        try (Walk<Integer> walk = numbers.ahead(number -> {
            if (number == 20 + WalkAhead.MOST_STEPS - 1) {
                later.complete(20);
            }
            return number == 20 ? later.join() : number;
        })) {
            for (int i = 0; i < 100; i++) {
                assertThat(walk.next()).contains(i);
                assertThat(given).hasValueLessThanOrEqualTo(i + WalkAhead.MOST_STEPS);
            }
        }
    }

    @Test
    void shouldFetchLargeThingsOneAtATime() throws IOException {
        try (Walk<Integer> walk = numbers.ahead(number -> number, _ -> 64 << 20)) {
            for (int i = 0; i < 10; i++) {
                assertThat(walk.next()).contains(i);
                assertThat(given).hasValue(i + 1);
            }
        }
    }

    @Test
    void shouldThrowAFailureInItsTurnAndCloseWhatWasNotTaken() throws IOException {
        Set<Integer> open = ConcurrentHashMap.newKeySet();
        Walk<Closeable> walk = numbers.ahead(number -> {
            if (number == 5) {
                throw ArchiveException.damaged("five");
            }
            open.add(number);
            return () -> open.remove(number);
        });

        try (walk) {
            for (int i = 0; i < 5; i++) {
                walk.next().orElseThrow().close();
            }
            assertThatThrownBy(walk::next).isInstanceOf(ArchiveException.class);
        }

        assertThat(given).hasValueGreaterThan(6);
        assertThat(open).isEmpty();
    }
}

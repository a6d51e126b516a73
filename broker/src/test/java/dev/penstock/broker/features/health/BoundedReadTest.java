package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class BoundedReadTest {

    @Test
    void shouldReturnTheLastValueWhileAReadingHangs() {
        CompletableFuture<String> disk = new CompletableFuture<>();
        AtomicInteger readings = new AtomicInteger();
        try (BoundedRead<String> value = new BoundedRead<>("test", "old", () -> {
            readings.incrementAndGet();
            return disk.join();
        })) {
            for (int i = 0; i < 100; i++) {
                assertThat(value.get().join()).isEqualTo("old");
            }
            assertThat(readings.get()).isLessThanOrEqualTo(1);

            disk.complete("new");

            await().until(() -> value.get().join().equals("new"));
        }
    }
}

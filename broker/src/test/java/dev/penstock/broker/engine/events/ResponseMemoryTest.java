package dev.penstock.broker.engine.events;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class ResponseMemoryTest {

    private final ResponseMemory memory = new ResponseMemory(100, () -> {});

    @Test
    void shouldCountAResponseUntilTheNextThreadHasCountedIt() {
        memory.handOver(150, Runnable::run, () -> {
            assertThatThrownBy(memory::check).hasMessageContaining("unsent_answers");
            memory.add(150);
        });

        assertThat(memory.bytes()).isEqualTo(150);
    }
}

package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class UnreachableSourcesTest {
    private long nowMillis = -5_000;
    private final UnreachableSources sources = new UnreachableSources(() -> nowMillis);

    private boolean triesAfter(long millis) {
        nowMillis += millis;
        return sources.beginAttempt();
    }

    @Test
    void shouldTryAtTheStartAndNotAgainWhileThatAttemptLasts() {
        assertThat(triesAfter(0)).isTrue();
        assertThat(triesAfter(2_000)).isFalse();
    }

    @Test
    void shouldTryOftenOnlyWhileASourceIsUnreachable() {
        sources.record(List.of("shop", "crm"));
        assertThat(sources.names()).containsExactly("crm", "shop");
        assertThat(triesAfter(1_000)).isTrue();

        sources.record(List.of());
        assertThat(sources.names()).isEmpty();
        assertThat(triesAfter(29_000)).isFalse();
        assertThat(triesAfter(1_000)).isTrue();
    }
}

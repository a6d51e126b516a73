package dev.penstock.base.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class FitnessTest {

    private static final Worker SOURCE = new Worker(Worker.Kind.SOURCE, "main");
    private static final Worker HOOK = new Worker(Worker.Kind.WEBHOOK, "hook");
    private static final Fitness FULL = new Fitness(false, Set.of());

    private static Fitness failing(Worker... workers) {
        return new Fitness(true, Set.of(workers));
    }

    @Test
    void shouldNameOnlyTheWorkThatAnotherNodeCanDo() {
        assertThat(failing(SOURCE, HOOK).handsOver(Map.of("n2", failing(HOOK))))
                .hasValue("it could not work for source main");
    }

    @Test
    void shouldKeepTheLeadershipIfNoNodeCanDoMore() {
        assertThat(failing(SOURCE).handsOver(Map.of("n1", failing(SOURCE), "n2", failing(HOOK), "n3", FULL)))
                .isEmpty();
    }

    @Test
    void shouldHandOverForAFullDiskOnlyIfAnotherHasRoom() {
        assertThat(FULL.handsOver(Map.of("n2", failing()))).hasValue("its disk takes no events");
        assertThat(FULL.handsOver(Map.of("n2", FULL))).isEmpty();
    }
}

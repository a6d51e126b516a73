package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.broker.engine.planning.BatchCache;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryEngineTest {

    @ParameterizedTest
    @CsvSource({
        "GRANTING, GRANTING",
        "ADVANCING, GRANTING",
        "GRANTING, CAUGHT_UP",
        "READY, GRANTING",
        "LINGERING, GRANTING"
    })
    void shouldRefuseATransitionThatTheTableLacks(Phase from, Phase to) {
        GroupsByPhase groups = new GroupsByPhase(new BatchCache(1 << 20), 0);
        WaitingGroup group = groups.open("orders", 0);
        groups.moveTo(group, from);

        assertThatThrownBy(() -> groups.moveTo(group, to))
                .hasMessage("group 'orders' cannot go from the phase %s to %s", from, to);
        assertThat(group.phase()).isEqualTo(from);
    }
}

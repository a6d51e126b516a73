package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.penstock.broker.engine.planning.BatchCache;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryEngineTest {

    @ParameterizedTest
    @CsvSource({
        "GRANTING, GRANTING",
        "ADVANCING, GRANTING",
        "GRANTING, CAUGHT_UP",
        "READY, GRANTING",
        "LINGERING, RELEASING"
    })
    void shouldRefuseATransitionThatTheTableLacks(Phase from, Phase to) {
        GroupsByPhase groups = new GroupsByPhase(new BatchCache(1 << 20), 0);
        WaitingGroup group = groups.open("orders", () -> PrefetchPolicy.NEVER, 0);
        groups.moveTo(group, from);

        assertThatThrownBy(() -> groups.moveTo(group, to))
                .hasMessage("group 'orders' cannot go from the phase %s to %s", from, to);
        assertThat(group.phase()).isEqualTo(from);
    }

    /** Java 17 has no switch over types, with which the compiler would check this. */
    @Test
    void shouldHandleEveryEventAndEveryEffect() {
        assertThat(typesTestedBy(DeliveryEngine.class)).contains(DeliveryEvent.class.getPermittedSubclasses());
        assertThat(typesTestedBy(ReceiveService.class)).contains(DeliveryEffect.class.getPermittedSubclasses());
    }

    private static List<Class<?>> typesTestedBy(Class<?> handler) {
        return new ClassFileImporter()
                .importClass(handler).getInstanceofChecks().stream()
                        .<Class<?>>map(check -> check.getRawType().reflect())
                        .toList();
    }
}

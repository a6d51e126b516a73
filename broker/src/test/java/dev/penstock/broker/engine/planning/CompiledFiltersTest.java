package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CompiledFiltersTest {

    private final CompiledFilters filters = new CompiledFilters();

    /** The plan version of a new group is the log index of its creation. */
    private static GroupState group(long logIndex, String where) {
        GroupConfig config = new GroupConfig.Builder().where(where).build();
        return GroupState.created(7, "workers", 1, logIndex, 0, config, new StartPosition.Earliest(), 0);
    }

    @Test
    void shouldCompileAFilterOnceForEachPlanVersion() {
        GroupFilter first = filters.of(group(41, "record.amount > 1")).orElseThrow();

        assertThat(filters.of(group(41, "record.amount > 1"))).containsSame(first);
        assertThat(filters.of(group(42, "record.price > 1")).orElseThrow().columns())
                .isEqualTo(Set.of("price"));
    }

    @Test
    void shouldTellApartGroupsWithOneIdAndPlanVersion() {
        assertThat(filters.of(group(0, "record.city == 'Bonn'")).orElseThrow().columns())
                .isEqualTo(Set.of("city"));
        assertThat(filters.of(group(0, "record.paid")).orElseThrow().columns()).isEqualTo(Set.of("paid"));
    }

    @Test
    void shouldHaveNoneThatCannotBeRead() {
        assertThat(filters.of(group(41, "of a later version"))).isEmpty();
    }
}

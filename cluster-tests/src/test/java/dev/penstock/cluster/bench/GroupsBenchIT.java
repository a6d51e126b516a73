package dev.penstock.cluster.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.api.Json;
import dev.penstock.cluster.bench.GroupsBench.Part;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.Weight;
import java.util.Set;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the benchmark with small numbers: checks that it measures, not what. */
@Order(3)
@Tag("benchmarks")
@Weight(Weight.Kind.PROCESSES)
class GroupsBenchIT {

    @Test
    void shouldFindEveryLeaseAgainAndEveryMatch() throws Exception {
        GroupsBench.Options options = new GroupsBench.Options(
                Set.of(Part.LEASES, Part.RARE),
                3_000,
                1,
                1,
                1,
                500,
                2,
                1_000,
                new BesideGroups.Options(1, 1, 1, 1, 1),
                FreePorts.row(3),
                FreePorts.one());

        Report report = new GroupsBench(options, System.err).run();

        assertThat(Json.line(report.members()))
                .contains("\"leases_after_restart\":3000", "\"delivered_again\":0", "\"settled\":3000")
                .contains("\"rare_matches\":2", "\"rare_max_ms\":");
    }
}

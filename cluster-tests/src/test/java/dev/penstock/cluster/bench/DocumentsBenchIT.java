package dev.penstock.cluster.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.Weight;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the benchmark with small numbers: checks that it measures, not what. */
@Tag("benchmarks")
@Weight(Weight.Kind.PROCESSES)
class DocumentsBenchIT {

    @Test
    void shouldBuildAndDeliverEachChange() throws Exception {
        Report report = new DocumentsBench(
                        new DocumentsBench.Options(2_000, 1, 10, FreePorts.row(3), FreePorts.one()), System.err)
                .run();

        assertThat(report.members()).containsKeys("ratio_to_copy", "child_median_ms");
    }
}

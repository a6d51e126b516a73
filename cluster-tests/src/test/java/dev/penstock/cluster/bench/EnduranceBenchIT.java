package dev.penstock.cluster.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.Weight;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short run: checks what grows with the age of a node, not its speed, which other tests affect. */
@Order(3)
@Tag("benchmarks")
@Weight(Weight.Kind.PROCESSES)
class EnduranceBenchIT {

    @Test
    void shouldNotGrowWithTheAgeOfANode() throws Exception {

        EnduranceBench.Options options = new EnduranceBench.Options(60_000, 6, 5_000, FreePorts.one());
        Report report = new EnduranceBench(options, System.err).run();

        JsonNode result = new ObjectMapper().valueToTree(report.members());
        assertThat(result.path("failure").asText()).isEmpty();
        for (String curve : List.of("table_files", "descriptors", "log_files", "retained_entries")) {
            assertThat(result.path("flat").path(curve).asBoolean())
                    .as("%s %s is flat", curve, result.path(curve))
                    .isTrue();
        }
    }
}

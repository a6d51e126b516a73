package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs the {@link SinkScenario} for several destinations side by side. */
@Tag("sinks")
@Order(3)
@Weight(Weight.Kind.BUSY_PROCESSES)
class SinksClusterIT {

    /** {@code -Ddestinations=postgres,kafka} chooses some, and {@code -Dseed} another workload. */
    private static Map<String, Callable<SinkDestination>> destinations() {
        Map<String, Callable<SinkDestination>> all = new LinkedHashMap<>();
        all.put("postgres", PostgresDestination::new);
        all.put("kafka", KafkaDestination::new);
        all.put("opensearch", SearchDestination::openSearch);
        if (SearchDestination.hasMeilisearch()) {
            all.put("meilisearch", SearchDestination::meilisearch);
        }
        return all;
    }

    private final List<SinkDestination> started = new ArrayList<>();

    @AfterEach
    void stopDestinations() throws IOException {
        for (SinkDestination destination : started) {
            destination.close();
        }
    }

    @Test
    @Timeout(value = 20, unit = TimeUnit.MINUTES)
    void shouldMakeEachDestinationEqualToTheSourceDespiteFaults() throws Exception {
        Map<String, Callable<SinkDestination>> all = destinations();
        String chosen = System.getProperty("destinations", String.join(",", all.keySet()));
        for (String name : chosen.split(",", -1)) {
            assertThat(all).containsKey(name);
            started.add(all.get(name).call());
        }

        // The scenario freezes a leader, which only a process allows.
        try (ProcessCluster cluster = ProcessCluster.prepare(TestCluster.LOCAL_WEBHOOKS)) {
            SinkScenario.run(cluster, Long.getLong("seed", 1), started);
        }
    }
}

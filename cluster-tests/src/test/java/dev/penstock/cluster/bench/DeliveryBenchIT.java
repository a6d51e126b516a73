package dev.penstock.cluster.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.api.Json;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.Weight;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the benchmarks with small numbers: checks that they measure, not what. */
@Order(3)
@Tag("benchmarks")
@Weight(Weight.Kind.PROCESSES)
class DeliveryBenchIT {

    private static String json(Benchmark benchmark) throws Exception {
        Report report = benchmark.run();
        assertThat(report.checkFailed()).isFalse();
        return Json.line(report.members());
    }

    @Test
    void shouldMeasureReceivesAndAcknowledgements() throws Exception {
        var options = new DeliveryBench.Options(2_000, List.of(2), 1, 2, FreePorts.row(3), FreePorts.one());

        assertThat(json(new DeliveryBench(options, System.err)))
                .containsPattern("\"sqs_messages_per_s_2\":[1-9]")
                .containsPattern("\"native_messages_per_s\":[1-9]");
    }

    @Test
    void shouldMeasureFromCommitToConsumer() throws Exception {
        var options = new LatencyBench.Options(List.of(20), 1, 2, FreePorts.row(3), FreePorts.one());

        assertThat(json(new LatencyBench(options, System.err))).containsPattern("\"median_us_20\":[1-9]");
    }

    @Test
    void shouldMeasureIngestionInEachRound() throws Exception {
        var options = new IngestBench.Options(2_000, 100, 2, FreePorts.row(3), FreePorts.one(), false);

        assertThat(json(new IngestBench(options, System.err)))
                .containsPattern("\"events_per_s\":[1-9]")
                .contains("\"log_events\":2000");
    }

    @Test
    void shouldMeasureBesideALargeClusterAndDuringIngestion() throws Exception {
        // The second cluster and its Postgres are three ports above the first.
        var options = new BacklogBench.Options(4_000, 3, 2_000, 1, 2, FreePorts.row(6), FreePorts.row(4));

        assertThat(json(new BacklogBench(options, System.err)))
                .containsPattern("\"large_per_s\":\\[[1-9]\\d*,[1-9]")
                .containsPattern("\"during_ingest_per_s\":\\[[1-9]\\d*,[1-9]");
    }
}

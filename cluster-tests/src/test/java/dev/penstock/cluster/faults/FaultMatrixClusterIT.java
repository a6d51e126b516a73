package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.cluster.machines.InSandbox;
import dev.penstock.cluster.machines.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The fault matrix of docs/guarantees.md. It measures time, so no other test runs beside it. */
@Tag("faults")
@Isolated
class FaultMatrixClusterIT {
    private static final long ROWS_PER_SECOND = 600;
    private static final String MIN_FREE = "  min_free: " + (DiskFaults.MIN_FREE_BYTES >> 20) + "MiB";

    private final MatrixOptions options = MatrixOptions.of(System.getProperties(), new Random().nextInt(1_000_000));

    /**
     * Snapshots are frequent and the Raft log is short, so that faults meet them.
     *
     * <p>Promise 1: Nothing committed is lost.
     *
     * <p>Promise 9: Any one node may fail.
     */
    @Test
    @InSandbox
    void shouldKeepThePromisesUnderEveryFault(Sandbox sandbox) throws Exception {
        List<Fault> faults = Faults.named(options.names());
        assumeTrue(
                faults.stream().anyMatch(fault -> fault.obstacle().isEmpty()),
                () -> faults.get(0).obstacle().orElseThrow());
        try (MachineCluster cluster = MachineCluster.start(
                sandbox, "storage:", MIN_FREE, "  snapshot_interval: 20s", "  preserve_log_bytes: 8MiB")) {
            Matrix matrix = new Matrix(cluster, faults, options.seed());
            conclude(sandbox, matrix.run(options.duration(), options.rate().orElse(ROWS_PER_SECOND)));
        }
    }

    private static void conclude(Sandbox sandbox, MatrixReport report) throws IOException {
        System.out.println("\n" + report.text());
        Files.writeString(sandbox.directory().resolve("report.md"), report.text());
        assertThat(report.passed()).withFailMessage(report.verdict()).isTrue();
    }
}

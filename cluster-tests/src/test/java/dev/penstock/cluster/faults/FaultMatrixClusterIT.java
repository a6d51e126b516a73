package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.cluster.machines.InSandbox;
import dev.penstock.cluster.machines.Sandbox;
import dev.penstock.testkit.Seed;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The fault matrix of docs/internals/promises.md. It measures time, so no other test runs beside it. */
@Tag("faults")
@Isolated
class FaultMatrixClusterIT {
    private static final long ROWS_PER_SECOND = 600;
    private static final long BRIEF_ROWS_PER_SECOND = 100;
    private static final long FULL_ROWS_PER_SECOND = 5_000;
    private static final String MIN_FREE = "  min_free: " + (DiskFaults.MIN_FREE_BYTES >> 20) + "MiB";

    /** Those whose cost may grow with the state. */
    private static final List<String> ON_LARGE_STATE = List.of(
            "killed-leader", "power-cut-cluster", "power-cut-snapshot-receiver", "damaged-manifest", "lost-machine");

    private final MatrixOptions options = MatrixOptions.of(System.getProperties(), Seed.VALUE);

    @BeforeAll
    static void installClients() throws Exception {
        Listener.install();
    }

    /**
     * Snapshots are frequent and the Raft log is short, so that faults meet them.
     *
     * <p>Promise 1: Nothing committed is lost.
     *
     * <p>Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late.
     */
    @Test
    @InSandbox
    void shouldKeepThePromisesUnderEveryFault(Sandbox sandbox) throws Exception {
        assumeFalse(
                options.selectsOnly(MatrixOptions.NO_FAULT) || options.selectsOnly(MatrixOptions.LARGE_STATE),
                "-Dfaults selects another test");
        List<Fault> faults = Faults.named(options.names()).stream()
                .map(fault -> options.isBrief() ? fault.times(1) : fault)
                .toList();
        assumeTrue(
                faults.stream().anyMatch(fault -> fault.obstacle().isEmpty()),
                () -> faults.get(0).obstacle().orElseThrow());
        try (MachineCluster cluster = MachineCluster.start(
                sandbox, "storage:", MIN_FREE, "  snapshot_interval: 20s", "  preserve_log_bytes: 8MiB")) {
            Matrix matrix = new Matrix(cluster, faults, options.seed());
            long rate = options.rate().orElse(options.isBrief() ? BRIEF_ROWS_PER_SECOND : ROWS_PER_SECOND);
            conclude(sandbox, matrix.run(options.duration(), rate));
        }
    }

    @Test
    @InSandbox
    void shouldRecoverWithAStateOfSeveralGigabytes(Sandbox sandbox) throws Exception {
        assumeTrue(
                options.names().isEmpty() || options.selectsOnly(MatrixOptions.LARGE_STATE),
                "-Dfaults selects another test");
        long bytes = options.gigabytes() << 30;
        // Three nodes, each with its Raft log and a copy in transfer, and the WAL of Postgres.
        long needed = 5 * bytes + (6L << 30);
        assumeTrue(
                Files.getFileStore(sandbox.scratch()).getUsableSpace() > needed,
                "it needs " + (needed >> 30) + " GiB of free disk space");
        try (MachineCluster cluster =
                MachineCluster.start(sandbox, "storage:", MIN_FREE, "  preserve_log_bytes: 256MiB")) {
            cluster.ballast().growTo(bytes);
            List<Fault> faults = Faults.named(ON_LARGE_STATE).stream()
                    .map(fault -> fault.times(1))
                    .toList();
            Matrix matrix = new Matrix(cluster, faults, options.seed());
            conclude(sandbox, matrix.run(Optional.empty(), options.rate().orElse(ROWS_PER_SECOND)));
        }
    }

    @Test
    @InSandbox
    void shouldHaveNoElectionAndNoWarningUnderFullLoad(Sandbox sandbox) throws Exception {
        assumeTrue(options.selectsOnly(MatrixOptions.NO_FAULT), "-Dfaults selects another test");
        try (MachineCluster cluster = MachineCluster.start(sandbox)) {
            FullLoad.Outcome outcome = new FullLoad(cluster, options.seed())
                    .run(
                            options.duration().orElse(Duration.ofMinutes(1)),
                            options.rate().orElse(FULL_ROWS_PER_SECOND));

            System.out.println("Full load with -Dseed=" + options.seed() + ": " + outcome);
            assertThat(outcome.changes()).isPositive();
            assertThat(outcome).isEqualTo(new FullLoad.Outcome(outcome.changes(), 0, 0, List.of()));
        }
    }

    private void conclude(Sandbox sandbox, MatrixReport report) throws IOException {
        System.out.println("\n" + report.text());
        Files.writeString(sandbox.directory().resolve("report.md"), report.text());
        assertThat(options.isBrief() ? report.hasNoViolation() : report.passed())
                .withFailMessage(report.text())
                .isTrue();
    }
}

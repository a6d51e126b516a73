package dev.penstock.cluster.faults;

import dev.penstock.client.PenstockException;
import dev.penstock.testkit.TestRecords;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the faults that the {@link Nemesis} chooses on one cluster, one after the other. Confined to one thread. */
final class Matrix {
    /** Beside the load of the trials. Each of these rows has a commit of its own in every group. */
    private static final long MEASURED_ROWS_PER_SECOND = 20;

    private final MachineCluster cluster;
    private final List<Fault> faults;
    private final long seed;
    private final List<MatrixReport.Run> runs = new ArrayList<>();
    private final long startNanos = System.nanoTime();
    private Audience audience;

    Matrix(MachineCluster cluster, List<Fault> faults, long seed) {
        this.cluster = cluster;
        this.faults = faults;
        this.seed = seed;
    }

    /** @param duration after which no further fault begins; empty for one round */
    MatrixReport run(Optional<Duration> duration, long rowsPerSecond) throws IOException, InterruptedException {
        System.out.println("The fault matrix runs with -Dseed=" + seed);
        startConsumers();
        Nemesis nemesis = new Nemesis(
                faults.stream().filter(fault -> fault.obstacle().isEmpty()).toList(), seed);
        try {
            boolean goesOn;
            do {
                goesOn = runRound(nemesis.nextRound(), duration, rowsPerSecond);
            } while (goesOn && duration.isPresent());
        } finally {
            audience.close();
        }
        return new MatrixReport(seed, StatusCheck.since(startNanos), faults, List.copyOf(runs));
    }

    private void startConsumers() throws IOException {
        FaultRun.createGroups(cluster);
        audience = new Audience(cluster, Listener.ALL, MEASURED_ROWS_PER_SECOND);
    }

    /** Returns false if the time is over, or if the cluster is beyond repair. */
    private boolean runRound(List<Nemesis.Turn> round, Optional<Duration> duration, long rowsPerSecond)
            throws IOException, InterruptedException {
        for (Nemesis.Turn turn : round) {
            if (duration.isPresent() && StatusCheck.since(startNanos).compareTo(duration.get()) >= 0) {
                return false;
            }
            System.out.println(
                    "Run " + (runs.size() + 1) + " begins: " + turn.fault().name());
            long runNanos = System.nanoTime();
            MatrixReport.Run run = new FaultRun(cluster, audience, turn).play(rowsPerSecond);
            runs.add(run);
            System.out.println("Run " + runs.size() + ", " + run);
            if (run.hasViolation() && !startAfresh()) {
                return false;
            }
            for (Machine machine : cluster.members()) {
                machine.disk().trim();
            }
            TestRecords.addFaultTime(FaultMatrixClusterIT.class, turn.fault().name(), StatusCheck.since(runNanos));
        }
        return !round.isEmpty();
    }

    /** Lets the later faults run after one that failed. Returns false if the cluster does not work again. */
    private boolean startAfresh() throws InterruptedException {
        try {
            audience.close();
            cluster.endFaults();
            startConsumers();
            return true;
        } catch (IOException | IllegalStateException | PenstockException e) {
            System.out.println("The matrix ends, because the cluster does not work: " + e.getMessage());
            return false;
        }
    }
}

package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.cluster.api.BrokerApi;
import dev.penstock.cluster.machines.InSandbox;
import dev.penstock.cluster.machines.Sandbox;
import dev.penstock.testkit.Seed;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** What real consumers see when one node fails. The nodes have the default settings. */
@Tag("faults")
@Isolated
class LatestRowClusterIT {
    private static final long ROWS_PER_SECOND = 200;
    private static final long FEW_ROWS_PER_SECOND = 50;

    private final MatrixOptions options = MatrixOptions.of(System.getProperties(), Seed.VALUE);

    @BeforeAll
    static void installClients() throws Exception {
        Listener.install();
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    @InSandbox
    void shouldLetNoLeaseRunOutWhenTheLeaderVanishes(Sandbox sandbox) throws Exception {
        try (MachineCluster cluster = MachineCluster.start(sandbox);
                Audience audience = new Audience(cluster, Listener.LOOPS, FEW_ROWS_PER_SECOND)) {
            // given: the leader leases rows to the waiting receives, and its responses are lost
            Machine leader = cluster.machine(cluster.rig().leader());
            BrokerApi follower = cluster.rig().node(cluster.rig().followers().getFirst());
            audience.begin(leader);
            cluster.network().dropResponses(leader.number(), leader.spec().httpPort());
            long end = follower.cluster().logEndOffset();
            await().pollInterval(Duration.ofMillis(25))
                    .atMost(Duration.ofMinutes(1))
                    .until(() -> follower.cluster().logEndOffset() > end + 10);

            // when
            cluster.vanish(leader);

            // then
            Map<Listener, Arrivals.Outcome> outcomes = audience.awaitChanges(10) ? audience.end() : audience.outcomes();
            assertThat(LatestRows.findings(outcomes, _ -> Limits.UNLIMITED)).isEmpty();
        }
    }

    /** Promise 9: Any one node may fail, and no row is more than 3 to 5 seconds late. */
    @Test
    @InSandbox
    void shouldHandleEachRowWithinItsBound(Sandbox sandbox) throws Exception {
        assumeTrue(options.names().isEmpty(), "-Dfaults selects another test");
        List<LatestRows.Trial> trials = new ArrayList<>();
        LatestRows report = new LatestRows(trials);
        try (MachineCluster cluster = MachineCluster.start(sandbox);
                Audience audience =
                        new Audience(cluster, Listener.ALL, options.rate().orElse(ROWS_PER_SECOND))) {
            long startNanos = System.nanoTime();
            List<NodeFailure> failures = List.of(NodeFailure.values());
            for (int i = 0; i < options.trials() * failures.size() && hasTime(startNanos); i++) {
                LatestRows.Trial trial = trial(cluster, audience, failures.get(i % failures.size()));
                trials.add(trial);
                System.out.printf(
                        "Trial %d after %d s, %s%n",
                        i + 1, StatusCheck.since(startNanos).toSeconds(), trial);
                if (trial.outcomes().values().stream().anyMatch(outcome -> outcome.missing() > 0)) {
                    break; // The rows behind a lease that has to run out would spoil the next trials.
                }
            }
        } finally {
            String text = report.table() + "\nThe longest delays in " + trials.size() + " trials.\n";
            System.out.println("\n" + text);
            Files.writeString(sandbox.directory().resolve("report.md"), text);
        }
        assertThat(report.findings()).isEmpty();
    }

    private boolean hasTime(long startNanos) {
        return options.duration()
                .map(duration -> StatusCheck.since(startNanos).compareTo(duration) < 0)
                .orElse(true);
    }

    /** The node stays away until all consumers have caught up. The start of its JVM is not measured, because it takes their cores. */
    private static LatestRows.Trial trial(MachineCluster cluster, Audience audience, NodeFailure failure)
            throws Exception {
        cluster.rig().start();
        Machine victim = failure.victim(cluster);
        audience.begin(victim);
        failure.strike(cluster, victim);
        // The further changes show a message whose acknowledgement was lost, because they include the next of each row.
        boolean recovered = audience.awaitChanges(10) && audience.awaitChanges(NumberedChanges.ROWS);
        if (recovered && failure == NodeFailure.FROZEN_LEADER) {
            victim.process().signal("CONT");
            audience.awaitChanges(NumberedChanges.ROWS);
        }
        Map<Listener, Arrivals.Outcome> outcomes = recovered ? audience.end() : audience.outcomes();
        cluster.network().heal();
        return new LatestRows.Trial(failure, outcomes);
    }
}

package dev.penstock.cluster.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.cluster.it.Trial;
import dev.penstock.cluster.machines.InSandbox;
import dev.penstock.cluster.machines.Sandbox;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How soon a leader that cannot do its work gives way. The fault matrix measures what consumers see of it. */
@Tag("faults")
@Isolated
class LeaderFaultsClusterIT {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderFaultsClusterIT.class);

    /** The default of {@code timeouts.election_max}, and half a second to observe the node. */
    private static final Duration STEP_DOWN = Duration.ofMillis(1_200 + 500);

    private static final Duration FAIL_OVER = Duration.ofSeconds(10);
    private static final double ROWS_PER_SECOND = 600;
    private static final String STREAMING = "streaming slot";
    private static final String STALLED = "has finished no write";

    @Test
    @InSandbox
    void shouldStopLeadingWithoutAMajorityAndLeaveTheSlotToItsSuccessor(Sandbox sandbox) throws Exception {
        try (MachineCluster cluster = MachineCluster.start(sandbox)) {
            Trial trial = new Trial(cluster.rig(), cluster.postgres(), ROWS_PER_SECOND);
            trial.run(() -> {
                // given
                Machine leader = cluster.machine(cluster.rig().leader());
                long connections = count(leader, STREAMING);
                long ends = count(leader, "leader tasks end");

                // when
                for (Machine follower : others(cluster, leader)) {
                    cluster.network().separate(leader.number(), follower.number());
                }

                // then
                assertThat(timeUntil(
                                "the leader is not ready and has ended its tasks",
                                () -> !cluster.isHealthy(leader, "ready") && count(leader, "leader tasks end") > ends))
                        .isLessThan(STEP_DOWN);
                timeUntil("a successor reads the slot", () -> {
                    List<String> readers = cluster.postgres().query("SELECT application_name FROM pg_stat_replication");
                    return readers.size() == 1 && !readers.get(0).contains(":" + leader.id() + ":");
                });
                trial.awaitMore(Math.round(3 * ROWS_PER_SECOND));
                assertThat(count(leader, STREAMING)).isEqualTo(connections);
                cluster.network().heal();
            });
        }
    }

    @Test
    @InSandbox
    void shouldNoticeStalledDisksWithoutAnyLoad(Sandbox sandbox) throws Exception {
        try (MachineCluster cluster = MachineCluster.start(sandbox)) {
            // given
            Machine leader = cluster.machine(cluster.rig().leader());
            Machine follower = others(cluster, leader).get(0);

            // when
            leader.disk().freeze();

            // then: the stalled node too knows the next leader, and forwards to it
            assertThat(timeUntil(
                            "another node leads",
                            () -> !List.of("", leader.id()).contains(cluster.leaderKnownTo(leader))))
                    .isLessThan(FAIL_OVER);
            cluster.client(leader).createGroup(GroupSpec.named("forwarded").on(ClusterRig.STREAM));
            assertThat(cluster.isHealthy(leader, "ready")).isFalse();
            assertThat(cluster.isHealthy(leader, "live")).isTrue();
            assertThat(count(leader, STALLED)).isPositive();
            leader.disk().thaw();
            timeUntil("the former leader is ready", () -> cluster.isHealthy(leader, "ready"));

            // when
            long term = cluster.client().cluster().term();
            Machine stalled = cluster.rig().leader().equals(follower.id()) ? leader : follower;
            long warnings = count(stalled, STALLED);
            stalled.disk().freeze();

            // then
            timeUntil("the follower is not ready", () -> !cluster.isHealthy(stalled, "ready"));
            timeUntil("it has logged why", () -> count(stalled, STALLED) > warnings);
            stalled.disk().thaw();
            timeUntil("the follower is ready", () -> cluster.isHealthy(stalled, "ready"));
            assertThat(cluster.client().cluster().term()).isEqualTo(term);
        }
    }

    private static List<Machine> others(MachineCluster cluster, Machine machine) {
        return cluster.members().stream()
                .filter(other -> !other.equals(machine))
                .toList();
    }

    /** Counts the lines of the node's log that have this text. */
    private static long count(Machine machine, String text) throws IOException {
        return Files.readAllLines(machine.spec().directory().resolve("node.log")).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    private static Duration timeUntil(String what, Callable<Boolean> condition) {
        long start = System.nanoTime();
        await(what)
                .pollInterval(Duration.ofMillis(25))
                .atMost(Duration.ofMinutes(1))
                .until(condition);
        Duration took = Duration.ofNanos(System.nanoTime() - start);
        LOG.info("it took {} ms until {}", took.toMillis(), what);
        return took;
    }
}

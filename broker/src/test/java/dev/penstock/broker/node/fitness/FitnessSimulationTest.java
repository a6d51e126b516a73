package dev.penstock.broker.node.fitness;

import static dev.penstock.broker.node.fitness.SimulatedCluster.SOURCES;
import static dev.penstock.broker.node.fitness.SimulatedCluster.WORKERS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.node.fitness.SimulatedCluster.Node;
import dev.penstock.broker.node.fitness.SimulatedCluster.Trouble;
import dev.penstock.testkit.Seed;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FitnessSimulationTest {

    private static final long MINUTE = 60_000;
    private static final Worker SHOP = SOURCES.get(1);

    @Test
    void shouldEndWithALeaderThatNoNodeExceedsAndNeverGoRoundInCircles() {
        Seed.forEach(Seed.draw(150), seed -> {
            Random random = new Random(seed);
            SimulatedCluster cluster = new SimulatedCluster(random.nextBoolean() ? 3 : 5, random);
            for (int round = 0; round < 4; round++) {
                for (int change = random.nextInt(8); change >= 0; change--) {
                    change(cluster, random);
                    cluster.pass(random.nextInt(20_000));
                }
                // Each node notices a change with its next trial.
                cluster.pass(Trials.INTERVAL_MILLIS + 10_000);
                cluster.nodes.forEach(
                        node -> assertThat(node.trials.obstacles().keySet()).isEqualTo(node.failing()));
                cluster.successors.clear();
                Node first = cluster.leader;

                cluster.pass(30_000);
                Node last = cluster.leader;
                cluster.pass(3 * MINUTE);

                assertThat(cluster.successors).doesNotHaveDuplicates().doesNotContain(first);
                assertThat(cluster.leader).isSameAs(last);
                assertThat(cluster.nodes)
                        .filteredOn(node -> node.room && last.failing().containsAll(node.failing()))
                        .allSatisfy(node -> assertThat(node.failing()).isEqualTo(last.failing()));
            }
        });
    }

    private static void change(SimulatedCluster cluster, Random random) {
        Node node = cluster.nodes.get(random.nextInt(cluster.nodes.size()));
        Worker worker = WORKERS.get(random.nextInt(WORKERS.size()));
        switch (random.nextInt(10)) {
            case 0 -> cluster.elect(node);
            case 1 -> node.room = random.nextInt(3) > 0;
            case 2 -> cluster.down.add(SOURCES.get(random.nextInt(SOURCES.size())));
            case 3 -> cluster.down.clear();
            case 4, 5 -> node.troubles.clear();
            default -> (random.nextBoolean() ? node : cluster.leader).troubles.put(worker, anyTrouble(random));
        }
    }

    private static Trouble anyTrouble(Random random) {
        List<Trouble> all = List.of(Trouble.values());
        return all.get(random.nextInt(all.size()));
    }

    @Test
    void shouldGoOnWithinFifteenSecondsWhileOneNodeCanReadAllSources() {
        Seed.forEach(Seed.draw(200), seed -> {
            Random random = new Random(seed);
            SimulatedCluster cluster = new SimulatedCluster(3, random);
            cluster.pass(10_000 + random.nextInt((int) MINUTE));
            for (Node node : cluster.nodes.subList(0, 2)) {
                node.troubles.put(SOURCES.get(random.nextInt(SOURCES.size())), anyTrouble(random));
            }

            cluster.pass(15_000);

            assertThat(cluster.successors).containsExactly(cluster.nodes.get(2));
        });
    }

    @Test
    void shouldHandOverBeforeTheAlertAdvisesToChangeTheRole() {
        SimulatedCluster cluster = new SimulatedCluster(3, new Random(Seed.VALUE));
        cluster.pass(10_000);
        Node forgotten = cluster.nodes.get(1);
        forgotten.troubles.put(SHOP, Trouble.OLD_PASSWORD);

        cluster.elect(forgotten);
        cluster.pass(AlertCode.SOURCE_RETRYING.delayMillis());

        assertThat(cluster.leader).isNotSameAs(forgotten);
    }

    @Test
    void shouldKeepTheLeaderThroughOutagesOfTheDatabase() {
        Seed.forEach(Seed.draw(100), seed -> {
            Random random = new Random(seed);
            SimulatedCluster cluster = new SimulatedCluster(3, random);

            for (int outage = 0; outage < 10; outage++) {
                cluster.down.add(SHOP);
                cluster.pass(random.nextInt(90_000));
                cluster.down.clear();
                cluster.pass(20_000 + random.nextInt(20_000));
            }

            assertThat(cluster.successors).isEmpty();
        });
    }

    @Test
    void shouldLogInOnceAMinuteAndHardlyEverRepeatARefusedPassword() {
        SimulatedCluster cluster = new SimulatedCluster(3, new Random(Seed.VALUE));
        Node forgotten = cluster.nodes.get(2);
        forgotten.troubles.put(SHOP, Trouble.OLD_PASSWORD);

        cluster.pass(5 * MINUTE);
        assertThat(forgotten.refusedPasswords).isEqualTo(3);
        cluster.pass(55 * MINUTE);
        assertThat(forgotten.refusedPasswords).isEqualTo(14);
        assertThat(cluster.leader.logins).isBetween(55 * SOURCES.size(), 60 * SOURCES.size());

        forgotten.troubles.clear();
        cluster.pass(4_000);
        assertThat(forgotten.trials.obstacles()).isEmpty();
    }

    @Test
    void shouldRepeatARefusedPasswordAtOnceWhenAnotherNodeLogsInAgain() {
        SimulatedCluster cluster = new SimulatedCluster(3, new Random(Seed.VALUE));
        cluster.nodes.forEach(node -> node.troubles.put(SHOP, Trouble.OLD_PASSWORD));
        cluster.pass(3 * MINUTE);
        Node last = cluster.nodes.get(2);
        int refused = last.refusedPasswords;

        cluster.leader.troubles.clear();
        cluster.pass(10_000);

        assertThat(last.refusedPasswords).isEqualTo(refused + 1);
        assertThat(cluster.successors).isEmpty();
    }
}

package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

/** Networks that drop, delay or reset. Unless a fault says otherwise, clients and Postgres still reach every node. */
final class NetworkFaults {
    private static final Duration DURATION = Duration.ofSeconds(20);
    private static final int FLAPS = 8;

    /** The leader may stay or go, but it may not change again and again. */
    private static final Limits NO_SERIES_OF_ELECTIONS = Limits.FAIL_OVER;

    /** A node that answers the small probes of clients and balancers looks alive to them. An AWS SDK waits for a minute. */
    private static final Limits UNTIL_REQUESTS_TIME_OUT = Limits.FAIL_OVER.withLatestRow(Duration.ofMinutes(2));

    private NetworkFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("vanished-leader", Limits.FAIL_OVER, scene -> vanish(scene, scene.leader())),
                new Fault("vanished-follower", Limits.UNNOTICED, scene -> vanish(scene, scene.follower())),
                new Fault("partitioned-leader", Limits.FAIL_OVER, scene -> partition(scene, scene.leader())).times(2),
                new Fault("partitioned-follower", Limits.UNNOTICED, scene -> partition(scene, scene.follower())),
                new Fault("leader-receives-nothing", Limits.FAIL_OVER, scene -> dropArrivals(scene, scene.leader())),
                new Fault(
                        "follower-receives-nothing", Limits.UNNOTICED, scene -> dropArrivals(scene, scene.follower())),
                new Fault("one-broken-link", Limits.UNNOTICED, NetworkFaults::breakOneLink),
                new Fault("partitioned-cluster", Limits.NO_MAJORITY, NetworkFaults::partitionAll),
                new Fault("flapping-leader", Limits.failOvers(FLAPS), NetworkFaults::flap),
                new Fault("packet-loss", NO_SERIES_OF_ELECTIONS, NetworkFaults::losePackets),
                new Fault("delayed-leader", Limits.UNNOTICED, scene -> delay(scene, scene.leader())),
                new Fault("delayed-follower", Limits.UNNOTICED, scene -> delay(scene, scene.follower())),
                new Fault("reset-connections", NO_SERIES_OF_ELECTIONS, NetworkFaults::resetConnections),
                new Fault("leader-without-postgres", Limits.FAIL_OVER, NetworkFaults::cutOffPostgres),
                new Fault("leader-without-large-packets", UNTIL_REQUESTS_TIME_OUT, NetworkFaults::dropLargePackets));
    }

    static void isolate(Scene scene, Machine victim) throws IOException, InterruptedException {
        for (Machine other : scene.others(victim)) {
            scene.network().separate(victim.number(), other.number());
        }
    }

    private static void vanish(Scene scene, Machine victim) throws Exception {
        scene.cluster().vanish(scene.strike(victim));
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        scene.network().heal();
        victim.start();
    }

    private static void partition(Scene scene, Machine victim) throws Exception {
        isolate(scene, scene.strike(victim));
        expectCutOff(scene, victim);
    }

    private static void dropArrivals(Scene scene, Machine victim) throws Exception {
        for (Machine other : scene.others(scene.strike(victim))) {
            scene.network().drop(other.number(), victim.number());
        }
        expectCutOff(scene, victim);
    }

    private static void expectCutOff(Scene scene, Machine victim) throws Exception {
        scene.expect(
                alert("node_unreachable").about(victim).at(scene.others(victim)),
                alert("no_majority").at(victim));
        // A longer partition lets TCP wait for longer before it sends again.
        scene.hold(Duration.ofSeconds(scene.random().nextInt(15)));
        scene.network().heal();
    }

    /** The third node reaches both ends. */
    private static void breakOneLink(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.follower());
        scene.network().separate(scene.leader().number(), victim.number());
        scene.expect(alert("node_cut_off", "node_unreachable").about(victim).at(scene.all()));
        scene.network().heal();
    }

    private static void partitionAll(Scene scene) throws Exception {
        scene.all().forEach(scene::strike);
        isolate(scene, scene.leader());
        scene.network()
                .separate(scene.follower().number(), scene.otherFollower().number());
        scene.expect(alert("no_majority").at(scene.all()));
        scene.network().heal();
    }

    /** Each partition is about as long as the election timeout. */
    private static void flap(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.leader());
        for (int i = 0; i < FLAPS; i++) {
            isolate(scene, victim);
            scene.hold(Duration.ofMillis(300 + scene.random().nextInt(1_400)));
            scene.network().heal();
            scene.hold(Duration.ofSeconds(1));
        }
    }

    private static void losePackets(Scene scene) throws Exception {
        scene.network().lose(scene.strike(scene.leader()).number(), 10);
        scene.hold(DURATION);
        scene.network().heal();
    }

    /** A round trip takes 100 ms, as between continents. That is no reason for a warning. */
    private static void delay(Scene scene, Machine victim) throws Exception {
        scene.network().delay(scene.strike(victim).number(), Duration.ofMillis(50));
        scene.holdContent(DURATION);
        scene.network().heal();
    }

    private static void resetConnections(Scene scene) throws Exception {
        scene.all().forEach(scene::strike);
        for (int i = 0; i < 3; i++) {
            for (Machine machine : scene.all()) {
                scene.network().resetConnections(machine.number());
            }
            scene.hold(Duration.ofSeconds(3));
        }
    }

    /** Heartbeats, votes and the queries about the slot still pass. */
    private static void dropLargePackets(Scene scene) throws Exception {
        scene.network().dropLarge(scene.strike(scene.leader()).number());
        scene.awaitNewLeader(Duration.ofSeconds(20));
        scene.awaitChanges(scene.follower(), Duration.ofSeconds(5));
        scene.expect(
                alert("node_unreachable", "node_behind").about(scene.leader()).at(scene.others(scene.leader())));
        scene.network().heal();
    }

    private static void cutOffPostgres(Scene scene) throws Exception {
        int port = scene.cluster().postgres().port();
        scene.network().dropPort(scene.strike(scene.leader()).number(), port);
        scene.awaitNewLeader(Duration.ofSeconds(20));
        scene.awaitChanges(scene.follower(), Duration.ofSeconds(10));
        scene.expect(alert("node_without_source").about(scene.leader()).at(scene.all()));
        scene.network().heal();
    }
}

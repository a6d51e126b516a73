package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.time.Duration;
import java.util.List;

/** Processes that are killed, stopped or paused: nodes, and Postgres. */
final class ProcessFaults {
    /** Ratis closes its server after a pause of one minute. */
    private static final Duration LONG_PAUSE = Duration.ofSeconds(65);

    private ProcessFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("killed-leader", Limits.FAIL_OVER, scene -> kill(scene, scene.leader())).times(3),
                new Fault("killed-follower", Limits.UNNOTICED, scene -> kill(scene, scene.follower())),
                new Fault("killed-followers", Limits.NO_MAJORITY, ProcessFaults::killFollowers),
                new Fault("killed-cluster", Limits.NO_MAJORITY, ProcessFaults::killAll),
                new Fault("rolling-restart", Limits.failOvers(3), ProcessFaults::restartEach),
                new Fault("paused-leader", Limits.FAIL_OVER, scene -> pause(scene, scene.leader(), Duration.ZERO)),
                new Fault("paused-follower", Limits.UNNOTICED, scene -> pause(scene, scene.follower(), Duration.ZERO)),
                new Fault(
                        "long-paused-leader",
                        Limits.FAIL_OVER,
                        scene -> pause(scene, scene.strikeHard(scene.leader()), LONG_PAUSE)),
                new Fault("paused-cluster", Limits.NO_MAJORITY, ProcessFaults::pauseAll),
                new Fault("killed-postgres", Limits.UNNOTICED.withoutChanges(), ProcessFaults::killPostgres));
    }

    private static void kill(Scene scene, Machine victim) throws Exception {
        scene.strike(victim).kill();
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        victim.start();
    }

    private static void killFollowers(Scene scene) throws Exception {
        List<Machine> victims = scene.others(scene.leader());
        for (Machine victim : victims) {
            scene.strike(victim).kill();
        }
        scene.expect(alert("no_majority").at(scene.leader()));
        for (Machine victim : victims) {
            victim.start();
        }
    }

    private static void killAll(Scene scene) throws Exception {
        scene.all().forEach(machine -> scene.strike(machine).process().destroy());
        for (Machine machine : scene.all()) {
            machine.kill();
            machine.start();
        }
    }

    private static void restartEach(Scene scene) throws Exception {
        for (Machine machine : List.of(scene.follower(), scene.leader(), scene.otherFollower())) {
            scene.strike(machine).stop();
            machine.start();
            scene.awaitReady(machine);
        }
    }

    /** The consumers of the trial keep their requests open at the paused node, which must not serve them stale data. */
    private static void pause(Scene scene, Machine victim, Duration longer) throws Exception {
        scene.strike(victim).process().signal("STOP");
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        scene.hold(longer);
        victim.process().signal("CONT");
    }

    /** The pause is longer than the visibility timeout. */
    private static void pauseAll(Scene scene) throws Exception {
        for (Machine machine : scene.all()) {
            scene.strike(machine).process().signal("STOP");
        }
        scene.hold(Duration.ofSeconds(10));
        for (Machine machine : scene.all()) {
            machine.process().signal("CONT");
        }
    }

    private static void killPostgres(Scene scene) throws Exception {
        scene.cluster().postgres().kill();
        scene.expect(alert("source_retrying").at(scene.all()));
        scene.cluster().postgres().start();
    }
}

package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import dev.penstock.cluster.machines.LoopDisk;
import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.List;

/** Disks that stall, are slow, fill up or fail. */
final class DiskFaults {
    /** The nodes' {@code storage.min_free}. */
    static final long MIN_FREE_BYTES = 256L << 20;

    private static final long TIGHT_BYTES = MIN_FREE_BYTES - (32L << 20);
    private static final int FILL_ROUNDS = 4;

    /** An fsync of ext4 takes several writes, so it lasts some hundred milliseconds. */
    private static final int SLOW_WRITES_PER_SECOND = 10;

    private DiskFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("stalled-leader-disk", Limits.FAIL_OVER, scene -> stall(scene, scene.leader())).times(2),
                new Fault("stalled-follower-disk", Limits.UNNOTICED, scene -> stall(scene, scene.follower())),
                new Fault("stalled-disks", Limits.NO_MAJORITY, DiskFaults::stallAll),
                slow("slow-leader-disk", Limits.FAIL_OVER, scene -> slowDown(scene, List.of(scene.leader()))),
                slow("slow-follower-disk", Limits.UNNOTICED, scene -> slowDown(scene, List.of(scene.follower()))),
                slow("slow-disks", Limits.FAIL_OVER, scene -> slowDown(scene, scene.all())),
                new Fault("full-leader-disk", Limits.FAIL_OVER, DiskFaults::fillLeader),
                new Fault("full-disks", Limits.FAIL_OVER.withoutChanges(), DiskFaults::fillAllAndTrim)
                        .after(scene -> scene.cluster().ballast().growTo(128L << 20)),
                new Fault("no-space-on-leader", Limits.FAIL_OVER, DiskFaults::takeAllSpace),
                new Fault("failing-leader-disk", Limits.FAIL_OVER, DiskFaults::failLeader));
    }

    private static Fault slow(String name, Limits limits, Fault.Script script) {
        return new Fault(name, limits, script).unless(LoopDisk.obstacleToSlowness());
    }

    private static void stall(Scene scene, Machine victim) throws Exception {
        scene.strike(victim).disk().freeze();
        scene.expect(alert("disk_stalled").about(victim).at(scene.all()));
        scene.hold(Duration.ofSeconds(5 + scene.random().nextInt(10)));
        victim.disk().thaw();
    }

    private static void stallAll(Scene scene) throws Exception {
        for (Machine machine : scene.all()) {
            scene.strike(machine).disk().freeze();
        }
        scene.expect(alert("disk_stalled").at(scene.all()));
        for (Machine machine : scene.all()) {
            machine.disk().thaw();
        }
    }

    private static void slowDown(Scene scene, List<Machine> victims) throws Exception {
        for (Machine victim : victims) {
            scene.strike(victim).disk().slowDown(victim.process().pid(), SLOW_WRITES_PER_SECOND);
        }
        scene.hold(Duration.ofSeconds(25));
        for (Machine victim : victims) {
            victim.disk().speedUp();
        }
    }

    private static void fillLeader(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.leader());
        victim.disk().fill(TIGHT_BYTES);
        scene.expect(alert("disk_full").about(victim).at(scene.all()));
        scene.awaitNewLeader(Duration.ofSeconds(10));
        victim.disk().unfill();
    }

    /** The runbook's remedy must let the source continue. The limit keeps the events of this run, which are checked. */
    private static void fillAllAndTrim(Scene scene) throws Exception {
        ClusterRig rig = scene.cluster().rig();
        scene.all().forEach(scene::strike);
        fillForGood(scene);
        scene.expect(
                alert("disk_full").at(scene.all()), alert("source_retrying").at(scene.all()));
        long end = rig.logEnd();
        scene.penstock(scene.all(), "streams", "retention", ClusterRig.STREAM, "--bytes", "20MiB");
        scene.within(Duration.ofSeconds(30), "the source continued", () -> rig.logEnd() > end);
        scene.cluster().client().retain(ClusterRig.STREAM, null, null, null);
        for (Machine machine : scene.all()) {
            machine.disk().unfill();
        }
    }

    /** A node under pressure shortens its Raft log and drops snapshots. That space is taken too, until none is left to free. */
    private static void fillForGood(Scene scene) throws Exception {
        for (int round = 0; round < FILL_ROUNDS; round++) {
            scene.hold(Duration.ofSeconds(round == 0 ? 0 : 3));
            for (Machine machine : scene.all()) {
                machine.disk().fill(TIGHT_BYTES);
            }
        }
    }

    /** The node either halts at its first failed write, or lives on the space that its files have reserved. */
    private static void takeAllSpace(Scene scene) throws Exception {
        Machine victim = scene.strikeHard(scene.leader());
        victim.disk().fill(0);
        scene.expect(alert("disk_full", "node_unreachable").about(victim).at(scene.others(victim)));
        victim.start();
        scene.hold(Duration.ofSeconds(5));
        victim.disk().unfill();
    }

    /** Every read and write fails with EIO, at which the node must halt. */
    private static void failLeader(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.leader());
        victim.disk().cutPower();
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        scene.within(
                Duration.ofSeconds(5),
                victim + " halted",
                () -> !victim.process().isAlive());
        victim.disk().remount();
        victim.start();
    }
}

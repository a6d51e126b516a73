package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.io.File;
import java.time.Duration;
import java.util.List;

/** Power cuts, after which a disk has only what was synced. */
final class PowerFaults {
    /** More than the Raft log keeps, so that a new node needs a snapshot. */
    private static final long STATE_BYTES = 64L << 20;

    /** At this rate the transfer of that state takes more than ten seconds. */
    private static final long BITS_PER_SECOND = 40_000_000;

    private static final long PART_BYTES = 4L << 20;

    private PowerFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("power-cut-leader", Limits.FAIL_OVER, PowerFaults::cutLeader),
                new Fault("power-cut-cluster", Limits.NO_MAJORITY, PowerFaults::cutAll).times(2),
                new Fault("power-cut-between-pauses", Limits.NO_MAJORITY, PowerFaults::cutBetweenPauses),
                new Fault("power-cut-snapshot-receiver", Limits.UNNOTICED, PowerFaults::cutReceiver)
                        .after(PowerFaults::growState),
                new Fault("power-cut-snapshot-sender", Limits.NO_MAJORITY, PowerFaults::cutSender)
                        .after(PowerFaults::growState));
    }

    private static void cutLeader(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.leader());
        victim.cutPower();
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        victim.start();
    }

    private static void cutAll(Scene scene) throws Exception {
        // Paused nodes do not see that their disks go one after the other.
        for (Machine machine : scene.all()) {
            scene.strike(machine).process().signal("STOP");
        }
        for (Machine machine : scene.all()) {
            machine.cutPower();
        }
        scene.cluster().rig().cluster().startAll();
    }

    /** Only the node that loses its power can tell the next majority what was committed last. */
    private static void cutBetweenPauses(Scene scene) throws Exception {
        scene.all().forEach(scene::strike);
        Machine behind = scene.otherFollower();
        behind.process().signal("STOP");
        scene.hold(Duration.ofSeconds(3));
        scene.follower().cutPower();
        scene.leader().process().signal("STOP");
        behind.process().signal("CONT");
        scene.follower().start();
        scene.awaitNewLeader(Duration.ofSeconds(20));
        scene.hold(Duration.ofSeconds(3));
        scene.leader().process().signal("CONT");
    }

    static void growState(Scene scene) throws Exception {
        scene.cluster().ballast().growTo(STATE_BYTES);
    }

    private static void cutReceiver(Scene scene) throws Exception {
        Machine receiver = beginTransfer(scene);
        receiver.cutPower();
        scene.network().heal();
        receiver.start("--join");
        scene.awaitReady(receiver);
    }

    private static void cutSender(Scene scene) throws Exception {
        Machine receiver = beginTransfer(scene);
        scene.strike(scene.leader()).cutPower();
        scene.network().heal();
        scene.leader().start();
        scene.awaitReady(receiver);
    }

    /** Gives a follower an empty disk, and returns when it has received a part of the leader's snapshot. */
    private static Machine beginTransfer(Scene scene) throws Exception {
        awaitShortenedLog(scene);
        Machine receiver = scene.strike(scene.follower());
        receiver.kill();
        receiver.disk().format();
        slowDownTransfer(scene, receiver);
        receiver.start("--join");
        awaitTransfer(scene, receiver);
        return receiver;
    }

    /** Ratis shortens its log only every thousand entries, and a new node gets a snapshot only after that. */
    static void awaitShortenedLog(Scene scene) throws Exception {
        String firstSegment = "raft/.*/current/log_(inprogress_)?0(-.*)?";
        scene.within(
                Duration.ofMinutes(2),
                "the leader had shortened its Raft log",
                () -> DataFiles.matching(scene.leader(), firstSegment).isEmpty());
    }

    static void slowDownTransfer(Scene scene, Machine receiver) throws Exception {
        scene.network().limit(receiver.number(), BITS_PER_SECOND);
    }

    static void awaitTransfer(Scene scene, Machine receiver) throws Exception {
        scene.within(Duration.ofMinutes(1), "a snapshot was in transfer", () -> receivedBytes(receiver) > PART_BYTES);
    }

    private static long receivedBytes(Machine receiver) {
        return DataFiles.matching(receiver, "raft/.*/tmp/.*").stream()
                .mapToLong(File::length)
                .sum();
    }
}

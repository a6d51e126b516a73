package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

/** Changes of the members through the command line, also while something else fails. Each ends with three members. */
final class MemberFaults {
    private MemberFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("leader-transfer", Limits.FAIL_OVER, MemberFaults::transferLeader),
                new Fault("lost-machine", Limits.UNNOTICED, MemberFaults::replaceLostMachine),
                new Fault("moved-cluster", Limits.failOvers(3), MemberFaults::moveAll),
                new Fault("member-change-in-partition", Limits.FAIL_OVER, MemberFaults::changeInPartition),
                new Fault("member-change-killed-leader", Limits.NO_MAJORITY, MemberFaults::killLeaderDuringChange)
                        .after(PowerFaults::growState));
    }

    private static void transferLeader(Scene scene) throws Exception {
        scene.penstock(
                List.of(scene.otherFollower()),
                "cluster",
                "transfer-leader",
                scene.follower().id());
        scene.awaitNewLeader(Duration.ofSeconds(5));
    }

    private static void replaceLostMachine(Scene scene) throws Exception {
        Machine lost = scene.strike(scene.follower());
        lost.kill();
        scene.expect(alert("node_unreachable").about(lost).at(scene.others(lost)));
        replace(scene, lost);
    }

    private static void moveAll(Scene scene) throws Exception {
        for (Machine old : List.of(scene.follower(), scene.leader(), scene.otherFollower())) {
            replace(scene, old);
        }
    }

    private static void replace(Scene scene, Machine old) throws Exception {
        List<Machine> staying = scene.others(old);
        Machine fresh = startSuccessor(scene, old);
        scene.penstock(
                staying,
                "cluster",
                "replace-node",
                old.id(),
                "--with",
                fresh.id(),
                "--address",
                fresh.spec().httpAddress(),
                "--yes");
        retire(scene, old, fresh);
    }

    /** A follower is cut off from all others while a node is added and it is removed. Then it returns, and must not disturb. */
    private static void changeInPartition(Scene scene) throws Exception {
        Machine old = scene.follower();
        List<Machine> staying = scene.others(old);
        Machine fresh = startSuccessor(scene, old);
        NetworkFaults.isolate(scene, old);
        scene.penstock(staying, addNode(fresh));
        scene.penstock(staying, "cluster", "remove-node", old.id(), "--yes");
        scene.network().heal();
        retire(scene, old, fresh);
    }

    /** The leader dies while it sends its state to a new node. The operator repeats the command. */
    private static void killLeaderDuringChange(Scene scene) throws Exception {
        PowerFaults.awaitShortenedLog(scene);
        Machine old = scene.follower();
        List<Machine> staying = scene.others(old);
        Machine fresh = startSuccessor(scene, old);
        PowerFaults.slowDownTransfer(scene, fresh);
        FutureTask<MachineCluster.Output> interrupted =
                new FutureTask<>(() -> scene.cluster().penstock(staying, addNode(fresh)));
        new Thread(interrupted, "add-node").start();
        PowerFaults.awaitTransfer(scene, fresh);
        scene.strike(scene.leader()).kill();
        scene.network().heal();
        scene.leader().start();
        if (interrupted.get().exitCode() != 0) {
            scene.awaitReady(scene.leader());
            scene.penstock(staying, addNode(fresh));
        }
        scene.awaitReady(scene.leader());
        scene.awaitReady(fresh);
        scene.penstock(staying, "cluster", "remove-node", old.id(), "--yes");
        retire(scene, old, fresh);
    }

    private static String[] addNode(Machine fresh) {
        return new String[] {
            "cluster", "add-node", fresh.id(), "--address", fresh.spec().httpAddress()
        };
    }

    /** Starts a node on a new machine, which waits to be added. From here on clients know it in place of the old one. */
    private static Machine startSuccessor(Scene scene, Machine old) throws Exception {
        Machine fresh = scene.strike(scene.cluster().addMachine());
        List<Machine> members = new ArrayList<>(scene.others(scene.strike(old)));
        members.add(fresh);
        scene.cluster().configure(members);
        scene.audience().moveTo(members.getFirst());
        fresh.startWith(List.of("PENSTOCK_NODE__JOIN=true"));
        scene.within(
                Duration.ofSeconds(30),
                fresh + " waited to be added",
                () -> scene.cluster().isHealthy(fresh, "live"));
        return fresh;
    }

    private static void retire(Scene scene, Machine old, Machine fresh) throws Exception {
        scene.awaitReady(fresh);
        scene.within(
                Duration.ofSeconds(30),
                "the removed " + old + " had ended",
                () -> !old.process().isAlive());
        old.disk().format();
    }
}

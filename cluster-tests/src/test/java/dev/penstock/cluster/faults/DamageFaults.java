package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import dev.penstock.cluster.machines.Shell;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;

/**
 * Files that are damaged, old or lost while a node is down. The node must end up as a full member, so each script then
 * kills the leader: the next one needs that node's vote and its log.
 */
final class DamageFaults {
    private static final String RAFT = "raft/.*/current/";

    /** The exit code of a node that doubts its disk or state. */
    private static final int HALTED = 70;

    private interface Damage {
        void apply(Machine machine, Random random) throws IOException;
    }

    private DamageFaults() {}

    static List<Fault> all() {
        return List.of(
                damage("damaged-raft-members", (node, random) -> flipAnyBit(node, RAFT + "raft-meta\\.conf", random)),
                damage("damaged-raft-term", (node, random) -> resetTerm(node)),
                damage("damaged-raft-log", (node, random) -> flipAnyBit(node, RAFT + "log_.*", random)),
                damage("truncated-raft-log", (node, random) -> halve(node, RAFT + "log_inprogress_.*")),
                damage("damaged-manifest", (node, random) -> halve(node, "machine/db/MANIFEST-.*")),
                new Fault("old-data-directory", Limits.FAIL_OVER, DamageFaults::restoreOldCopy),
                new Fault("lost-disk", Limits.FAIL_OVER, DamageFaults::loseDisk));
    }

    private static Fault damage(String name, Damage damage) {
        return new Fault(name, Limits.FAIL_OVER, scene -> {
            Machine victim = scene.strikeHard(scene.follower());
            victim.stop();
            damage.apply(victim, scene.random());
            startOrReplace(scene, victim);
            relyOn(scene, victim);
        });
    }

    /** A node may repair itself, also by way of a halt. If it refuses to start, it must tell the operator to replace it. */
    private static void startOrReplace(Scene scene, Machine victim) throws Exception {
        victim.start();
        scene.within(scene.cluster().ballast().copyTimeout(), victim + " was ready or refused to start", () -> {
            if (victim.process().isAlive()) {
                return scene.cluster().isHealthy(victim, "ready");
            }
            if (victim.process().exitCode() != HALTED) {
                return true;
            }
            victim.start();
            return false;
        });
        if (!victim.process().isAlive()) {
            String said = victim.process().logTail();
            if (!said.contains("--join")) {
                scene.report(
                        new Finding(Finding.Kind.STATUS, victim + " refuses to start, and names no remedy: " + said));
            }
            victim.disk().format();
            victim.start("--join");
        }
    }

    private static void flipAnyBit(Machine machine, String regex, Random random) throws IOException {
        File file = DataFiles.largest(machine, regex);
        DataFiles.flipBit(file, random.nextLong(file.length()));
    }

    private static void halve(Machine machine, String regex) throws IOException {
        File file = DataFiles.largest(machine, regex);
        DataFiles.truncate(file, file.length() / 2);
    }

    private static void resetTerm(Machine machine) throws IOException {
        Path file = DataFiles.largest(machine, RAFT + "raft-meta").toPath();
        Files.writeString(file, Files.readString(file).replaceFirst("(?m)^term=\\d+", "term=0"));
    }

    /** The node has forgotten entries that it had acknowledged to this leader. */
    private static void restoreOldCopy(Scene scene) throws Exception {
        Machine victim = scene.strikeHard(scene.follower());
        String data = victim.spec().dataDirectory().toString();
        victim.stop();
        Shell.run("cp", "-a", data, data + ".old");
        victim.start();
        scene.awaitReady(victim);
        scene.hold(Duration.ofSeconds(3));
        victim.stop();
        Shell.run("rm", "-r", data);
        Shell.run("mv", data + ".old", data);
        startOrReplace(scene, victim);
        relyOn(scene, victim);
    }

    private static void loseDisk(Scene scene) throws Exception {
        Machine victim = scene.strike(scene.follower());
        victim.kill();
        victim.disk().format();
        scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        victim.start("--join");
        relyOn(scene, victim);
    }

    private static void relyOn(Scene scene, Machine repaired) throws Exception {
        scene.awaitReady(repaired);
        scene.awaitContent();
        scene.strike(scene.leader()).kill();
        scene.awaitNewLeader(Duration.ofSeconds(10));
        scene.hold(Duration.ofSeconds(2));
        scene.leader().start();
    }
}

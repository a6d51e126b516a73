package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Hosts that lack something, or get it late. The matrix starts a node again that has ended, as the systemd unit does. */
final class HostFaults {
    /** A follower tries its login once a minute. */
    private static final Duration NEXT_TRIAL = Duration.ofSeconds(75);

    private HostFaults() {}

    static List<Fault> all() {
        return List.of(
                new Fault("node-without-login", Limits.failOvers(3), HostFaults::missNewPassword),
                new Fault("late-file", Limits.FAIL_OVER, HostFaults::writePasswordLate),
                new Fault("late-volumes", Limits.NO_MAJORITY, HostFaults::mountLate));
    }

    private static void writePasswordLate(Scene scene) throws Exception {
        Machine victim = scene.strikeHard(scene.leader());
        victim.kill();
        Path away = Files.move(passwordOf(victim), passwordOf(victim).resolveSibling("not-yet"));
        try {
            expectRefusal(victim, 2, passwordOf(victim) + " cannot be read");
            scene.expect(alert("node_unreachable").about(victim).at(scene.others(victim)));
        } finally {
            Files.move(away, passwordOf(victim));
        }
    }

    /** No node can tell the others that their cluster exists. */
    private static void mountLate(Scene scene) throws Exception {
        for (Machine machine : scene.all()) {
            scene.strikeHard(machine).kill();
            machine.disk().unmount();
        }
        try {
            for (Machine machine : scene.all()) {
                expectRefusal(machine, 1, "is not mounted");
            }
        } finally {
            for (Machine machine : scene.all()) {
                machine.disk().mount();
            }
        }
    }

    private static void expectRefusal(Machine machine, int exitCode, String cause) throws Exception {
        machine.start();
        assertThat(machine.process().awaitExit(Duration.ofMinutes(1))).isTrue();
        assertThat(machine.process().exitCode()).isEqualTo(exitCode);
        assertThat(machine.process().logTail()).contains(cause);
    }

    /** The follower has had no time to notice its password, and wins about half of the elections. */
    private static void missNewPassword(Scene scene) throws Exception {
        Machine forgotten = scene.strike(scene.follower());
        String present = Files.readString(passwordOf(forgotten));
        Files.writeString(passwordOf(forgotten), "the password before the last one");
        try {
            scene.strike(scene.leader()).kill();
            Machine fit = scene.otherFollower();
            scene.within(
                    Duration.ofSeconds(13),
                    fit + " led",
                    () -> scene.cluster().leaderKnownTo(fit).equals(fit.id()));
            scene.awaitChanges(fit, Duration.ofSeconds(2));
            scene.leader().start();
            Expectation named = alert("node_without_source").about(forgotten).at(fit);
            scene.within(
                    NEXT_TRIAL,
                    forgotten + " was named",
                    () -> named.isMetBy(scene.cluster().view(fit)));
            scene.expect(named);
        } finally {
            Files.writeString(passwordOf(forgotten), present);
        }
    }

    private static Path passwordOf(Machine machine) {
        return machine.spec().directory().resolve("password");
    }
}

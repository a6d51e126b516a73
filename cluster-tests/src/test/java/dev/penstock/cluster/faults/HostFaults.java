package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Hosts that lack what the others have. */
final class HostFaults {
    /** A follower tries its login once a minute. */
    private static final Duration NEXT_TRIAL = Duration.ofSeconds(75);

    private HostFaults() {}

    static List<Fault> all() {
        return List.of(new Fault("node-without-login", Limits.failOvers(3), HostFaults::missNewPassword));
    }

    /** The follower has had no time to notice its password, and wins about half of the elections. Later it is made the leader. */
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
            scene.penstock(List.of(fit), "cluster", "transfer-leader", forgotten.id());
            scene.awaitChanges(fit, Duration.ofSeconds(5));
        } finally {
            Files.writeString(passwordOf(forgotten), present);
        }
    }

    private static Path passwordOf(Machine machine) {
        return machine.spec().directory().resolve("password");
    }
}

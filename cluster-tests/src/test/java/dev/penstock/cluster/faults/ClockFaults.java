package dev.penstock.cluster.faults;

import static dev.penstock.cluster.faults.Expectation.alert;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Jumps of the leader's wall clock, made by libfaketime. No lease may end early or last for ever. */
final class ClockFaults {
    private ClockFaults() {}

    static List<Fault> all() {
        Optional<String> obstacle = library().isPresent() ? Optional.empty() : Optional.of("it needs libfaketime");
        return List.of(
                new Fault("leader-clock-ahead", Limits.FAIL_OVER, scene -> jump(scene, "+3600"))
                        .after(ClockFaults::prepare)
                        .unless(obstacle),
                new Fault("leader-clock-behind", Limits.FAIL_OVER, scene -> jump(scene, "-7200"))
                        .after(ClockFaults::prepare)
                        .unless(obstacle));
    }

    /** Debian has it below the directory of the architecture, others directly below the libraries. */
    private static Optional<File> library() {
        File[] architectures =
                Optional.ofNullable(new File("/usr/lib").listFiles()).orElse(new File[0]);
        return Stream.concat(Stream.of(new File("/usr/lib"), new File("/usr/lib64")), Stream.of(architectures))
                .map(directory -> new File(directory, "faketime/libfaketimeMT.so.1"))
                .filter(File::isFile)
                .findFirst();
    }

    /** Restarts a node with a clock that a file sets, and makes it the leader. */
    private static void prepare(Scene scene) throws Exception {
        Machine machine = scene.follower();
        setClock(machine, "+0");
        machine.stop();
        machine.startWith(List.of(
                "LD_PRELOAD=" + library().orElseThrow(),
                "FAKETIME_TIMESTAMP_FILE=" + clockFile(machine),
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1",
                "FAKETIME_FORCE_MONOTONIC_FIX=0",
                "NO_FAKE_STAT=1"));
        scene.awaitReady(machine);
        scene.awaitContent();
        scene.penstock(scene.all(), "cluster", "transfer-leader", machine.id());
    }

    private static void jump(Scene scene, String seconds) throws Exception {
        Machine victim = scene.strike(scene.leader());
        setClock(victim, seconds);
        scene.expect(alert("clock_differs").about(victim).at(scene.all()));
        scene.hold(Duration.ofSeconds(3));
        setClock(victim, "+0");
        scene.awaitContent();
        // The library makes the node slower, which would change the figures of later faults.
        victim.stop();
        victim.start();
    }

    private static Path clockFile(Machine machine) {
        return machine.spec().directory().resolve("clock");
    }

    private static void setClock(Machine machine, String seconds) throws IOException {
        Path next = Files.writeString(machine.spec().directory().resolve("clock.new"), seconds + "\n");
        Files.move(next, clockFile(machine), StandardCopyOption.ATOMIC_MOVE);
    }
}

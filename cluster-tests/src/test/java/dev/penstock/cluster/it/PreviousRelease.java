package dev.penstock.cluster.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.penstock.cluster.process.BrokerProgram;
import dev.penstock.cluster.process.ClusterPlan;
import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.testkit.Directories;
import dev.penstock.testkit.RunReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The program of an earlier release, which is built from its commit and kept in {@code target/releases}. Several threads or processes
 * may ask for the same release, because each builds in its own directory, and a program enters the cache by an atomic rename.
 */
record PreviousRelease(Path directory) {
    private static final int BUILD_TIMEOUT_MINUTES = 15;

    /** Git ends with 1 if it lacks the commit, and with 128 if it cannot read the repository. */
    private static final String FIND =
            "test -e \"$CHECKOUT/.git\" && git -C \"$CHECKOUT\" rev-parse --quiet --verify \"$COMMIT^{commit}\"";

    private static final String BUILD = """
            git -C "$CHECKOUT" archive --output "$PWD/source.tar" "$COMMIT"
            tar -x -f source.tar
            mvn -q -Dquick -Dmaven.buildNumber.skip -Dpenstock.commit="$COMMIT" -pl broker -am package
            mkdir program
            mv penstock broker/target/penstock.jar broker/target/lib program
            """;

    /** Builds the release unless the cache has it. Skips the test if the checkout lacks the commit. */
    static PreviousRelease of(Path checkout, String commit) throws IOException, InterruptedException {
        Path cache = Files.createDirectories(checkout.resolve("target/releases"));
        Path program = cache.resolve(commit);
        if (!Files.exists(program)) {
            new Build(checkout, commit, Files.createTempDirectory(cache, "build-")).into(program);
        }
        // With an empty record the launcher records no classes, which for a few starts takes longer than it saves.
        Files.write(program.resolve("penstock-" + Runtime.version().feature() + ".jsa"), new byte[0]);
        return new PreviousRelease(program);
    }

    /** The same node, run by the program of the release. */
    NodeSpec running(NodeSpec today) throws IOException {
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.set(command.size() - 1, directory.resolve("penstock").toString());
        return ClusterPlan.node(today.id(), today.httpPort(), today.raftPort(), today.directory(), command);
    }

    private record Build(Path checkout, String commit, Path work) {
        void into(Path program) throws IOException, InterruptedException {
            try {
                assumeTrue(run(FIND) != 1, RunReport.MISSING_RELEASE + commit);
                if (run(BUILD) != 0) {
                    throw failure("failed");
                }
                Files.move(work.resolve("program"), program, StandardCopyOption.ATOMIC_MOVE);
            } catch (IOException e) {
                // Another build of this release may have finished first.
                if (!Files.exists(program)) {
                    throw e;
                }
            } finally {
                Directories.delete(work);
            }
        }

        private int run(String script) throws IOException, InterruptedException {
            Process shell = new ProcessBuilder("env", "CHECKOUT=" + checkout, "COMMIT=" + commit, "sh", "-ec", script)
                    .directory(work.toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(work.resolve("build.log").toFile())
                    .start();
            if (!shell.waitFor(BUILD_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
                shell.descendants().forEach(ProcessHandle::destroyForcibly);
                shell.destroyForcibly().waitFor();
                throw failure("took more than " + BUILD_TIMEOUT_MINUTES + " minutes");
            }
            return shell.exitValue();
        }

        private IOException failure(String what) throws IOException {
            return new IOException("The build of the release " + commit + " " + what + ":\n"
                    + Files.readString(work.resolve("build.log")));
        }
    }
}

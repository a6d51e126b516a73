package dev.penstock.cluster.it;

import dev.penstock.cluster.process.BrokerProgram;
import dev.penstock.cluster.process.ClusterPlan;
import dev.penstock.cluster.process.NodeSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/**
 * The packaged program of an earlier release: its own jars as they were ({@code src/test/release}), with the libraries of
 * this build beside them.
 */
final class PreviousRelease {

    /** Where today's program and its libraries are. */
    private final Path root;

    private final Path directory;

    private PreviousRelease(Path root, Path directory) {
        this.root = root;
        this.directory = directory;
    }

    /** @param commit of the release, as its directory is named */
    static PreviousRelease unpack(String commit) throws IOException {
        Path root = Objects.requireNonNull(launcher(BrokerProgram.command()).getParent());
        PreviousRelease release = new PreviousRelease(root, root.resolve("cluster-tests/target/release-" + commit));
        release.fill(root.resolve("cluster-tests/src/test/release").resolve(commit));
        release.recordNoClasses();
        return release;
    }

    private static Path launcher(List<String> command) {
        return Path.of(command.get(command.size() - 1));
    }

    private void fill(Path stored) throws IOException {
        Files.createDirectories(directory.resolve("lib"));
        for (String own : List.of("penstock", "penstock.jar")) {
            copy(stored.resolve(own), directory.resolve(own));
        }
        for (String library : libraries(stored.resolve("penstock.jar"))) {
            Path own = stored.resolve(library);
            // The build may have put a version there that today's program does not use.
            if (!Files.exists(directory.resolve(library))) {
                copy(Files.exists(own) ? own : ofThisBuild(Path.of(library)), directory.resolve(library));
            }
        }
    }

    /** An empty record has the launcher make none: for a few starts that takes longer than it saves. */
    private void recordNoClasses() throws IOException {
        Files.write(directory.resolve("penstock-" + Runtime.version().feature() + ".jsa"), new byte[0]);
    }

    private static void copy(Path from, Path to) throws IOException {
        if (!Files.exists(to)) {
            Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    private static List<String> libraries(Path jar) throws IOException {
        try (JarFile file = new JarFile(jar.toFile())) {
            String classPath = file.getManifest().getMainAttributes().getValue("Class-Path");
            return List.of(classPath.split(" ", -1));
        }
    }

    /** The library with the same version; the name of RocksDB's jar also has the platform. */
    private Path ofThisBuild(Path library) throws IOException {
        String name = String.valueOf(library.getFileName()).replaceFirst("(rocksdbjni-[0-9.]+)-.*", "$1");
        Path build = root.resolve("broker/target/lib");
        try (Stream<Path> files = Files.list(build)) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith(name))
                    .findFirst()
                    .orElseThrow(
                            () -> new IOException(
                                    "the release needs " + name + ", which is not in " + build
                                            + " any more: have cluster-tests/pom.xml copy that version (see the README beside the release)"));
        }
    }

    /** The same node, run by the program of the release. */
    NodeSpec running(NodeSpec today) throws IOException {
        List<String> command = new ArrayList<>(BrokerProgram.command());
        command.set(command.size() - 1, directory.resolve("penstock").toString());
        return ClusterPlan.node(today.id(), today.httpPort(), today.raftPort(), today.directory(), command);
    }
}

package dev.penstock.cluster.it;

import dev.penstock.local.process.FileTrees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A project for Node.js, which is usually copied below {@code target} and installed there. Thread-safe. */
public final class NpmProject {
    /** Unmodified clients for SQS, and the public library for webhooks. */
    public static final NpmProject SQS_CLIENTS =
            new NpmProject(Path.of("src/test/javascript"), Path.of("target/javascript"));

    public static final NpmProject TYPESCRIPT_CLIENT =
            new NpmProject(Path.of("../client/typescript"), Path.of("target/typescript"), "npm", "run", "compile");

    static final NpmProject TYPESCRIPT_EXAMPLE =
            new NpmProject(Path.of("../examples/typescript"), Path.of("target/typescript-example"));

    /** Generating the client needs no schema engine, which Prisma would download. */
    static final NpmProject PRISMA_EXAMPLE = new NpmProject(
            Path.of("../examples/prisma"),
            Path.of("target/prisma-example"),
            "env",
            "CHECKPOINT_DISABLE=1",
            "PRISMA_SCHEMA_ENGINE_BINARY=/bin/true",
            "node_modules/.bin/prisma",
            "generate");

    public static final NpmProject PULSE_CLIENT =
            new NpmProject(Path.of("src/test/pulse"), Path.of("target/pulse"), "npm", "run", "generate");

    static final NpmProject GENERATED_CLIENTS =
            new NpmProject(Path.of("src/test/generated"), Path.of("target/generated-clients"));

    /** Its tests read the sources and the jars of the broker, so it is installed where it is. */
    public static final NpmProject CONSOLE = new NpmProject(Path.of("../broker"), Path.of("../broker"));

    private static final Set<String> NOT_SOURCES = Set.of("node_modules", "build", "dist");
    private static final String LOCK = "package-lock.json";

    /** Only a command that hangs takes this long. */
    private static final Duration PATIENCE = Duration.ofMinutes(30);

    private final Path sources;
    private final Path directory;
    private final String[] build;
    private boolean installed;

    /** @param build command that makes of the sources what runs; empty if they run as they are */
    private NpmProject(Path sources, Path directory, String... build) {
        this.sources = sources;
        this.directory = directory;
        this.build = build;
    }

    /** Why no JavaScript can run here, if so. */
    public static Optional<String> missing() {
        List<String> missing = Stream.of("node", "npm")
                .filter(program -> !isInstalled(program))
                .toList();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("not installed: " + String.join(", ", missing)
                        + "; the JavaScript clients need Node.js 26 or newer with npm");
    }

    static boolean isInstalled(String program) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    Path directory() {
        return directory;
    }

    /** Returns this project for its own sources, and else one in a directory of its own for those of a release. */
    NpmProject from(Path version) {
        return version.equals(sources.toAbsolutePath().normalize())
                ? this
                : new NpmProject(version, Path.of(directory + "-released"), build);
    }

    /** Installs what {@code package-lock.json} names, unless an earlier run did, and builds the project. */
    public synchronized void install() throws IOException, InterruptedException {
        if (installed) {
            return;
        }
        Path lock = directory.resolve(LOCK);
        boolean isCopy = !directory.equals(sources);
        // Only the lock file of a copy tells what an earlier run has installed.
        boolean current = isCopy
                && Files.isRegularFile(directory.resolve("node_modules/.package-lock.json"))
                && Files.exists(lock)
                && Files.mismatch(lock, sources.resolve(LOCK)) < 0;
        if (isCopy) {
            copySources();
        }
        if (!current) {
            run("npm", "ci", "--ignore-scripts", "--no-audit", "--no-fund");
        }
        if (build.length > 0) {
            run(build);
        }
        installed = true;
    }

    /** Installs the project, and copies our client into it. */
    synchronized void installWithClient() throws IOException, InterruptedException {
        if (installed) {
            return;
        }
        TYPESCRIPT_CLIENT.install();
        install();
        Path copy = Files.createDirectories(directory.resolve("node_modules/penstock-client"));
        TYPESCRIPT_CLIENT.runAlone(
                "cp", "-R", "package.json", "dist", copy.toAbsolutePath().toString());
    }

    /** Files that were deleted from the sources go too. */
    private void copySources() throws IOException {
        Files.createDirectories(directory);
        for (Path old : sourcesIn(directory)) {
            FileTrees.delete(old);
        }
        for (Path child : sourcesIn(sources)) {
            try (Stream<Path> files = Files.walk(child)) {
                for (Path file : files.toList()) {
                    Files.copy(file, directory.resolve(sources.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
    }

    static List<Path> sourcesIn(Path parent) throws IOException {
        try (Stream<Path> children = Files.list(parent)) {
            return children.filter(
                            child -> !NOT_SOURCES.contains(child.getFileName().toString()))
                    .toList();
        }
    }

    /** Runs a command in the project. Throws with its output if it fails. */
    public void run(String... command) throws IOException, InterruptedException {
        runIn(directory, command);
    }

    /** For commands that copy the built files or write them again, as {@code npm pack} does. */
    synchronized void runAlone(String... command) throws IOException, InterruptedException {
        run(command);
    }

    /** Runs a command in any directory. Throws with its output if it fails. */
    static void runIn(Path directory, String... command) throws IOException, InterruptedException {
        Path log = Files.createTempFile(Path.of("target"), "npm-", ".log");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        String what = String.join(" ", command) + " in " + directory;
        if (!process.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly().waitFor();
            throw new IOException(
                    what + " was killed after " + PATIENCE.toMinutes() + " minutes: " + Files.readString(log));
        }
        if (process.exitValue() != 0) {
            throw new IOException(what + " exited with " + process.exitValue() + ": " + Files.readString(log));
        }
        Files.delete(log);
    }
}

package dev.penstock.broker.node;

import dev.penstock.base.config.NodeConfig;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.storage.archive.Scratch;
import dev.penstock.storage.codec.ZstdLibrary;
import dev.penstock.storage.kv.rocks.RocksLibrary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where libraries unpack their native parts: {@code tmp} in the data directory, emptied at each start, and {@code native} for
 * RocksDB's, which is large and kept. By themselves they would use the system's directory for temporary files and clean up at
 * an orderly end only, so that a node that was killed, or stopped itself, left 15 MB there each time. Used by the starting
 * thread, once the data directory is locked and before anything native is loaded.
 */
final class ScratchDirectory {

    /** Properties of both copies of Netty. {@code java.io.tmpdir} is read too early to be set here. */
    private static final List<String> PROPERTIES =
            List.of("io.netty.native.workdir", "org.apache.ratis.thirdparty.io.netty.native.workdir");

    private ScratchDirectory() {}

    static void use(Path dataDirectory) throws StartRefused {
        try {
            Path scratch = empty(dataDirectory);
            PROPERTIES.forEach(property -> System.setProperty(property, scratch.toString()));
        } catch (IOException e) {
            throw refusal(dataDirectory.resolve("tmp"), e);
        }
    }

    /** Loads the libraries of the store. Writes 15 MB at the first start of a version, 1 MB at others. */
    static void loadLibraries(Path dataDirectory) throws StartRefused {
        try {
            RocksLibrary.loadFrom(dataDirectory.resolve("native").toAbsolutePath());
            ZstdLibrary.loadFrom(dataDirectory.resolve("tmp").toAbsolutePath());
        } catch (IOException | LinkageError e) {
            // The error also means a file system that is mounted noexec.
            throw refusal(dataDirectory, e);
        }
    }

    static Scratch of(NodeConfig config) {
        return new Scratch(config.node().dataDir().resolve("tmp"));
    }

    private static StartRefused refusal(Path directory, Throwable cause) {
        return new StartRefused(
                Reason.UNWRITABLE,
                "The directory " + directory + " cannot be used (" + cause
                        + "): give this process's user the right to write and to execute there.",
                cause);
    }

    /** Keeps the directory itself: a full disk may have no room for another one. */
    static Path empty(Path dataDirectory) throws IOException {
        Path scratch = dataDirectory.resolve("tmp").toAbsolutePath();
        if (Files.exists(scratch)) {
            deleteAllIn(scratch);
            return scratch;
        }
        return Files.createDirectory(scratch);
    }

    private static void deleteAllIn(Path directory) throws IOException {
        List<Path> deepestFirst;
        try (Stream<Path> files = Files.walk(directory)) {
            deepestFirst = files.filter(file -> !file.equals(directory))
                    .sorted(Comparator.reverseOrder())
                    .toList();
        }
        for (Path file : deepestFirst) {
            Files.delete(file);
        }
    }
}

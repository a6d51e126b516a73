package dev.penstock.broker.cli.setup;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Writes files with secrets below a directory, which only their owner can read. */
public final class NewFiles {

    private final Path directory;

    private NewFiles(Path directory) {
        this.directory = directory;
    }

    /**
     * Writes all files or none, replaces none, and returns their paths.
     *
     * @param contents by name, relative to the directory
     */
    public static List<Path> write(Path directory, Map<String, String> contents) {
        Map<Path, String> files = new LinkedHashMap<>();
        contents.forEach((name, text) -> files.put(directory.resolve(name), text));
        new NewFiles(directory).writeAll(files);
        return List.copyOf(files.keySet());
    }

    private void writeAll(Map<Path, String> files) {
        for (Path file : files.keySet()) {
            if (Files.exists(file)) {
                throw existing(file);
            }
        }
        makeDirectories(files.keySet());
        List<Path> written = new ArrayList<>();
        try {
            for (Map.Entry<Path, String> file : files.entrySet()) {
                // Created with its mode, so that others can never read it.
                Files.createFile(
                        file.getKey(),
                        PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
                written.add(file.getKey());
                Files.writeString(file.getKey(), file.getValue());
            }
        } catch (FileAlreadyExistsException e) {
            removeAll(written);
            throw existing(Path.of(e.getFile()));
        } catch (IOException e) {
            removeAll(written);
            throw notWritable(e);
        }
    }

    private void makeDirectories(Set<Path> files) {
        try {
            for (Path file : files) {
                Files.createDirectories(file.resolveSibling(""));
            }
        } catch (IOException e) {
            throw notWritable(e);
        }
    }

    private CommandFailed notWritable(IOException e) {
        return new CommandFailed(
                ExitCode.FAILURE,
                "cannot write to " + directory + " (" + e.getClass().getSimpleName() + ")",
                "make it a writable directory, or choose another with --dir");
    }

    private static CommandFailed existing(Path file) {
        return new CommandFailed(
                ExitCode.CONFLICT,
                file + " already exists, and may be the only copy of a cluster's secrets; nothing was written",
                "choose another directory with --dir, or move it away");
    }

    private static void removeAll(List<Path> files) {
        for (Path file : files) {
            try {
                Files.deleteIfExists(file);
            } catch (IOException e) {
                throw new CommandFailed(ExitCode.FAILURE, "cannot remove " + file + " again", "remove it by hand");
            }
        }
    }
}

package dev.penstock.storage.archive;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** A directory for the files that are being built or read. They have no name there, so even a crash leaves none behind. */
public record Scratch(Path directory) {

    public static Scratch ofThisMachine() {
        return new Scratch(Path.of(System.getProperty("java.io.tmpdir")));
    }

    FileChannel open() throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory, "penstock-archive", ""),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }
}

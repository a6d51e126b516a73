package dev.penstock.broker.features.verification.compare;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Makes files that no crash leaves behind, because Linux and macOS remove their names at once. Stateless. */
final class ScratchFile {

    private ScratchFile() {}

    static FileChannel open(Path directory) throws IOException {
        return FileChannel.open(
                Files.createTempFile(directory, "verify", ".tmp"),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
    }
}

package dev.penstock.storage.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DirectoryTargetTest extends TargetContract {

    @TempDir
    Path directory;

    @Override
    protected DirectoryTarget target() {
        return new DirectoryTarget(directory.resolve("my backups/shop"));
    }

    @Test
    void shouldCreateADirectoryThatOnlyItsOwnerReads() throws IOException {
        target().write("data/a", new byte[1]);

        assertThat(Files.getPosixFilePermissions(target().root()))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void shouldNameAFileThatIsInTheWay() throws IOException {
        Files.createFile(directory.resolve("my backups"));

        assertThatThrownBy(() -> target().write("data/a", new byte[1]))
                .hasMessageEndingWith("my backups is not a directory");
    }
}

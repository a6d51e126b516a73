package dev.penstock.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeRecordTest {
    private static final String SYSTEM = "20 1 8:1 / / rw - ext4 /dev/sda1 rw";

    private Path data;
    private Path file;

    @BeforeEach
    void place(@TempDir Path directory) throws IOException {
        data = directory.toRealPath().resolve("the disk/data");
        file = directory.toRealPath().resolve("penstock.volume");
    }

    private static String mount(String inside, Path point) {
        return "30 20 8:17 %s %s rw - ext4 /dev/sdb1 rw"
                .formatted(inside.replace(" ", "\\040"), point.toString().replace(" ", "\\040"));
    }

    private VolumeRecord with(String... mounts) {
        return new VolumeRecord(file, data, new Mounts(List.of(mounts)));
    }

    private void write(VolumeRecord record) {
        record.write(new DurableFiles(Fsync.DISK));
    }

    @Test
    void shouldRefuseAnEmptyDirectoryOnlyWhileItsVolumeIsMissing() throws Exception {
        VolumeRecord mounted = with(SYSTEM, mount("/", data.getParent()));
        write(mounted);

        assertThatThrownBy(with(SYSTEM)::requireMounted)
                .hasMessageContainingAll("is not mounted", data.toString(), file.toString());
        assertThatCode(mounted::requireMounted).doesNotThrowAnyException();
        assertThat(data).doesNotExist();
    }

    @Test
    void shouldNoteTheVolumeInTheNextFileIfTheFirstCannotBeCreated() {
        List<Path> files = List.of(file.resolveSibling("missing/n1.volume"), file);
        write(VolumeRecord.inFirstOf(files, data, new Mounts(List.of(SYSTEM, mount("/penstock", data)))));

        Mounts late = new Mounts(List.of(SYSTEM, mount("/mnt/disk/penstock", data)));

        assertThatThrownBy(VolumeRecord.inFirstOf(files, data, late)::requireMounted)
                .hasMessageContainingAll("is not mounted", file.toString());
    }

    @Test
    void shouldRefuseOnlyAFirstStartOnAVolumeThatCannotBeNoted() throws Exception {
        Mounts mounts = new Mounts(List.of(SYSTEM, mount("/", data)));
        Path unwritable = file.resolveSibling("missing/n1.volume");

        assertThatThrownBy(new VolumeRecord(unwritable, data, mounts)::requireRecordable)
                .hasMessageContaining("node.marker_dir");

        new VolumeRecord(file, data, mounts).requireRecordable();
        new VolumeRecord(data.resolve("n1.volume"), data, mounts).requireRecordable();
        new VolumeRecord(unwritable, data, new Mounts(List.of(SYSTEM))).requireRecordable();
        Files.createFile(Files.createDirectories(data).resolve("identity"));
        new VolumeRecord(unwritable, data, mounts).requireRecordable();
    }

    @Test
    void shouldSeeThroughTheBindMountThatSystemdPutsOnTheDirectory() {
        write(with(SYSTEM, mount("/", data), mount("/", data)));

        assertThatThrownBy(with(SYSTEM, mount(data.toString(), data))::requireMounted)
                .isInstanceOf(StartRefused.class);
    }

    @Test
    void shouldFollowDataThatWasMovedOffItsVolume() throws Exception {
        write(with(SYSTEM, mount("/", data)));
        Path identity = Files.createFile(Files.createDirectories(data).resolve("identity"));

        with(SYSTEM).requireMounted();
        write(with(SYSTEM));
        Files.delete(identity);

        assertThatCode(with(SYSTEM)::requireMounted).doesNotThrowAnyException();
    }

    @Test
    void shouldWriteNothingWithoutAVolumeOrWithoutAListOfMounts() {
        write(with(SYSTEM));
        write(with());

        assertThat(file).doesNotExist();
    }
}

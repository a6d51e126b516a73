package dev.penstock.raft.disk;

import dev.penstock.raft.disk.StartRefused.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers outside the data directory that it lies on a volume. While that is not mounted, the directory looks new. Other nodes would say that
 * their cluster exists, but a single node has none, and after a power cut all nodes may lack their volumes at once. A directory that an operator
 * has emptied is still on its volume, and so starts as a new one. Used by the starting thread.
 */
public record VolumeRecord(Path file, Path dataDir, Mounts mounts) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeRecord.class);

    /** Refuses a directory without data that is not where the last start has found it. Changes nothing. */
    public void requireMounted() throws StartRefused {
        Optional<Mounts.Place> now = mounts.of(dataDir);
        List<String> noted = read();
        boolean isOfThisDirectory = noted.size() == 2 && noted.get(0).equals(dataDir.toString());
        if (isOfThisDirectory
                && now.isPresent()
                && !noted.equals(linesFor(now.get()))
                && !DataDirectory.hasData(dataDir)) {
            throw new StartRefused(
                    Reason.WIPED,
                    "The volume that held the data directory " + dataDir
                            + " at the last start is not mounted: mount it. If it is gone for good," + " delete " + file
                            + ".");
        }
    }

    /** Notes where the directory is, which has an identity. A node whose file cannot be written starts all the same. */
    public void write(DurableFiles files) {
        Optional<Mounts.Place> now = mounts.of(dataDir);
        if (now.isEmpty() || read().equals(linesFor(now.get()))) {
            return;
        }
        boolean isOnVolume = mounts.of(file)
                .filter(own -> !own.mountPoint().equals(now.get().mountPoint()))
                .isPresent();
        try {
            if (isOnVolume || Files.exists(file)) {
                files.replace(file, String.join("\n", linesFor(now.get())).getBytes(StandardCharsets.UTF_8));
            }
        } catch (IOException e) {
            LOG.info(
                    "Cannot write {}, so a start without the volume of the data directory would look like a first start."
                            + " If that volume can be mounted late, set node.marker_dir to a directory that can be written ({})",
                    file,
                    e.toString());
        }
    }

    private List<String> linesFor(Mounts.Place place) {
        return List.of(dataDir.toString(), place.inside().toString());
    }

    private List<String> read() {
        try {
            return Files.readAllLines(file);
        } catch (IOException none) {
            return List.of();
        }
    }
}

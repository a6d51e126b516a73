package dev.penstock.raft.disk;

import dev.penstock.raft.disk.StartRefused.Reason;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers outside the data directory that it lies on a volume. While that is not mounted, the directory looks new. Other nodes would say that
 * their cluster exists, but a single node has none, and after a power cut all nodes may lack their volumes at once. A directory that an operator
 * has emptied is still on its volume, and so starts as a new one. Used by the starting thread.
 */
public record VolumeRecord(Path file, Path dataDir, Mounts mounts) {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeRecord.class);

    /**
     * Returns the record in the first of these files that exists, or else in the first that can be created. A container's configuration may
     * be read-only, but its own file system outlasts a restart.
     */
    public static VolumeRecord inFirstOf(List<Path> files, Path dataDir, Mounts mounts) {
        Path file = Stream.concat(
                        files.stream().filter(Files::exists), files.stream().filter(VolumeRecord::canCreate))
                .findFirst()
                .orElse(files.getFirst());
        return new VolumeRecord(file, dataDir, mounts);
    }

    private static boolean canCreate(Path file) {
        Path directory = file.getParent();
        return directory != null && Files.isDirectory(directory) && Files.isWritable(directory);
    }

    /** Refuses the first start of a node that has no others to ask, if it could not tell that start from one without its volume. */
    public void requireRecordable() throws StartRefused {
        if (isOnVolume() && !Files.exists(file) && !canCreate(file) && !DataDirectory.hasData(dataDir)) {
            throw new StartRefused(
                    Reason.UNWRITABLE,
                    "The data directory " + dataDir + " is empty, and this single node cannot tell a first start from a"
                            + " missing volume, because it cannot write " + file
                            + ". If it has had data, mount that volume."
                            + " Otherwise set node.marker_dir to a directory outside the volume that can be written, or to "
                            + dataDir + " if the node is never started without its volume.");
        }
    }

    private boolean isOnVolume() {
        return mounts.of(dataDir)
                .flatMap(data -> mounts.of(file).filter(own -> !own.mountPoint().equals(data.mountPoint())))
                .isPresent();
    }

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
        try {
            if (isOnVolume() || Files.exists(file)) {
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

package dev.penstock.storage.backup;

import dev.penstock.storage.kv.rocks.DirectorySync;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Keeps files in a directory. If it creates the directory, only the owner can read it, because it has rows.
 *
 * @param anchor a file without which nothing is written, and no folder is created
 */
public record DirectoryTarget(Path root, Optional<String> anchor) implements BackupTarget {

    public DirectoryTarget {
        root = root.toAbsolutePath().normalize();
    }

    public DirectoryTarget(Path root) {
        this(root, Optional.empty());
    }

    @Override
    public DirectoryTarget beside(String existingFile) {
        return new DirectoryTarget(root, Optional.of(existingFile));
    }

    private interface Content {
        void writeTo(Path file) throws IOException;
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        put(name, file -> Files.write(file, content));
    }

    @Override
    public void upload(String name, FileChannel content) throws IOException {
        put(name, file -> Files.copy(Channels.newInputStream(content.position(0)), file));
    }

    private void put(String name, Content content) throws IOException {
        Path file = root.resolve(name);
        Path unfinished = root.resolve(name + "." + UUID.randomUUID() + ".tmp");
        try {
            if (anchor.isPresent() && !has(anchor.get())) {
                throw new IOException(root + " no longer has " + anchor.get() + "; check that it is mounted");
            }
            create(parentOf(file));
            try {
                content.writeTo(unfinished);
                DirectorySync.sync(unfinished);
                Files.move(unfinished, file, StandardCopyOption.ATOMIC_MOVE);
            } finally {
                Files.deleteIfExists(unfinished);
            }
            DirectorySync.sync(parentOf(file));
        } catch (IOException e) {
            throw failure("write", file, e);
        }
    }

    private void create(Path directory) throws IOException {
        if (Files.isDirectory(directory)) {
            return;
        }
        create(parentOf(directory));
        if (directory.equals(root)) {
            Files.createDirectories(
                    root, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
        } else {
            Files.createDirectories(directory);
        }
        DirectorySync.sync(parentOf(directory));
    }

    @Override
    public Optional<byte[]> read(String name) throws IOException {
        Path file = root.resolve(name);
        try {
            if (Files.size(file) > MAX_FILE_BYTES) {
                throw new IOException("it has more than " + MAX_FILE_BYTES + " bytes");
            }
            return Optional.of(Files.readAllBytes(file));
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            throw failure("read", file, e);
        }
    }

    @Override
    public boolean download(String name, OutputStream out) throws IOException {
        try {
            Files.copy(root.resolve(name), out);
            return true;
        } catch (NoSuchFileException e) {
            return false;
        } catch (IOException e) {
            throw failure("read", root.resolve(name), e);
        }
    }

    @Override
    public boolean has(String name) {
        return Files.exists(root.resolve(name));
    }

    @Override
    public void probe() throws IOException {
        Path nearest = root;
        while (!Files.exists(nearest)) {
            nearest = parentOf(nearest);
        }
        if (!Files.isDirectory(nearest) || !Files.isWritable(nearest)) {
            throw new IOException(
                    "cannot write " + root + ": " + nearest + " is no directory in which this user may write");
        }
    }

    /** A directory that does not exist yet is not created for this. */
    @Override
    public void rehearse(String name) throws IOException {
        if (Files.isDirectory(root)) {
            String passing = "test." + UUID.randomUUID() + ".tmp";
            write(passing, new byte[1]);
            try {
                if (read(passing).isEmpty()) {
                    throw new IOException(root + " does not keep a file that is written there");
                }
            } finally {
                delete(passing);
            }
        }
    }

    @Override
    public Map<String, Long> list(String folder) throws IOException {
        Map<String, Long> sizes = new TreeMap<>();
        forEachName(folder, name -> sizes.put(name, sizeOf(name)));
        return sizes;
    }

    /** Reads all names of the folder, but holds no more than the limit. */
    @Override
    public List<Listed> list(String prefix, String after, int limit) throws IOException {
        NavigableSet<String> names = new TreeSet<>();
        forEachName(prefix.substring(0, prefix.lastIndexOf('/') + 1), name -> {
            if (name.startsWith(prefix) && name.compareTo(after) > 0 && names.add(name) && names.size() > limit) {
                names.removeLast();
            }
        });
        return names.stream().map(name -> new Listed(name, sizeOf(name), false)).toList();
    }

    /** Returns 0 if another process has just removed the file. */
    public long sizeOf(String name) {
        return root.resolve(name).toFile().length();
    }

    /** Gives the whole names of the files in a folder, in no order. */
    public void forEachName(String folder, Consumer<String> names) throws IOException {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(root.resolve(folder))) {
            files.forEach(file -> names.accept(folder + file.getFileName()));
        } catch (NoSuchFileException e) {
            // A folder appears with its first file.
        } catch (IOException e) {
            throw failure("list", root.resolve(folder), e);
        }
    }

    /** Returns when a folder last gained or lost a file, or the empty text if that is not known. No program can set this time, so a copy has another. */
    public String changedAt(String folder) {
        try {
            return Files.getAttribute(root.resolve(folder), "unix:ctime").toString();
        } catch (IOException | UnsupportedOperationException unknown) {
            return "";
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Path file = root.resolve(name);
        try {
            if (Files.deleteIfExists(file)) {
                DirectorySync.sync(parentOf(file));
            }
        } catch (IOException e) {
            throw failure("delete", file, e);
        }
    }

    private static Path parentOf(Path path) {
        return Objects.requireNonNull(path.getParent());
    }

    private static IOException failure(String verb, Path path, IOException cause) {
        String reason = cause.getMessage();
        if (cause instanceof AccessDeniedException) {
            reason = "this user has no permission";
        } else if (cause instanceof FileAlreadyExistsException || cause instanceof NotDirectoryException) {
            reason += " is not a directory";
        }
        return new IOException("cannot " + verb + " " + path + ": " + reason, cause);
    }

    @Override
    public String toString() {
        return root.toString();
    }
}

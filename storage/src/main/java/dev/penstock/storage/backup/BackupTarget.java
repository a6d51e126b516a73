package dev.penstock.storage.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where backups or archives are kept. A file has a name such as {@code data/abc}, and appears as a whole or not at all. The text of {@code
 * toString} names the target and has no secret. Several threads may read at once, and one at a time may write.
 */
public interface BackupTarget extends AutoCloseable {

    /** Limit of one file. The manifest of a log of 3 TiB fits, and so does a page that ends with the largest batch. */
    int MAX_FILE_BYTES = 72 << 20;

    /** @param mayBeCold true if its class of storage needs a restore before it can be read, which it may have had */
    record Listed(String name, long bytes, boolean mayBeCold) {}

    /** The file exists, but a lifecycle rule has moved it to where it cannot be read before a restore. */
    final class InColdStorage extends IOException {

        private static final long serialVersionUID = 1L;

        public InColdStorage(String message, Throwable cause) {
            super(message, cause);
        }
    }

    /** Creates or replaces the file, which is durable on return. */
    void write(String name, byte[] content) throws IOException;

    /** Empty if there is no such file. */
    Optional<byte[]> read(String name) throws IOException;

    /** Does what {@link #write} does, for a file of any size. It needs memory only for a part. */
    void upload(String name, FileChannel content) throws IOException;

    /** Copies a file of any size, and needs memory only for a part. Returns false if there is no such file. */
    boolean download(String name, OutputStream out) throws IOException;

    boolean has(String name) throws IOException;

    /** Throws if files could not be written. It leaves none behind. */
    void probe() throws IOException;

    /**
     * Writes a tiny file, and throws unless it can be found and read in each way that an archive needs.
     *
     * @param name for the file, if the target may lack the permission to delete it
     */
    void rehearse(String name) throws IOException;

    /** Returns whether the target itself states the size and the checksum of this content for a file. If not, only reading it can tell. */
    default boolean reports(String name, FileChannel content) throws IOException {
        return false;
    }

    /** Returns the same target for writes that must create nothing in another place that takes its name, as the directory beneath a mount does. */
    default BackupTarget beside(String existingFile) {
        return this;
    }

    /** Returns the sizes of the files in a folder such as {@code data/}, by their whole names. */
    Map<String, Long> list(String folder) throws IOException;

    /** Returns in order the first files whose names have a prefix and sort after a text. They are fewer than the limit only at the end. */
    List<Listed> list(String prefix, String after, int limit) throws IOException;

    /** Throws {@link InColdStorage} if a reading of the file would. */
    default void requireWarm(String name) throws IOException {}

    /** A missing file is no error. */
    void delete(String name) throws IOException;

    @Override
    default void close() {}
}

package dev.penstock.storage.backup;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.util.Map;
import java.util.Optional;

/**
 * Where backups or archives are kept. A file has a name such as {@code data/abc}, and appears as a whole or not at all. The text of {@code
 * toString} names the target and has no secret. Used by one thread at a time.
 */
public interface BackupTarget extends AutoCloseable {

    /** Limit of one file. The manifest of a log of 3 TiB fits, and so does a page that ends with the largest batch. */
    int MAX_FILE_BYTES = 72 << 20;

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

    /** Returns the sizes of the files in a folder such as {@code data/}, by their whole names. */
    Map<String, Long> list(String folder) throws IOException;

    /** A missing file is no error. */
    void delete(String name) throws IOException;

    @Override
    default void close() {}
}

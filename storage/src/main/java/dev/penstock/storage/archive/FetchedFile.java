package dev.penstock.storage.archive;

import java.io.Closeable;
import java.io.IOException;

/** The checked copies of the two files of a range, ready to be read. */
public record FetchedFile(IndexReader index, FileReader lines) implements Closeable {

    /** Downloads several ranges at once. The caller closes each that it takes. */
    public static Walk<FetchedFile> of(Archive archive, Walk<ArchiveFile> files) {
        return files.ahead(file -> of(archive, file), ArchiveFile::bytes);
    }

    private static FetchedFile of(Archive archive, ArchiveFile file) throws IOException {
        IndexReader index = new IndexReader(archive, file);
        try {
            return new FetchedFile(index, new FileReader(archive, file));
        } catch (IOException | RuntimeException e) {
            index.close();
            throw e;
        }
    }

    @Override
    public void close() throws IOException {
        try (index) {
            lines.close();
        }
    }
}

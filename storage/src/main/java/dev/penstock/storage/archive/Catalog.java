package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.backup.DirectoryTarget;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** Searches the names of the descriptions in a target, without holding all of them. Offsets are as clients know them. One thread. */
sealed interface Catalog permits BucketCatalog, DirectoryCatalog {

    /** S3 gives this many names for one request. */
    int PAGE = 1_000;

    /** Does no IO. */
    static Catalog of(BackupTarget target) {
        return target instanceof DirectoryTarget directory
                ? new DirectoryCatalog(directory)
                : new BucketCatalog(target);
    }

    /** Returns those that have a description, sorted. */
    Set<String> histories() throws IOException;

    /** @param history one of {@link #histories} */
    FileName first(String history) throws IOException;

    /** @param history one of {@link #histories} */
    FileName last(String history) throws IOException;

    /** Returns the next ranges that begin at or after an offset, rising. They can be fewer than the limit, but are none only at the end. */
    List<FileName> from(String history, long offset, int limit) throws IOException;

    /**
     * Returns the last ranges that begin at or before an offset, rising. They can be fewer than the limit, but are none only at the beginning.
     *
     * @param limit at least 2
     * @param width a guess of the number of offsets in a range
     */
    List<FileName> upTo(String history, long offset, int limit, long width) throws IOException;

    Listing listing(FileName.Kind kind);

    /** Returns the size of the files of these ranges. Throws if one is missing or in cold storage. */
    long bytesOf(Walk<FileName> ranges, Walk.Step<FileName, ArchiveFile> describe) throws IOException;

    void add(ArchiveFile file) throws IOException;
}

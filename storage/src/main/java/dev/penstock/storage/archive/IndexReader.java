package dev.penstock.storage.archive;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.TableVersionCodec;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.model.StreamTables;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the index of one range, from its first batch to its last. One thread. */
public final class IndexReader implements Closeable {

    private final ArchiveFile file;
    private final DataInputStream in;
    private final List<StreamTables.Stored> versions = new ArrayList<>();
    private long offset;

    public IndexReader(Archive archive, ArchiveFile file) throws IOException {
        this.file = file;
        this.in = archive.fetch(file.index());
        this.offset = file.from();
    }

    public ArchiveFile file() {
        return file;
    }

    /** Returns all versions of tables that the index of a range has. */
    public static List<StreamTables.Stored> versionsIn(Archive archive, ArchiveFile file) throws IOException {
        try (IndexReader index = new IndexReader(archive, file)) {
            while (index.nextBatch().isPresent()) {
                // Versions stand between the batches.
            }
            return index.takeVersions();
        }
    }

    public Optional<IndexEntry> next() throws IOException {
        Optional<IndexEntry> entry = nextBatch()
                .map(batch -> new IndexEntry(offset, BatchCodec.decode(batch.sized()), batch.rising(0), batch.rest()));
        offset = entry.map(IndexEntry::endOffset).orElse(offset);
        return entry;
    }

    private Optional<ByteReader> nextBatch() throws IOException {
        for (int kind = in.read(); kind >= 0; kind = in.read()) {
            ByteReader record = new ByteReader("index of an archive", in.readNBytes(in.readInt()));
            if (kind == IndexEntry.BATCH) {
                return Optional.of(record);
            }
            if (kind != IndexEntry.VERSION) {
                throw new UnknownFormatException("record of an index", kind, "1 and 2");
            }
            versions.add(TableVersionCodec.readArchived(record));
        }
        return Optional.empty();
    }

    /** Returns the versions that were passed since the last call. They include those of the last batch. */
    public List<StreamTables.Stored> takeVersions() {
        List<StreamTables.Stored> taken = List.copyOf(versions);
        versions.clear();
        return taken;
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}

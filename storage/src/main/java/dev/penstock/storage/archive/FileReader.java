package dev.penstock.storage.archive;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntConsumer;

/** Turns the lines of one range into batches again, with the help of its index. One thread. */
public final class FileReader implements Closeable {

    /** @param duplicates places in the batch, rising, of duplicate messages to queues */
    public record Batch(EventBatch events, long[] duplicates) {}

    private final DataInputStream lines;

    public FileReader(Archive archive, ArchiveFile file) throws IOException {
        this.lines = archive.fetch(file.events());
    }

    /**
     * Reads the lines of the next entry of the index, and returns those from one stored offset up to another.
     *
     * @param beforeLine gets the size of each event before that is built
     */
    public Optional<Batch> read(IndexEntry entry, long from, long to, IntConsumer beforeLine) throws IOException {
        EventBatch skeleton = entry.skeleton();
        BatchHeader header = skeleton.header();
        int first = (int) Math.min(skeleton.size(), Math.max(0, from - entry.offset()));
        int end = (int) Math.min(skeleton.size(), to - entry.offset());
        EventBatch.Builder batch = new EventBatch.Builder(header.source(), header.database(), entry.before(first));
        batch.forGroup(header.groupId());
        ByteReader shapes = new ByteReader("lines of an archive", entry.shapes());
        for (int i = 0; i < end; i++) {
            byte[] json = EventLines.read(lines, shapes);
            if (i >= first) {
                beforeLine.accept(json.length);
                batch.add(EventLines.withValues(skeleton.event(i), json));
            }
        }
        if (batch.count() == 0) {
            return Optional.empty();
        }
        boolean endsTransaction = end == skeleton.size()
                ? header.endsTransaction()
                : !skeleton.columns()
                        .position(end)
                        .commitLsn()
                        .equals(batch.last().commitLsn());
        if (endsTransaction) {
            batch.endTransaction(
                    end == skeleton.size() ? header.endLsn() : batch.last().commitLsn());
        }
        long[] duplicates = Arrays.stream(entry.duplicates())
                .filter(place -> place >= first && place < end)
                .map(place -> place - first)
                .toArray();
        return Optional.of(new Batch(batch.build(), duplicates));
    }

    @Override
    public void close() throws IOException {
        lines.close();
    }
}

package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.TableVersionCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamTables;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds the events and the index of one range in scratch files. The same events give the same bytes. One thread, one use. */
public final class FileWriter implements Closeable {

    /** A filled stream gets batches of this much JSON, however small those of the source were. */
    private static final int BATCH_BYTES = 512 << 10;

    /** What the cluster knows of a range beside its events. */
    public record Context(
            String history,
            String stream,
            ArchiveFile.Predecessors predecessors,
            Numbering numbering,
            List<ArchiveFile.Backfill> backfills) {}

    /** Events share a batch only if these are equal. A gap has a batch of its own, as it has in the log. */
    private record Run(String source, String database, boolean isExclusive, boolean isGap) {}

    private final long from;
    private final long earlierMicros;
    private final GzipFile events;
    private final GzipFile index;
    private final ByteWriter shapes = new ByteWriter(8_192);
    private final List<Long> duplicates = new ArrayList<>();
    private final List<Long> gaps = new ArrayList<>();
    private EventBatch.@Nullable Builder batch;
    private @Nullable Run run;
    private long batchBytes;
    private long next;
    private int lastVersion;
    private long latestMicros;
    private Lsn firstLsn = Lsn.ZERO;
    private SourcePosition last;
    private boolean endsTransaction;

    /**
     * @param from a stored offset
     * @param previous the position of the event before it
     * @param earlierMicros the latest commit time among the events before it
     */
    public FileWriter(Scratch scratch, long from, SourcePosition previous, long earlierMicros) throws IOException {
        this.from = from;
        this.next = from;
        this.last = previous;
        this.earlierMicros = earlierMicros;
        this.latestMicros = earlierMicros;
        this.events = new GzipFile(scratch);
        this.index = new GzipFile(scratch);
    }

    /** Returns the stored offset of the next event. */
    public long next() {
        return next;
    }

    /** Returns the size of the compressed events, as far as they are written. */
    public long bytes() throws IOException {
        return events.content().size();
    }

    public int lastVersion() {
        return lastVersion;
    }

    /** Versions come by rising number, and before their events. */
    public void add(StreamTables.Stored version) throws IOException {
        record(IndexEntry.VERSION, TableVersionCodec.writeArchived(new ByteWriter(512), version));
        lastVersion = version.version().number();
    }

    /**
     * @param of the header of its batch in the log
     * @param skeleton the event without its values
     */
    public void add(BatchHeader of, ChangeEvent skeleton, boolean isDuplicate, byte[] json) throws IOException {
        Run now = new Run(of.source(), of.database(), of.groupId() != 0, skeleton.action() == Action.GAP);
        EventBatch.Builder open = batch;
        if (open == null || !now.equals(run) || now.isGap || batchBytes + json.length > BATCH_BYTES) {
            endBatch();
            open = new EventBatch.Builder(now.source, now.database, last);
            open.forGroup(now.isExclusive ? BatchHeader.ARCHIVED_GROUP : 0);
            batch = open;
            run = now;
        }
        if (isDuplicate) {
            duplicates.add((long) open.count());
        }
        if (now.isGap) {
            gaps.add(next);
        }
        open.add(skeleton);
        EventLines.write(json, events.out(), shapes);
        batchBytes += json.length;
        last = skeleton.position();
        firstLsn = next == from ? last.commitLsn() : firstLsn;
        latestMicros = Math.max(latestMicros, skeleton.commitMicros());
        endsTransaction = last.equals(of.last()) && of.endsTransaction();
        if (endsTransaction) {
            open.endTransaction(of.endLsn());
        }
        next++;
    }

    private void endBatch() throws IOException {
        if (batch != null) {
            ByteWriter out = new ByteWriter(32 << 10)
                    .sized(BatchCodec.encode(batch.build()))
                    .rising(duplicates.stream().mapToLong(Long::longValue).toArray(), 0)
                    .raw(shapes.take());
            record(IndexEntry.BATCH, out);
            batch = null;
            batchBytes = 0;
            duplicates.clear();
        }
    }

    private void record(int kind, ByteWriter content) throws IOException {
        index.out().write(new ByteWriter(5).u8(kind).i32(content.size()).toBytes());
        index.out().write(content.toBytes());
    }

    /** Ends both files, which must have an event. */
    public ArchiveFile finish(Context of) throws IOException {
        endBatch();
        Numbering numbering = of.numbering.retracing(false);
        FileName name = new FileName(of.history, numbering.shown(from), numbering.shown(next - 1));
        return new ArchiveFile(
                name,
                of.stream,
                events.finish(name, FileName.Kind.EVENTS),
                index.finish(name, FileName.Kind.INDEX),
                of.predecessors,
                numbering,
                lastVersion,
                new ArchiveFile.Commits(
                        earlierMicros, latestMicros, firstLsn, last.epoch(), last.commitLsn(), endsTransaction),
                gaps.stream().map(numbering::shown).toList(),
                of.backfills);
    }

    /** Uploads the index first, so that a range whose events are there is whole. */
    public void upload(ArchiveFile finished, BackupTarget target) throws IOException {
        target.upload(finished.index().name(), index.content());
        target.upload(finished.events().name(), events.content());
    }

    FileChannel content(FileName.Kind kind) {
        return (kind == FileName.Kind.EVENTS ? events : index).content();
    }

    @Override
    public void close() throws IOException {
        try (events) {
            index.close();
        }
    }
}

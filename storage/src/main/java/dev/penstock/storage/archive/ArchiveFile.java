package dev.penstock.storage.archive;

import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;

/**
 * The description of one range of an archive. Offsets are as clients know them, except for {@link #from} and {@link #to}.
 *
 * @param stream the name that its events have in their metadata
 * @param lastVersion the highest number of a table's version in its index
 * @param gaps the offsets of its events with the action {@code gap}
 * @param backfills those of whole tables that have finished within the range, or at its end
 */
public record ArchiveFile(
        FileName name,
        String stream,
        Part events,
        Part index,
        Predecessors predecessors,
        Numbering numbering,
        int lastVersion,
        Commits commits,
        List<Long> gaps,
        List<Backfill> backfills) {

    public record Part(String name, long bytes, String sha256) {}

    /**
     * @param previous empty for the first file of an archive
     * @param ancestors for each history that this one was restored from, the last file that both share; the oldest first
     */
    public record Predecessors(Optional<FileName> previous, List<FileName> ancestors) {

        public static final Predecessors NONE = new Predecessors(Optional.empty(), List.of());
    }

    /**
     * @param earlierMicros the latest commit time among all events of the stream before the range, or 0 if there is none
     * @param latestMicros the same with the events of the range
     */
    public record Commits(
            long earlierMicros, long latestMicros, Lsn firstLsn, int lastEpoch, Lsn lastLsn, boolean endsTransaction) {}

    /** @param end the offset after its last row */
    public record Backfill(TableName table, long first, long end) {}

    /** Returns the stored offset of its first event. */
    public long from() {
        return numbering.stored(name.first());
    }

    /** Returns the stored offset after its last event. */
    public long to() {
        return numbering.stored(name.last()) + 1;
    }

    /** Returns the size of its two files. */
    public long bytes() {
        return events.bytes + index.bytes;
    }

    public Part part(FileName.Kind kind) {
        return kind == FileName.Kind.EVENTS ? events : index;
    }

    public byte[] encoded() {
        return DescriptionCodec.encode(this);
    }
}

package dev.penstock.storage.archive;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the cluster stores of an archive, as the sink's record. A file is built, stored here as {@code pending}, uploaded, and then stored as
 * {@code last}. Only after that is its description written, so every leader writes the same one. Pure.
 *
 * @param place a digest of the settings that name the target
 * @param isClaimed whether that target has confirmed the mark which precedes the first file
 */
public record ArchiveProgress(
        long place,
        boolean isClaimed,
        Optional<ArchiveFile> first,
        Optional<ArchiveFile> last,
        Optional<ArchiveFile> pending) {

    public static ArchiveProgress none(long place) {
        return new ArchiveProgress(place, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    public static ArchiveProgress of(SinkRecord record) {
        if (!record.exists()) {
            return none(0);
        }
        ByteReader in = new ByteReader("progress of an archive", record.value());
        long place = in.i64();
        Optional<ArchiveFile> first = file(in);
        Optional<ArchiveFile> last = file(in);
        Optional<ArchiveFile> pending = file(in);
        return new ArchiveProgress(place, in.remaining() > 0 && in.flag("claimed"), first, last, pending);
    }

    private static Optional<ArchiveFile> file(ByteReader in) {
        byte[] bytes = in.sized();
        return bytes.length == 0
                ? Optional.empty()
                : Optional.of(DescriptionCodec.decode(bytes).orElseThrow(() -> in.failure("expected a description")));
    }

    public byte[] encoded() {
        ByteWriter out = new ByteWriter(4_096).i64(place);
        Stream.of(first, last, pending)
                .forEach(file -> out.sized(file.map(ArchiveFile::encoded).orElse(new byte[0])));
        return (isClaimed ? out.u8(1) : out).toBytes();
    }

    public ArchiveProgress at(long otherPlace) {
        return new ArchiveProgress(otherPlace, isClaimed && otherPlace == place, first, last, pending);
    }

    public ArchiveProgress claimed() {
        return new ArchiveProgress(place, true, first, last, pending);
    }

    public ArchiveProgress uploading(ArchiveFile file) {
        return new ArchiveProgress(place, isClaimed, first, last, Optional.of(file));
    }

    public ArchiveProgress uploaded() {
        return new ArchiveProgress(place, isClaimed, first.or(() -> pending), pending, Optional.empty());
    }

    /** Returns the file that the target must have: the last one which the sink's position has passed. */
    public Optional<FileName> archived(long position) {
        return last.flatMap(file -> position >= file.to()
                ? Optional.of(file.name())
                : file.predecessors().previous());
    }

    /**
     * Returns what precedes the next file of this history. A restored cluster relies on a file of its parent only if the sink's position has
     * passed it, because it may have no description otherwise.
     */
    public ArchiveFile.Predecessors predecessors(String history, long position) {
        if (last.isEmpty()) {
            return ArchiveFile.Predecessors.NONE;
        }
        ArchiveFile file = last.get();
        boolean isDescribed = file.name().history().equals(history) || position >= file.to();
        Optional<FileName> previous =
                isDescribed ? Optional.of(file.name()) : file.predecessors().previous();
        List<FileName> ancestors = new ArrayList<>(file.predecessors().ancestors());
        previous.filter(name -> !name.history().equals(history) && !ancestors.contains(name))
                .ifPresent(ancestors::add);
        return new ArchiveFile.Predecessors(previous, ancestors);
    }

    /** Returns whether the archive had begun at an offset, a time or an LSN as a client names it. */
    public boolean reaches(StartPosition position) {
        return first.filter(file -> file.from() == 0
                        || (position instanceof StartPosition.AtOffset at
                                && at.offset() >= file.name().first())
                        || (position instanceof StartPosition.AtTime time
                                && time.micros() > file.commits().earlierMicros())
                        || (position instanceof StartPosition.AtLsn lsn
                                && lsn.lsn().isAfter(file.commits().firstLsn())))
                .isPresent();
    }
}

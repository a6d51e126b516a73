package dev.penstock.storage.archive;

import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TimeSearch;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Resolves the positions of a replay in an archive, as a stream does in its log. A position is refused unless the archive can tell the first
 * event from there on. All results are stored offsets. A search reads some descriptions and usually one index. One thread.
 */
public record ArchivePositions(Archive archive) {

    /**
     * @param earlierMicros the largest time among the events before it
     * @param previous the position of the event before it
     */
    private record Found(long offset, SourcePosition position, long earlierMicros, SourcePosition previous) {}

    private interface Wanted {
        boolean is(IndexEntry entry, int i);
    }

    public long resolve(StartPosition position) throws IOException {
        if (position instanceof StartPosition.AtOffset at) {
            return ofOffset(at.offset());
        }
        if (position instanceof StartPosition.AtTime at) {
            return ofTime(at.micros()).first().orElseThrow();
        }
        return position instanceof StartPosition.AtLsn at ? ofLsn(at.lsn()) : position.resolve(earliest(), end());
    }

    /** Returns the offset of the first commit at a time or later. Unlike a position, it lies after the gaps and messages before that commit. */
    public long firstCommitAt(long micros) throws IOException {
        return ofTime(micros).commit().orElseThrow();
    }

    /** Returns the largest time among the events before one that the archive has. */
    public long earlierMicros(long offset) throws IOException {
        return first(file -> file.to() > offset, (entry, i) -> entry.offset() + i >= offset)
                .orElseThrow()
                .earlierMicros;
    }

    /** Returns the offset after the last transaction that the archive has to its end. */
    public long endOfTransactions() throws IOException {
        ArchiveFile.Commits last = last().commits();
        return last.endsTransaction()
                ? end()
                : atOrAfter(SourcePosition.firstOf(last.lastEpoch(), last.lastLsn()))
                        .orElseThrow()
                        .offset;
    }

    private long ofOffset(long shown) throws IOException {
        long offset = archive.numbering().stored(shown);
        if (archive.numbering().isAbandoned(shown) || offset < earliest() || offset > end()) {
            throw outside("the offset " + FileName.offset(shown));
        }
        return offset;
    }

    /** Returns a search that has ended. It reads further indexes only while the times of messages are ahead of those of the commits. */
    private TimeSearch ofTime(long micros) throws IOException {
        TimeSearch search = new TimeSearch(micros);
        List<FileName> names = archive.names();
        long next = 0;
        // The largest time among the events that the search has not seen, until the next commit shows that they are all
        // earlier.
        long unseenMicros = Long.MIN_VALUE;
        for (int place = firstFile(file -> file.commits().latestMicros() >= micros); place < names.size(); place++) {
            ArchiveFile file = archive.describe(names.get(place));
            unseenMicros = file.from() == next ? unseenMicros : file.commits().earlierMicros();
            next = file.to();
            try (IndexReader index = new IndexReader(archive, file)) {
                for (Optional<IndexEntry> entry = index.next(); entry.isPresent(); entry = index.next()) {
                    EventBatch.Columns columns = entry.get().skeleton().columns();
                    for (int i = 0; i < entry.get().skeleton().size(); i++) {
                        if (columns.hasCommitTime(i)) {
                            if (TimeSearch.latestBefore(columns.commitMicros(i), unseenMicros) >= micros) {
                                throw outside("the time " + time(micros));
                            }
                            unseenMicros = Long.MIN_VALUE;
                        }
                        if (search.endsWith(entry.get().offset() + i, columns, i)) {
                            return search;
                        }
                    }
                }
            }
        }
        throw search.first().isEmpty()
                ? outside("the time " + time(micros))
                : new ArchiveException(
                        ArchiveException.Kind.OUT_OF_RANGE,
                        "the archive is not whole at the time " + time(micros)
                                + ", because it has no commit from then on, and earlier ones may still arrive; its end is latest");
    }

    /** LSNs can repeat from epoch to epoch, so this takes the newest one that had begun at this LSN. */
    private long ofLsn(Lsn lsn) throws IOException {
        int epoch = last().commits().lastEpoch();
        Found begin = atOrAfter(SourcePosition.firstOf(epoch, Lsn.ZERO)).orElseThrow();
        while (begin.offset > earliest()
                && begin.previous.epoch() < epoch
                && begin.position.commitLsn().isAfter(lsn)) {
            epoch = begin.previous.epoch();
            begin = atOrAfter(SourcePosition.firstOf(epoch, Lsn.ZERO)).orElseThrow();
        }
        // The position of a message can lie one byte before the LSN that names it.
        SourcePosition wanted =
                SourcePosition.firstOf(epoch, lsn.isAligned() && !lsn.equals(Lsn.ZERO) ? lsn.plus(-1) : lsn);
        Optional<Found> found = atOrAfter(wanted);
        if (found.isEmpty() || (found.get().offset > 0 && !wanted.isAfter(found.get().previous))) {
            throw outside("the LSN " + lsn);
        }
        return found.get().offset;
    }

    private Optional<Found> atOrAfter(SourcePosition wanted) throws IOException {
        return first(
                file -> !wanted.isAfter(new SourcePosition(
                        file.commits().lastEpoch(), file.commits().lastLsn(), 0)),
                (entry, i) -> !wanted.isAfter(entry.skeleton().columns().position(i)));
    }

    private Optional<Found> first(Predicate<ArchiveFile> isFarEnough, Wanted wanted) throws IOException {
        List<FileName> names = archive.names();
        int place = firstFile(isFarEnough);
        return place == names.size() ? Optional.empty() : firstIn(archive.describe(names.get(place)), wanted);
    }

    /** @param isFarEnough once it is true of a range, it is true of all later ones */
    private int firstFile(Predicate<ArchiveFile> isFarEnough) throws IOException {
        List<FileName> names = archive.names();
        int low = 0;
        int high = names.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (isFarEnough.test(archive.describe(names.get(middle)))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    private Optional<Found> firstIn(ArchiveFile file, Wanted wanted) throws IOException {
        long earlierMicros = file.commits().earlierMicros();
        try (IndexReader index = new IndexReader(archive, file)) {
            for (Optional<IndexEntry> next = index.next(); next.isPresent(); next = index.next()) {
                IndexEntry entry = next.get();
                EventBatch.Columns columns = entry.skeleton().columns();
                for (int i = 0; i < entry.skeleton().size(); i++) {
                    if (wanted.is(entry, i)) {
                        return Optional.of(
                                new Found(entry.offset() + i, columns.position(i), earlierMicros, entry.before(i)));
                    }
                    earlierMicros = Math.max(earlierMicros, columns.commitMicros(i));
                }
            }
        }
        return Optional.empty();
    }

    private ArchiveException outside(String position) throws IOException {
        ArchiveFile first = archive.describe(archive.names().get(0));
        return new ArchiveException(
                ArchiveException.Kind.OUT_OF_RANGE,
                "the archive is not whole at " + position + "; it has the offsets from "
                        + FileName.offset(first.name().first())
                        + " to " + FileName.offset(last().name().last()) + ", and the commits "
                        + (first.from() == 0
                                ? ""
                                : "from " + time(first.commits().earlierMicros() + 1) + " ")
                        + "up to " + time(last().commits().latestMicros()) + "; its ends are earliest and latest");
    }

    private static Instant time(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private ArchiveFile last() throws IOException {
        return archive.describe(archive.names().get(archive.names().size() - 1));
    }

    private long earliest() {
        return archive.from(archive.names().get(0));
    }

    private long end() {
        return archive.to(archive.names().get(archive.names().size() - 1));
    }
}

package dev.penstock.storage.archive;

import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TimeSearch;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Resolves the positions of a replay in an archive, as a stream does in its log. A position is refused unless the archive can tell the first
 * event from there on. All results are stored offsets. A search begins at the end, so its cost does not depend on the age of the archive. One
 * thread.
 */
public record ArchivePositions(Archive archive) {

    /** Each step towards the beginning is this many times as long as the one before. */
    private static final int GROWTH = 4;

    /** @param unreadable why the description before it could not be read */
    private record Candidate(ArchiveFile file, Optional<ArchiveException> unreadable) {}

    /** @param previous the position of the event before it */
    private record Found(long offset, SourcePosition position, SourcePosition previous) {}

    private interface Visitor {
        /** Returns true to end the reading. */
        boolean endsWith(IndexEntry entry, int i);
    }

    private record Event(IndexEntry entry, int i) {}

    /** Feeds a search, and ends it early if events that it has not seen may have been committed at its time or later. */
    private static final class Scan implements Visitor {
        private final TimeSearch search;
        private final long micros;
        private long next;
        private boolean lacksCommits;

        /** The largest time among the events that were not seen, until the next commit shows that they are all earlier. */
        private long unseenMicros = Long.MIN_VALUE;

        Scan(long micros) {
            this.search = new TimeSearch(micros);
            this.micros = micros;
        }

        void enter(ArchiveFile file) {
            unseenMicros = file.from() == next ? unseenMicros : file.commits().earlierMicros();
            next = file.to();
        }

        @Override
        public boolean endsWith(IndexEntry entry, int i) {
            EventBatch.Columns columns = entry.skeleton().columns();
            if (columns.hasCommitTime(i)) {
                lacksCommits = TimeSearch.latestBefore(columns.commitMicros(i), unseenMicros) >= micros;
                unseenMicros = Long.MIN_VALUE;
            }
            return lacksCommits || search.endsWith(entry.offset() + i, columns, i);
        }
    }

    public long resolve(StartPosition position) throws IOException {
        if (position instanceof StartPosition.AtOffset at) {
            return ofOffset(at.offset());
        }
        if (position instanceof StartPosition.AtTime at) {
            return search(at.micros()).first().orElseThrow();
        }
        return position instanceof StartPosition.AtLsn at ? ofLsn(at.lsn()) : position.resolve(earliest(), end());
    }

    /** Returns the offset of the first commit at a time or later. Unlike a position, it lies after the gaps and messages before that commit. */
    public long firstCommitAt(long micros) throws IOException {
        return search(micros).commit().orElseThrow();
    }

    /** Returns the largest time among the events before one that the archive has. */
    public long earlierMicros(long offset) throws IOException {
        try (Walk<ArchiveFile> files = archive.files(offset, offset + 1)) {
            ArchiveFile file = files.next().orElseThrow();
            long[] largest = {file.commits().earlierMicros()};
            visit(file, (entry, i) -> {
                boolean isReached = entry.offset() + i >= offset;
                largest[0] = isReached
                        ? largest[0]
                        : Math.max(largest[0], entry.skeleton().columns().commitMicros(i));
                return isReached;
            });
            return largest[0];
        }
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
    private TimeSearch search(long micros) throws IOException {
        Optional<Candidate> start = first(file -> file.commits().latestMicros() >= micros);
        if (start.isEmpty()) {
            throw outside("the time " + time(micros));
        }
        Scan scan = new Scan(micros);
        try (Walk<ArchiveFile> files = archive.lineage()
                        .between(start.get().file.name().first(), FileName.MAX_OFFSET)
                        .ahead(archive::describe);
                Walk<IndexReader> indexes = files.ahead(
                        file -> new IndexReader(archive, file),
                        file -> file.index().bytes())) {
            for (Optional<IndexReader> index = indexes.next(); index.isPresent(); index = indexes.next()) {
                scan.enter(index.get().file());
                if (visit(index.get(), scan).isPresent()) {
                    if (scan.lacksCommits) {
                        throw start.get().unreadable.isPresent()
                                ? start.get().unreadable.get()
                                : outside("the time " + time(micros));
                    }
                    return scan.search;
                }
            }
        }
        throw new ArchiveException(
                ArchiveException.Kind.OUT_OF_RANGE,
                "the archive is not whole at the time " + time(micros)
                        + ", because it has no commit from then on, and earlier ones may still arrive; its end is latest");
    }

    /** LSNs can repeat from epoch to epoch, so this takes the newest one that had begun at this LSN. */
    private long ofLsn(Lsn lsn) throws IOException {
        // The position of a message can lie one byte before the LSN that names it.
        Lsn first = lsn.isAligned() && !lsn.equals(Lsn.ZERO) ? lsn.plus(-1) : lsn;
        for (int epoch = last().commits().lastEpoch(); ; ) {
            SourcePosition wanted = SourcePosition.firstOf(epoch, first);
            Optional<Found> next = atOrAfter(wanted);
            if (next.isEmpty()) {
                throw outside("the LSN " + lsn);
            }
            Found found = next.get();
            if (found.previous.epoch() < epoch
                    && found.position.commitLsn().isAfter(lsn)
                    && found.offset > earliest()) {
                epoch = found.previous.epoch();
            } else if (found.offset > 0 && !wanted.isAfter(found.previous)) {
                throw outside("the LSN " + lsn);
            } else {
                return found.offset;
            }
        }
    }

    private Optional<Found> atOrAfter(SourcePosition wanted) throws IOException {
        Optional<Candidate> start = first(file -> !wanted.isAfter(
                new SourcePosition(file.commits().lastEpoch(), file.commits().lastLsn(), 0)));
        if (start.isEmpty()) {
            return Optional.empty();
        }
        Optional<Found> found = visit(
                        start.get().file,
                        (entry, i) -> !wanted.isAfter(entry.skeleton().columns().position(i)))
                .map(event -> new Found(
                        event.entry.offset() + event.i,
                        event.entry.skeleton().columns().position(event.i),
                        event.entry.before(event.i)));
        if (start.get().unreadable.isPresent() && found.isPresent() && !wanted.isAfter(found.get().previous)) {
            throw start.get().unreadable.get();
        }
        return found;
    }

    /**
     * Goes back in growing steps until a range is too early, and then halves. A description that cannot be read counts as too early, because old
     * ones expire or go to cold storage. So the caller must check that no event before the result matters.
     *
     * @param isFarEnough once it is true of a range, it is true of all later ones
     */
    private Optional<Candidate> first(Predicate<ArchiveFile> isFarEnough) throws IOException {
        ArchiveFile found = isFarEnough.test(archive.newest()) ? archive.newest() : last();
        if (!isFarEnough.test(found)) {
            return Optional.empty();
        }
        Optional<ArchiveException> unreadable = Optional.empty();
        long low = earliest();
        long high = archive.from(found.name());
        for (long step = 1; low < high; step = Math.min(high, step * GROWTH)) {
            long probe = Math.max(high - step, (low + high) / 2);
            Optional<FileName> name =
                    archive.lineage().ceiling(archive.numbering().shown(probe));
            if (name.isEmpty() || archive.from(name.get()) >= high) {
                high = probe;
                continue;
            }
            try {
                ArchiveFile file = archive.describe(name.get());
                if (isFarEnough.test(file)) {
                    found = file;
                    high = probe;
                    continue;
                }
                unreadable = Optional.empty();
            } catch (ArchiveException e) {
                unreadable = Optional.of(e);
            }
            low = archive.to(name.get());
        }
        return Optional.of(new Candidate(found, unreadable));
    }

    private Optional<Event> visit(ArchiveFile file, Visitor visitor) throws IOException {
        return visit(new IndexReader(archive, file), visitor);
    }

    /** Returns the event with which the visitor has ended, and closes the index. */
    private static Optional<Event> visit(IndexReader index, Visitor visitor) throws IOException {
        try (index) {
            for (Optional<IndexEntry> entry = index.next(); entry.isPresent(); entry = index.next()) {
                for (int i = 0; i < entry.get().skeleton().size(); i++) {
                    if (visitor.endsWith(entry.get(), i)) {
                        return Optional.of(new Event(entry.get(), i));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private ArchiveException outside(String position) throws IOException {
        return new ArchiveException(
                ArchiveException.Kind.OUT_OF_RANGE,
                "the archive is not whole at " + position + "; it has the offsets from "
                        + FileName.offset(archive.first().first()) + " to "
                        + FileName.offset(archive.last().last()) + ", and the commits " + since() + "up to "
                        + time(last().commits().latestMicros()) + "; its ends are earliest and latest");
    }

    /** The oldest description may be in cold storage, which is not why a position is refused. */
    private String since() throws IOException {
        try {
            return earliest() == 0
                    ? ""
                    : "from " + time(archive.describe(archive.first()).commits().earlierMicros() + 1) + " ";
        } catch (ArchiveException unreadable) {
            return "";
        }
    }

    private static Instant time(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private ArchiveFile last() throws IOException {
        return archive.describe(archive.last());
    }

    private long earliest() throws IOException {
        return archive.from(archive.first());
    }

    private long end() {
        return archive.to(archive.last());
    }
}

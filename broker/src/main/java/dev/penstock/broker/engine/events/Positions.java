package dev.penstock.broker.engine.events;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.Timestamps;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.storage.archive.ArchiveProgress;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchTimes;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TimeSearch;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;

/**
 * Resolves the positions that clients name, for every route. A position gives all events from it on, or it is thrown out as
 * {@link Refused}. All results are stored offsets. Thread-safe; reads block on the store.
 */
public final class Positions {

    /** A time may lie this far ahead, because the clocks of a client, a node and Postgres differ. */
    public static final Duration CLOCK_SKEW = Duration.ofSeconds(5);

    private static final int MAX_NAMED_GAPS = 5;

    /** @param isFinal false if events that belong before the offset may still arrive */
    public record Found(long offset, boolean isFinal) {}

    private final StartLookup lookup;
    private final Clock wallClock;

    public Positions(BatchCache batches, Clock wallClock) {
        this.lookup = new StartLookup(batches);
        this.wallClock = wallClock;
    }

    /** Its cache keeps only the last batch, because a search in old events must not evict those that consumers need. */
    public static Positions uncached() {
        return new Positions(new BatchCache(0), Clock.systemUTC());
    }

    /** Returns the offset at which a reader begins. That of an offset may lie beyond the end, where a reader can wait. */
    public long first(MachineView view, StreamState stream, StartPosition position) {
        return withGap(view, stream, position, located(view, stream, position).offset);
    }

    /** A reader that may begin within a gap gets its event, because nothing else would tell it that changes are missing. */
    private long withGap(MachineView view, StreamState stream, StartPosition start, long offset) {
        return offset > stream.earliest() && mayLieInGap(view, stream, start, offset) ? offset - 1 : offset;
    }

    /** The event of a gap marks its beginning, and changes were lost until somebody accepted it. */
    private boolean mayLieInGap(MachineView view, StreamState stream, StartPosition start, long offset) {
        boolean mayBeEarlier = start instanceof StartPosition.AtLsn at
                ? lookup.epochOf(view, stream, at.lsn())
                        == lookup.before(view, stream, offset).epoch()
                : start instanceof StartPosition.AtTime;
        return mayBeEarlier && followsGap(view, stream, offset);
    }

    /** Finds the first event at the position. */
    private Found located(MachineView view, StreamState stream, StartPosition position) {
        if (position instanceof StartPosition.AtOffset at) {
            return new Found(ofOffset(view, stream, at.offset()), true);
        }
        if (position instanceof StartPosition.AtTime at) {
            return requireFilled(view, stream, position, ofTime(view, stream, at.micros()));
        }
        return position instanceof StartPosition.AtLsn at
                ? requireFilled(view, stream, position, ofLsn(view, stream, at.lsn()))
                : new Found(position.resolve(stream.earliest(), stream.end()), true);
    }

    /** After the last event of a filled stream, only the end that its fill was given is known to leave no event out. */
    private static Found requireFilled(MachineView view, StreamState stream, StartPosition position, Found found) {
        Optional<Fill> fill = view.fill(stream);
        if (fill.isEmpty() || found.isFinal) {
            return found;
        }
        boolean isWithin = position.isSameRequest(fill.get().until())
                || (position instanceof StartPosition.AtTime at
                        && fill.get().until() instanceof StartPosition.AtTime until
                        && at.micros() <= until.micros());
        if (fill.get().isDone(stream) && isWithin) {
            return found;
        }
        throw refused(
                ErrorCode.OFFSET_OUT_OF_RANGE,
                view,
                stream,
                "the position lies after the events of stream '" + stream.name() + "', "
                        + (fill.get().isDone(stream)
                                ? "which has only a range of an archive; its end is latest"
                                : "which is still being filled; try again when that is done"));
    }

    /** Returns the offset of the first stored event that was committed at this time or later. It refuses no time. */
    public OptionalLong firstSince(MachineView view, StreamState stream, long micros) {
        return lookup.ofTime(view, stream, micros).first();
    }

    /** Returns a time that no event before this offset has passed. The stream must have an event at the offset. */
    public static long latestCommitBefore(MachineView view, StreamState stream, long offset) {
        long trimmed =
                stream.earliest() == 0 ? 0 : largestTrimmedMicros(view, stream).orElseThrow();
        return Math.max(
                trimmed,
                view.batchTimesAt(stream.id(), offset - 1)
                        .map(BatchTimes::maxCommitMicros)
                        .orElse(0L));
    }

    /** Returns the offset of the first event at the position, before which a range ends. It refuses an offset beyond the end. */
    public long inside(MachineView view, StreamState stream, StartPosition position) {
        return end(view, stream, position).offset;
    }

    /** Does what {@link #inside} does, and also says whether the stored events are enough to tell. */
    public Found end(MachineView view, StreamState stream, StartPosition position) {
        Found found = located(view, stream, position);
        long offset = found.offset;
        if (offset > stream.end()) {
            throw refused(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    view,
                    stream,
                    "expected an offset from " + shown(stream, stream.earliest()) + " to " + shown(stream, stream.end())
                            + ", but got " + shown(stream, offset));
        }
        return found;
    }

    /** Returns the position as a command needs it. Apply resolves the earliest and the latest one itself. */
    public StartPosition resolved(MachineView view, StreamState stream, StartPosition position) {
        long offset = withGap(view, stream, position, inside(view, stream, position));
        if (position instanceof StartPosition.AtTime at) {
            return new StartPosition.AtTime(at.micros(), offset);
        }
        if (position instanceof StartPosition.AtLsn at) {
            return new StartPosition.AtLsn(at.lsn(), offset);
        }
        return position instanceof StartPosition.AtOffset ? new StartPosition.AtOffset(offset) : position;
    }

    /** For a reader that goes backwards: returns the offset after the last event at the position. The future misses nothing here. */
    public long after(MachineView view, StreamState stream, StartPosition position) {
        long after = stream.end();
        if (position instanceof StartPosition.AtOffset at) {
            // The page before a jump begins at an offset that the jump has left out.
            after = stream.numbering().skips(at.offset())
                    ? stream.stored(at.offset())
                    : Math.min(ofOffset(view, stream, at.offset()), stream.end() - 1) + 1;
        } else if (position instanceof StartPosition.AtTime at && at.micros() < Long.MAX_VALUE) {
            after = lookup.ofTime(view, stream, at.micros() + 1).first().orElse(stream.end());
            requireBefore(stream, after, () -> ofTime(view, stream, at.micros()));
        } else if (position instanceof StartPosition.AtLsn at) {
            int epoch = lookup.epochOf(view, stream, at.lsn());
            after = lookup.ofPosition(view, stream, new SourcePosition(epoch, at.lsn(), Long.MAX_VALUE));
            requireBefore(stream, after, () -> ofLsn(view, stream, at.lsn()));
        }
        return after;
    }

    /** Returns what a reader should know who begins at this position, and ends before the offset {@code to}. */
    public List<String> warnings(MachineView view, StreamState stream, StartPosition start, long from, long to) {
        List<String> warnings = new ArrayList<>();
        List<Long> gaps = lookup.gaps(view, stream, from, Math.min(to, stream.end()));
        if (!gaps.isEmpty()) {
            warnings.add(
                    "the events are not complete, because Postgres could not supply the changes of the gap at offset "
                            + gaps.stream()
                                    .limit(MAX_NAMED_GAPS)
                                    .map(gap -> shown(stream, gap))
                                    .collect(Collectors.joining(", "))
                            + (gaps.size() > MAX_NAMED_GAPS ? " and further ones" : ""));
        }
        // Retention has deleted the event of this gap.
        if (from == stream.earliest() && mayLieInGap(view, stream, start, from)) {
            warnings.add("the position may lie within the gap before offset " + shown(stream, from)
                    + ", whose changes Postgres could not supply");
        }
        return warnings;
    }

    private boolean followsGap(MachineView view, StreamState stream, long offset) {
        if (offset > stream.earliest()) {
            return !lookup.gaps(view, stream, offset - 1, offset).isEmpty();
        }
        int former = lookup.before(view, stream, stream.earliest()).epoch();
        return offset < stream.end()
                && former > 0
                && former != lookup.before(view, stream, stream.earliest() + 1).epoch();
    }

    /** Returns the stored offset for one that a client wants next. */
    static long ofOffset(MachineView view, StreamState stream, long shown) {
        long offset = ClientOffsets.next(stream, shown);
        if (offset < stream.earliest()) {
            throw refused(
                    ErrorCode.OFFSET_TRIMMED,
                    view,
                    stream,
                    "expected an offset from " + shown(stream, stream.earliest()) + " on, but got "
                            + Offsets.format(shown) + ": it was trimmed; begin at the earliest"
                            + inArchive(view, stream, new StartPosition.AtOffset(shown), Offsets.format(shown)));
        }
        return offset;
    }

    private Found ofTime(MachineView view, StreamState stream, long micros) {
        Instant time = Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
        Instant now = wallClock.instant();
        TimeSearch search = lookup.ofTime(view, stream, micros);
        long offset = search.first().orElse(stream.end());
        if (offset == stream.end() && time.isAfter(now.plus(CLOCK_SKEW))) {
            throw refused(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    view,
                    stream,
                    "the time " + time + " lies in the future, because it is " + now.truncatedTo(ChronoUnit.SECONDS)
                            + " now; check its zone, or name the end of the stream as latest");
        }
        OptionalLong trimmed = stream.earliest() == 0 ? OptionalLong.empty() : trimmedMicros(view, stream);
        if (stream.earliest() > 0 && !(trimmed.isPresent() ? trimmed.getAsLong() < micros : time.isAfter(now))) {
            throw trimmed(
                    view,
                    stream,
                    "the time " + time,
                    inArchive(view, stream, new StartPosition.AtTime(micros, StartPosition.UNRESOLVED), time));
        }
        return new Found(offset, search.commit().isPresent());
    }

    private Found ofLsn(MachineView view, StreamState stream, Lsn lsn) {
        int epoch = lookup.epochOf(view, stream, lsn);
        SourcePosition deleted = lookup.before(view, stream, stream.earliest());
        // The position of a message can lie one byte before the LSN that names it.
        Lsn lowest = lsn.isAligned() && !lsn.equals(Lsn.ZERO) ? lsn.plus(-1) : lsn;
        boolean isWhole = stream.earliest() == 0
                || (!deleted.equals(SourcePosition.ORIGIN)
                        && SourcePosition.firstOf(epoch, lowest).isAfter(deleted));
        if (!isWhole) {
            throw trimmed(
                    view,
                    stream,
                    "the LSN " + lsn,
                    inArchive(view, stream, new StartPosition.AtLsn(lsn, StartPosition.UNRESOLVED), lsn));
        }
        long offset = lookup.ofLsn(view, stream, epoch, lsn);
        return new Found(offset, offset < stream.end());
    }

    /** If no stored event lies before the offset, the position is refused as it is for a reader that goes forwards. */
    private static void requireBefore(StreamState stream, long offset, Runnable forwards) {
        if (offset == stream.earliest() && offset > 0) {
            forwards.run();
        }
    }

    /** No deleted event was committed later. */
    private OptionalLong trimmedMicros(MachineView view, StreamState stream) {
        OptionalLong largest = largestTrimmedMicros(view, stream);
        OptionalLong commit = lookup.oldestCommitMicros(view, stream);
        return largest.isPresent() && commit.isPresent()
                ? OptionalLong.of(TimeSearch.latestBefore(commit.getAsLong(), largest.getAsLong()))
                : largest;
    }

    /** No deleted event has a later time of any kind. Without a record the oldest batch that is left gives a bound. */
    private static OptionalLong largestTrimmedMicros(MachineView view, StreamState stream) {
        OptionalLong recorded = view.trims().trimmedMicros(stream.id());
        return recorded.isPresent()
                ? recorded
                : view.batchTimesAt(stream.id(), stream.earliest()).stream()
                        .mapToLong(oldest -> oldest.maxCommitMicros() + TimeSearch.DISORDER_MICROS)
                        .findFirst();
    }

    private Refused trimmed(MachineView view, StreamState stream, String position, String inArchive) {
        OptionalLong trimmed = trimmedMicros(view, stream);
        boolean isKnown = view.trims().trimmedMicros(stream.id()).isPresent();
        return refused(
                ErrorCode.OFFSET_TRIMMED,
                view,
                stream,
                "retention " + (isKnown ? "has" : "may have") + " deleted events from " + position + " on; stream '"
                        + stream.name() + "' is whole from the offset " + shown(stream, stream.earliest())
                        + (trimmed.isPresent()
                                ? ", or from the time " + Timestamps.format(trimmed.getAsLong() + 1)
                                : "")
                        + "; for all that is left, begin at the earliest" + inArchive);
    }

    /** Returns the end of a refusal, which names the command that brings deleted events back, if an archive has them. */
    private static String inArchive(MachineView view, StreamState stream, StartPosition position, Object text) {
        return view.sinks().stream()
                .filter(sink -> sink.streamId() == stream.id() && ConsumerKind.of(view, sink) == ConsumerKind.ARCHIVE)
                .filter(sink -> ArchiveProgress.of(view.record(sink, SinkRecord.Kind.ARCHIVE))
                        .reaches(position))
                .findFirst()
                .map(sink -> ", or fill a stream from the archive with: penstock archive fill --sink " + sink.name()
                        + " --at " + text)
                .orElse("");
    }

    private static Refused refused(ErrorCode code, MachineView view, StreamState stream, String detail) {
        return new Refused(code, detail, stream.shown(stream.earliest()), stream.shown(stream.end()))
                .withLogIndex(view.appliedIndex());
    }

    private static String shown(StreamState stream, long offset) {
        return Offsets.format(stream.shown(offset));
    }
}

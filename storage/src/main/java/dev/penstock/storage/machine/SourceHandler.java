package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.DeletedStreams;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.LargeValues;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.SourceState.Phase;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.DeletedStreamsTable;
import dev.penstock.storage.table.DiskShareTable;
import dev.penstock.storage.table.LargeValueTable;
import dev.penstock.storage.table.PublishedTable;
import dev.penstock.storage.table.SourceDefinitionTable;
import dev.penstock.storage.table.StreamChain;

/** Records a source's intent, ready, bound, timeline, tables and resumption. Touches at most five rows. */
final class SourceHandler {

    private final MachineState state;
    private final HistoryHandler histories;

    SourceHandler(MachineState state, HistoryHandler histories) {
        this.state = state;
        this.histories = histories;
    }

    Reply intent(ApplyContext entry, Command.SourceIntent c) {
        if (!NameRules.isValid(c.source())) {
            return Refusal.malformed("expected a source name of " + NameRules.RULE);
        }
        SourceState known = state.source(c.source()).orElse(null);
        if (known != null) {
            boolean same = known.database().equals(c.database())
                    && known.slot().equals(c.slot())
                    && known.publication().equals(c.publication());
            return same
                    ? new Reply.SourceOpened(known.streamId())
                    : conflict(
                            known,
                            "database " + known.database() + ", slot " + known.slot() + ", publication "
                                    + known.publication());
        }
        if (state.hasStream(c.source())) {
            return new Rejected(
                    Rejection.SOURCE_CONFLICT, "expected a new name, but a stream " + c.source() + " exists");
        }
        DeletedStreams deleted = DeletedStreamsTable.get(entry.tx);
        boolean wasUsed =
                state.counters().supports(Feature.USED_NAMES) && deleted.mayInclude(c.source(), state.deletedStreams());
        int streamId = state.takeStreamId();
        StreamState stream = histories.numbered(
                new StreamState(streamId, c.source(), 0, 0, 0, StreamChain.EMPTY, Retention.UNLIMITED));
        state.put(
                wasUsed ? stream.numbered(stream.numbering().beginningAbove(deleted.end(), entry.wallMillis)) : stream);
        DiskShareTable.set(
                entry.tx, streamId, DiskShareTable.ofNewStreams(entry.tx).orElse(DiskShare.NONE));
        state.put(SourceState.intended(c.source(), streamId, c.database(), c.slot(), c.publication()));
        if (state.counters().supports(Feature.LARGE_VALUES)) {
            boolean isNew = state.counters().supports(Feature.WHOLE_ROWS);
            LargeValueTable.put(
                    entry.tx,
                    streamId,
                    isNew ? LargeValues.OF_NEW_SOURCE.withNewDefaults() : LargeValues.OF_NEW_SOURCE);
        }
        if (state.counters().supports(Feature.SOURCE_DEFINITIONS)) {
            SourceDefinitionTable.put(entry.tx, c.source(), SourceDefinitionTable.get(entry.tx, c.source(), false));
        }
        return new Reply.SourceOpened(streamId);
    }

    /** Marks the source as ready. The start of the slot may be confirmed: the slot retains nothing before it. */
    Reply ready(ApplyContext entry, Command.SourceReady c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == Phase.STOPPED) {
            return stopped(source);
        }
        if (source.phase() == Phase.READY) {
            boolean same = source.systemId().equals(c.systemId())
                    && source.timeline() == c.timeline()
                    && source.consistentPoint().equals(c.consistentPoint());
            return same
                    ? new Reply.Done()
                    : conflict(source, "ready since " + source.consistentPoint() + " on timeline " + source.timeline());
        }
        histories.diverge(entry, c.streamId());
        state.put(source.ready(source.epoch(), source.slot(), c.systemId(), c.timeline(), c.consistentPoint()));
        return new Reply.Done();
    }

    Reply bound(Command.SourceBound c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == Phase.STOPPED) {
            return stopped(source);
        }
        if (source.phase() != Phase.READY) {
            return conflict(source, "not ready");
        }
        if (!source.last().equals(c.previous())) {
            return new Reply.Mismatch(source.last());
        }
        if (!source.endsTransaction()) {
            return conflict(source, "in the middle of a transaction at " + source.last());
        }
        if (c.bound().isAfter(source.bound())) {
            state.put(source.movedTo(source.last(), true, c.bound()));
        }
        return new Reply.Done();
    }

    /** Compares with the stored position, since the promotion was evaluated by it. Timelines only rise. */
    Reply timeline(ApplyContext entry, Command.SourceTimeline c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() == Phase.STOPPED) {
            return stopped(source);
        }
        if (source.phase() != Phase.READY) {
            return conflict(source, "not ready");
        }
        if (c.timeline() == source.timeline()) {
            return new Reply.Done();
        }
        if (c.timeline() < source.timeline()) {
            return conflict(source, "on timeline " + source.timeline() + ", which only a later one can follow");
        }
        if (!source.last().equals(c.previous())) {
            return new Reply.Mismatch(source.last());
        }
        // The promoted server may lack changes that a lost cluster had read.
        histories.diverge(entry, c.streamId());
        state.put(source.onTimeline(c.timeline()));
        return new Reply.Done();
    }

    Reply tables(ApplyContext entry, Command.SourceTables c) {
        if (state.source(c.streamId()) == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (c.tables().size() > SourceState.MAX_TABLES) {
            return Refusal.malformed("expected at most " + SourceState.MAX_TABLES + " tables");
        }
        PublishedTable.put(entry.tx, c.streamId(), c.tables());
        return new Reply.Done();
    }

    Reply markNew(ApplyContext entry, Command.MarkNewSource c) {
        if (state.source(c.streamId()) == null) {
            return Refusal.unknownSource(c.streamId());
        }
        LargeValueTable.put(
                entry.tx,
                c.streamId(),
                LargeValueTable.get(entry.tx, c.streamId()).withNewDefaults());
        return new Reply.Done();
    }

    Reply omission(ApplyContext entry, Command.RecordOmission c) {
        if (state.source(c.streamId()) == null) {
            return Refusal.unknownSource(c.streamId());
        }
        LargeValues.Omitted omitted = new LargeValues.Omitted(c.table(), c.column(), c.bytes(), entry.wallMillis);
        LargeValueTable.put(
                entry.tx,
                c.streamId(),
                LargeValueTable.get(entry.tx, c.streamId()).with(omitted));
        return new Reply.Done();
    }

    /**
     * Resumes in a new epoch. Nothing of the old epoch can follow: a partly stored transaction stays so, as the gap
     * event says.
     */
    Reply resume(ApplyContext entry, Command.ResumeSource c) {
        SourceState source = state.source(c.streamId());
        if (source == null) {
            return Refusal.unknownSource(c.streamId());
        }
        if (source.phase() != Phase.STOPPED) {
            boolean same = source.epoch() == c.epoch()
                    && source.slot().equals(c.slot())
                    && source.systemId().equals(c.systemId())
                    && source.timeline() == c.timeline()
                    && source.consistentPoint().equals(c.consistentPoint());
            return same ? new Reply.Done() : conflict(source, "not stopped");
        }
        if (!source.last().equals(c.previous())) {
            return new Reply.Mismatch(source.last());
        }
        if (c.epoch() != source.epoch() + 1) {
            return conflict(source, "in epoch " + source.epoch() + ", which only the next one can follow");
        }
        histories.diverge(entry, c.streamId());
        state.put(source.ready(c.epoch(), c.slot(), c.systemId(), c.timeline(), c.consistentPoint()));
        return new Reply.Done();
    }

    static Rejected stopped(SourceState source) {
        return new Rejected(
                Rejection.SOURCE_STOPPED,
                "source " + source.name() + " is stopped (" + source.stopReason()
                        + "); an operator must accept the gap first");
    }

    static Rejected conflict(SourceState source, String fact) {
        return new Rejected(Rejection.SOURCE_CONFLICT, "source " + source.name() + " is known as: " + fact);
    }
}

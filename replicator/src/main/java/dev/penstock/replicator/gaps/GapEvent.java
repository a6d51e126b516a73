package dev.penstock.replicator.gaps;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.replicator.render.MessageRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;

/** Event that marks missing changes in the log, in a batch of its own. */
final class GapEvent {

    private GapEvent() {}

    /** Cause of the gap, and whether it cuts off a transaction, which only the log's current state shows. */
    static String reason(SourceState state, SourceFault.Gap gap) {
        String cut = state.endsTransaction()
                ? ""
                : ". The last transaction stored, committed at " + state.last().commitLsn() + ", is incomplete";
        return new PlainTexts.Gap(gap.code(), gap.failure().then(cut)).stored().whole();
    }

    /**
     * @param incomplete the stored events of a transaction that the gap cuts off
     * @param wallMicros current time, microseconds since 1970 UTC
     */
    static EventBatch batch(
            SourceState state,
            SourceFault.Gap gap,
            Optional<SourceLog.OffsetRange> incomplete,
            long wallMicros,
            JsonBytes out)
            throws EventTooLargeException {
        Optional<JsonSlice> offsets = incomplete.map(range -> JsonOutput.object()
                .put("first_offset", range.first())
                .put("last_offset", range.last())
                .finish());
        byte[] record =
                MessageRenderer.gap(gap.from().toString(), gap.to().toString(), reason(state, gap), offsets, out);
        EventBatch.Builder batch = new EventBatch.Builder(state.name(), state.database(), state.last());
        batch.add(new ChangeEvent.Builder(position(state), Action.GAP, EventSubject.SOURCE)
                .commitMicros(wallMicros)
                .barrier(true)
                .record(record)
                .build());
        batch.endTransaction(state.bound());
        return batch.build();
    }

    /**
     * Position at the end of the supplied changes: at the bound, or, within a cut-off transaction, after its last
     * event. Resumption begins a new epoch, so that no later event can have the same position.
     */
    private static SourcePosition position(SourceState state) {
        SourcePosition last = state.last();
        Lsn bound = state.bound();
        return bound.isAfter(last.commitLsn())
                ? new SourcePosition(state.epoch(), bound, 0)
                : new SourcePosition(state.epoch(), last.commitLsn(), last.ordinal() + 1);
    }
}

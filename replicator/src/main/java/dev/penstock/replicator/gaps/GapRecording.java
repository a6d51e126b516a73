package dev.penstock.replicator.gaps;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.SourceLog;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.SourceState;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A gap that is proposed to the log. Until the log accepts it, it may be the work of a successor, seen by a deposed leader that has not
 * learned of it yet: that leader compares old state, and the log refuses its command.
 *
 * @param cause without what Postgres has quoted, so that it may be logged
 */
public record GapRecording(String cause, CompletableFuture<SourceLog.AppendOutcome> outcome) {

    public static String causeOf(SourceFault.Gap gap) {
        return gap.code() + ": " + gap.failure().safe();
    }

    public static GapRecording propose(
            SourceFault.Gap gap, SourceState state, SourceLog log, long wallMillis, JsonBytes out) {
        try {
            EventBatch batch = GapEvent.batch(
                    state,
                    gap,
                    state.endsTransaction() ? Optional.empty() : log.lastTransaction(),
                    wallMillis * 1000,
                    out);
            return new GapRecording(causeOf(gap), log.stop(GapEvent.reason(state, gap), batch));
        } catch (EventTooLargeException e) {
            throw new IllegalStateException("expected a gap event to be small", e);
        }
    }

    /** Returns false until the log has replied. Throws if the log has moved or the source is stopped already. */
    public boolean isStored() throws SourceFault {
        if (!outcome.isDone()) {
            return false;
        }
        SourceLog.AppendOutcome decided = Outcomes.of(outcome, "recording a gap");
        if (!(decided instanceof SourceLog.AppendOutcome.Stored)) {
            throw new SourceFault.Retry("log_moved", "the log is not where the gap was to be recorded: " + decided);
        }
        return true;
    }
}

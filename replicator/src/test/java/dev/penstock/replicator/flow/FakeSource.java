package dev.penstock.replicator.flow;

import dev.penstock.replicator.log.SourceLog.Outcome;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceState;
import org.jspecify.annotations.Nullable;

/** The state of the source of a {@link FakeReplicatedLog}, whose lock guards it. */
final class FakeSource {

    private final String name;

    @Nullable
    SourceState state;

    int bounds;

    FakeSource(String name) {
        this.name = name;
    }

    Outcome applyIntent(String database, String slot, String publication) {
        if (state == null) {
            state = SourceState.intended(name, 1, database, slot, publication);
            return new Outcome.Accepted();
        }
        return state.database().equals(database)
                        && state.slot().equals(slot)
                        && state.publication().equals(publication)
                ? new Outcome.Accepted()
                : new Outcome.Refused("the source exists with other facts");
    }

    Outcome applyReady(String systemId, int timeline, Lsn consistentPoint) {
        SourceState was = state;
        if (was == null) {
            return new Outcome.Refused("no intent");
        }
        if (was.phase() == SourceState.Phase.STOPPED) {
            return new Outcome.Refused("the source is stopped");
        }
        if (was.phase() == SourceState.Phase.READY) {
            boolean same = was.systemId().equals(systemId)
                    && was.timeline() == timeline
                    && was.consistentPoint().equals(consistentPoint);
            return same ? new Outcome.Accepted() : new Outcome.Refused("ready with other facts");
        }
        state = was.ready(was.epoch(), was.slot(), systemId, timeline, consistentPoint);
        return new Outcome.Accepted();
    }

    Outcome applyResume(SourcePosition previous, int epoch, String systemId, int timeline, Lsn consistentPoint) {
        SourceState was = state;
        if (was == null
                || was.phase() != SourceState.Phase.STOPPED
                || !was.last().equals(previous)
                || epoch != was.epoch() + 1) {
            return new Outcome.Refused("the source is not stopped at " + previous);
        }
        state = was.ready(epoch, was.slot(), systemId, timeline, consistentPoint);
        return new Outcome.Accepted();
    }

    Outcome applyTimeline(SourcePosition previous, int timeline) {
        SourceState was = state;
        if (was == null
                || was.phase() != SourceState.Phase.READY
                || was.timeline() > timeline
                || (was.timeline() < timeline && !was.last().equals(previous))) {
            return new Outcome.Refused("the source is not ready, or not at " + previous + ", or on a later timeline");
        }
        state = was.onTimeline(timeline);
        return new Outcome.Accepted();
    }

    Outcome applyBound(SourcePosition previous, Lsn bound) {
        SourceState was = state;
        if (was == null || was.phase() != SourceState.Phase.READY) {
            return new Outcome.Refused("the source is not ready");
        }
        if (!was.last().equals(previous)) {
            return new Outcome.Refused("the source is at " + was.last());
        }
        if (!was.endsTransaction()) {
            return new Outcome.Refused("in the middle of a transaction at " + was.last());
        }
        bounds++;
        state = was.movedTo(was.last(), true, was.bound().max(bound));
        return new Outcome.Accepted();
    }
}

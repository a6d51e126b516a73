package dev.penstock.broker.features.replay;

import dev.penstock.broker.engine.planning.RepeatedRows;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.model.Replay;

/** Counts the chosen events of a range, and their rows that have a later change which is not chosen. One thread. */
final class ReplaySurvey {

    private final Replay resolved;
    private final long end;
    private final RepeatedRows rows = new RepeatedRows(RepeatedRows.MAX_KEYS);
    private long next;
    private long events;

    /**
     * @param resolved with both ends of its range, and with its filled stream
     * @param end of the stream
     */
    ReplaySurvey(Replay resolved, long end) {
        this.resolved = resolved;
        this.end = end;
        this.next = resolved.range().from();
    }

    Replay resolved() {
        return resolved;
    }

    boolean isFinished() {
        return next >= end;
    }

    void readOn(ReplayLog log) {
        Replay.Range range = resolved.range();
        if (next < range.to()) {
            next = log.scan(next, range.to(), event -> {
                if (log.isChosen(event)) {
                    events++;
                    rows.add(event.batch(), event.index(), event.row());
                } else {
                    rows.follow(event.batch(), event.index(), event.row());
                }
                return true;
            });
        } else {
            // The range alone is repeated without a fill of what follows it.
            next = log.scan(resolved.reachesPresent() ? next : Math.max(next, range.logFrom()), end, event -> {
                rows.follow(event.batch(), event.index(), event.row());
                return true;
            });
        }
    }

    ReplayCommand.PlanReplay result() {
        Replay.Range range = resolved.range();
        return new ReplayCommand.PlanReplay(
                resolved.groupId(),
                resolved.id(),
                range.from(),
                range.to(),
                range.filledStreamId(),
                events,
                rows.changed());
    }
}

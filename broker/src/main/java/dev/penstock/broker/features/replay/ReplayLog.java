package dev.penstock.broker.features.replay;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.EventChoice;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.Replay;

/** The events that a group's filter selects, from the filled stream of its replay and then from the log. Over one view, one thread. */
record ReplayLog(
        MachineView view, GroupState group, GroupFilter filter, Replay replay, BatchCache batches, EventChoice choice) {

    /** One scan reads about this many events or batches, because it holds a view and other replays share its thread. */
    private static final int MAX_EVENTS = 50_000;

    private static final int MAX_BATCHES = 500;

    /** @param row its keys by row, whatever the group is ordered by */
    record Event(LogBatch batch, int index, long[] subjects, KeyOrder row) {

        long offset() {
            return batch.baseOffset() + index;
        }
    }

    interface Visitor {

        /** Returns false if the scan ends before this event. */
        boolean takes(Event event);
    }

    /** Returns whether the request asks for the event, and not only for what follows from it. Throws {@link Refused} if that is undecided. */
    boolean isChosen(Event event) {
        return event.offset() < replay.range().to() && choice.chooses(event.batch(), event.index());
    }

    /** Returns the offset up to which it has come. */
    long scan(long from, long to, Visitor visitor) {
        long offset = from;
        for (int read = 0; offset < to && read < MAX_BATCHES && offset - from < MAX_EVENTS; read++) {
            LogBatch batch = batches.at(view, replay.streamOf(offset, group.streamId()), offset)
                    .orElseThrow(() -> new Refused(
                            ErrorCode.OFFSET_TRIMMED,
                            "events were deleted while the replay read them; begin it again"));
            boolean[] wanted = filter.subjects(batch);
            long[] subjects = EventOrders.subjects(batch);
            for (; offset < Math.min(to, batch.endOffset()); offset++) {
                int i = (int) (offset - batch.baseOffset());
                if (filter.matches(wanted, batch, i)
                        && !visitor.takes(
                                new Event(batch, i, subjects, EventOrders.BY_MOVING_ROW.at(batch, i, subjects)))) {
                    return offset;
                }
            }
        }
        return offset;
    }
}

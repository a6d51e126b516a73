package dev.penstock.broker.features.deadletters;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;

/** Tells which dead letters a seek has made obsolete. Stateless; blocks on the store. */
public final class Replays {

    private Replays() {}

    /**
     * True if the group has got the event again after a seek, and is done with that message. It was then acknowledged or discarded, or
     * it has a newer dead letter. False in any doubt, because a dead letter may be the only copy of its event.
     */
    public static boolean haveSettled(MachineView view, GroupState group, DeadLetter letter) {
        long offset = letter.offset();
        boolean isPassed = letter.origin() == group.id()
                && offset >= group.startOffset()
                && offset < group.readPosition()
                && precedesSeek(view, group, letter)
                && offset >= view.stream(group.streamId()).orElseThrow().earliest()
                && offset >= view.past(group).filterSince();
        return isPassed
                && view.unsettled(group, offset).isEmpty()
                // An event that waits for its key has no row.
                && (group.blocked() == 0 || offset < view.lowWatermark(group))
                && isSelected(view, group, offset);
    }

    /** The generation of a group is the Raft index of its last seek. */
    static boolean precedesSeek(MachineView view, GroupState group, DeadLetter letter) {
        return view.batchTimesAt(letter.streamId(), letter.number())
                .filter(stored -> stored.logIndex() < group.generation())
                .isPresent();
    }

    private static boolean isSelected(MachineView view, GroupState group, long offset) {
        return GroupFilter.ifReadable(group)
                .flatMap(filter -> LogBatch.read(view, group.streamId(), offset)
                        .filter(batch -> filter.matches(
                                filter.subjects(batch), batch, Math.toIntExact(offset - batch.baseOffset()))))
                .isPresent();
    }
}

package dev.penstock.broker.features.deadletters;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import java.util.List;
import java.util.Optional;

/** The range of the changes of rows that a redrive has sent out of their order, in offsets as clients know them. */
public record LateChanges(long from, long until) {

    public static final LateChanges NONE = new LateChanges(Long.MAX_VALUE, 0);

    /** Returns what a request says about the earlier requests of its redrive. */
    public static LateChanges of(Optional<Long> from, Optional<Long> until) {
        return new LateChanges(from.orElse(NONE.from), until.orElse(NONE.until));
    }

    public boolean isEmpty() {
        return from >= until;
    }

    LateChanges and(LateChanges other) {
        return new LateChanges(Math.min(from, other.from), Math.max(until, other.until));
    }

    /** A queue has no rows, a sink compares each redriven event with the log, and the last event of a stream overwrites no later one. */
    List<String> warnings(MachineView view, GroupState group) {
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        if (isEmpty() || !ConsumerKind.of(view, group).can(Ability.REPLAY) || from + 1 >= stream.shown(stream.end())) {
            return List.of();
        }
        var numbering = view.numbering(group.streamId());
        // A replay does not wait for a redriven message that is retried.
        return List.of(
                "redriven changes come late, so wait until the group has handled them; a consumer that keeps rows can then have old states of them"
                        + new RowRepair(view, group).ofRange(numbering.stored(from), numbering.stored(until), ""));
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupPast;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.table.GroupPastTable;
import java.util.function.UnaryOperator;

/** Records the {@link GroupPast} of groups. Only traces read it. Runs on the apply thread. */
final class GroupPasts {

    private final MachineState state;

    GroupPasts(MachineState state) {
        this.state = state;
    }

    /** Call this before each change of the plan version, because without a row that counts as a new filter. */
    void replans(ApplyContext entry, Group group, boolean newFilter) {
        change(entry, group, past -> newFilter ? past.withFilterSince(group.readPosition) : past);
    }

    /** A redriven message is not noted, because it was when it became a dead letter. A trace is not about replayed ones. */
    void failed(ApplyContext entry, Group group, long offset) {
        if (!RedrivenOffset.isAboveLog(offset)) {
            change(entry, group, past -> past.withFailure(offset));
        }
    }

    private void change(ApplyContext entry, Group group, UnaryOperator<GroupPast> change) {
        if (state.counters().supports(Feature.GROUP_PASTS)) {
            GroupPastTable.put(
                    entry.tx,
                    group.id,
                    change.apply(GroupPastTable.get(entry.tx, group.toRow().state())));
        }
    }
}

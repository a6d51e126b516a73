package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ReadView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.table.DeadLetterTable;
import dev.penstock.storage.table.ErrorTable;
import dev.penstock.storage.table.ExhaustedTable;
import dev.penstock.storage.table.MoveTable;
import dev.penstock.storage.table.PassedGroupsTable;
import java.util.List;
import java.util.Optional;

/** The part of a {@link MachineView} with the dead letters and their moves. It is valid as long as that view is open. */
public final class DeadLetterView {

    private final ReadView view;

    DeadLetterView(ReadView view) {
        this.view = view;
    }

    /** Kept dead letters, by rising number; at most {@code limit}. */
    public List<DeadLetter> kept(GroupState group, long fromDeadLetter, int limit) {
        return group.deadLetters() > 0 ? at(group, DeadLetter.Place.KEPT, fromDeadLetter, limit) : List.of();
    }

    /** Dead letters of redriven messages, by rising number; at most {@code limit}. */
    public List<DeadLetter> redriven(GroupState group, long fromDeadLetter, int limit) {
        return group.redriven() > 0 ? at(group, DeadLetter.Place.REDRIVEN, fromDeadLetter, limit) : List.of();
    }

    private List<DeadLetter> at(GroupState group, DeadLetter.Place place, long fromDeadLetter, int limit) {
        return view.first(
                limit,
                DeadLetterTable.range(group.id(), place, fromDeadLetter),
                cursor -> DeadLetterTable.at(cursor).deadLetter());
    }

    /** Dead letter that is kept, or whose message was redriven. */
    public Optional<DeadLetter> find(GroupState group, long deadLetter) {
        DeadLetterTable.Stored stored = DeadLetterTable.get(view, group.id(), DeadLetter.Place.REDRIVEN, deadLetter);
        if (stored == null) {
            stored = DeadLetterTable.get(view, group.id(), DeadLetter.Place.KEPT, deadLetter);
        }
        return Optional.ofNullable(stored).map(DeadLetterTable.Stored::deadLetter);
    }

    public Optional<String> lastError(DeadLetter deadLetter) {
        return ErrorTable.get(view, ErrorTable.key(deadLetter));
    }

    /** Returns the stored transforms of the groups that held the dead letter before this group. */
    public List<byte[]> earlierTransforms(DeadLetter deadLetter, GroupState holder) {
        return PassedGroupsTable.transforms(view, deadLetter, holder.id());
    }

    /** Returns whether the dead letter has come to its holder from another group. */
    public boolean isOfAnotherGroup(DeadLetter deadLetter, GroupState holder) {
        return deadLetter.origin() != holder.id()
                || PassedGroupsTable.get(view, deadLetter).stream().anyMatch(groupId -> groupId != holder.id());
    }

    /** Returns the reason for which an exhausted message was rejected, or nothing if it has used up its deliveries. */
    public Optional<String> rejection(ExhaustedTable.Exhausted message) {
        return ErrorTable.row(view, ErrorTable.key(message.groupId(), message.generation(), message.offset()))
                .flatMap(ErrorTable.Row::reason);
    }

    /** Move tasks of the group, newest first; only some of the finished ones. */
    public List<MoveTask> moves(GroupState group) {
        return MoveTable.of(view, group.id());
    }

    /** Running move tasks of all groups. */
    public List<MoveTask> runningMoves() {
        return MoveTable.running(view);
    }

    /** Exhausted messages of all groups, ended generations included; at most {@code limit}. */
    public List<ExhaustedTable.Exhausted> exhausted(int limit) {
        return view.first(limit, ExhaustedTable.range(), ExhaustedTable::at);
    }

    /** Exhausted messages behind the given one; at most {@code limit}. */
    public List<ExhaustedTable.Exhausted> exhaustedAfter(ExhaustedTable.Exhausted last, int limit) {
        return view.first(limit, ExhaustedTable.after(last), ExhaustedTable::at);
    }
}

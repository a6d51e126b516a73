package dev.penstock.broker.features.groups.waits;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.Offsets;
import dev.penstock.broker.features.groups.AcceptedLoss;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupPast;
import dev.penstock.storage.model.GroupState;
import java.util.List;

/** Finds the awaited events that a group will not finish unless an operator acts. Stateless. */
final class FailedEvents {

    /** Dead letters are ordered by the time of their failure, so those of awaited events are among the first. */
    static final int MAX_READ = 1_000;

    private FailedEvents() {}

    /** Throws {@link Refused} with a text that any key may see. */
    static void requireNone(MachineView view, GroupState group, WaitCursor cursor) {
        if (cursor.end() > group.config().endOffset()) {
            String end = Offsets.format(
                    view.numbering(group.streamId()).shown(group.config().endOffset()));
            throw failed(
                    group,
                    "ends before the offset " + end
                            + ", so it never gets the later events that this wait is for; penstock groups show "
                            + group.name() + " says when it has finished, and penstock groups seek " + group.name()
                            + " --at " + end
                            + " --no-end then lets it go on");
        }
        if (AcceptedLoss.lostSince(view, group) > 0) {
            throw failed(
                    group,
                    "has lost messages to retention; penstock groups accept-loss " + group.name() + " accepts that");
        }
        List<DeadLetter> kept = view.deadLetters().kept(group, 0, MAX_READ);
        for (DeadLetter dead : kept) {
            if (dead.offset() < cursor.end() || kept.size() == MAX_READ) {
                throw failed(
                        group,
                        "has a dead letter at offset "
                                + Offsets.format(
                                        view.numbering(group.streamId()).shown(dead.offset()))
                                + "; penstock dead-letters shows it, and redrives or drops it");
            }
        }
        String holder = group.config().deadLetterGroup();
        if (!holder.isEmpty() && hasPassedOn(view, group, cursor)) {
            throw failed(group, "has passed a dead letter to group '" + holder + "'");
        }
    }

    /** The other group may have acknowledged the dead letter between two checks. */
    private static boolean hasPassedOn(MachineView view, GroupState group, WaitCursor cursor) {
        GroupPast past = view.past(group);
        return (past.failedEnd() > cursor.failedEnd() && past.failedEnd() <= cursor.end())
                || view.group(group.config().deadLetterGroup()).stream()
                        .flatMap(holder -> view.deadLetters().redriven(holder, 0, MAX_READ).stream())
                        .anyMatch(dead -> dead.origin() == group.id() && dead.offset() < cursor.end());
    }

    private static Refused failed(GroupState group, String what) {
        return new Refused(ErrorCode.WAIT_FAILED, "group '" + group.name() + "' " + what);
    }
}

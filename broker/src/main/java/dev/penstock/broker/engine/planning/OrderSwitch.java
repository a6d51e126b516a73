package dev.penstock.broker.engine.planning;

import dev.penstock.storage.command.GroupCommand.OrderGroup;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Switches on the order of a group that exists. A request stores a field, from which on the group takes no new events, so that the set of its
 * unsettled messages can only shrink. The leader then proposes their keys in an {@link OrderGroup}. The field stays afterwards. Stateless.
 */
public final class OrderSwitch {

    private static final int TAG = 63;

    public static final TaggedFields ASK = TaggedFields.NONE.with(TAG, new byte[] {1});
    public static final TaggedFields CANCEL = TaggedFields.NONE.removing(TAG);

    private OrderSwitch() {}

    public static boolean isAskedBy(GroupChange change) {
        return change.settings().get(TAG).length > 0;
    }

    public static boolean isCancelledBy(GroupChange change) {
        return change.settings().tags().contains(TAG) && !isAskedBy(change);
    }

    public static boolean isPending(GroupConfig config) {
        return config.ordering() == GroupConfig.Ordering.NONE
                && config.settings().has(TAG);
    }

    /** The consumers of such a group were written for no order, and may handle the messages of one response at the same time. */
    static boolean isDone(GroupConfig config) {
        return config.ordering() == GroupConfig.Ordering.KEY
                && config.settings().has(TAG);
    }

    /** Returns the ordering that the group has, or is about to get. */
    public static GroupConfig.Ordering wanted(GroupConfig config) {
        return isPending(config) ? GroupConfig.Ordering.KEY : config.ordering();
    }

    /** Returns the field of this configuration, as a change. */
    public static TaggedFields fieldOf(GroupConfig config) {
        return config.settings().has(TAG) ? ASK : CANCEL;
    }

    /** Returns why the group's name prevents the order. */
    public static Optional<String> obstacle(MachineView view, String name) {
        if (!GroupName.isValid(name, true)) {
            return Optional.of(
                    "the name of an ordered group has at most 75 characters, and does not end with .standard");
        }
        String queue = GroupName.queueOf(name, true);
        return view.group(queue).map(twin -> "the group " + twin.name() + " already is the SQS queue " + queue);
    }

    /** Returns the command that completes a pending switch, unless the group must settle messages first. Reads the log. */
    public static Optional<OrderGroup> completion(MachineView view, GroupState group, BatchCache batches) {
        if (!isPending(group.config())
                || group.unsettledRows() > OrderGroup.MAX_MESSAGES
                || view.replays().newest(group.id()).filter(Replay::isActive).isPresent()
                || obstacle(view, group.name()).isPresent()) {
            return Optional.empty();
        }
        long[] offsets = view.unreplayed(group, OrderGroup.MAX_MESSAGES, _ -> true).stream()
                .mapToLong(UnsettledMessage::offset)
                .filter(offset -> !RedrivenOffset.isAboveLog(offset))
                .toArray();
        BatchCache.Walk walk = batches.walk(view, group);
        Map<Long, long[]> subjectsOfBatch = new HashMap<>();
        List<KeyOrder> orders = new ArrayList<>();
        for (long offset : offsets) {
            // A message whose event retention has deleted is never delivered again.
            orders.add(walk.event(offset)
                    .map(event -> EventOrders.BY_MOVING_ROW.at(
                            event.batch(),
                            event.index(),
                            subjectsOfBatch.computeIfAbsent(
                                    event.batch().baseOffset(), _ -> EventOrders.subjects(event.batch()))))
                    .orElse(KeyOrder.NONE));
        }
        return KeyOrder.passABarrier(orders)
                ? Optional.empty()
                : Optional.of(new OrderGroup(group.id(), group.generation(), group.planVersion(), offsets, orders));
    }
}

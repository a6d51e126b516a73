package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the events below a group's read position that are not settled. A leader of version 0.2.0, which leased the events of sinks, leaves
 * such events, and so does an administrator who receives a sink's messages. Events must be asked for in rising order.
 */
final class Leftovers {

    final long readPosition;

    private final Map<Long, Long> blockedFrom = new HashMap<>();
    private final EventOrders orders;
    private long nextMessage = -1;

    Leftovers(MachineView view, GroupState group) {
        readPosition = group.readPosition();
        orders = EventOrders.of(group);
        view.blocked(group).forEach(blocked -> blockedFrom.put(blocked.key(), blocked.offset()));
    }

    /** An exhausted message is not open, because it is about to become a dead letter. */
    static boolean isOpen(UnsettledMessage message) {
        return message.state() != UnsettledMessage.State.EXHAUSTED;
    }

    /** Returns whether the event is leased, delayed or ready. */
    boolean hasMessage(MachineView view, GroupState group, long offset) {
        if (nextMessage < offset) {
            List<UnsettledMessage> next = view.unsettled(group, offset, 1, Leftovers::isOpen);
            nextMessage = next.isEmpty() ? Long.MAX_VALUE : next.get(0).offset();
        }
        return nextMessage == offset;
    }

    /** Returns whether the event was passed over because an earlier one of its key was not settled. */
    boolean isBlocked(LogBatch batch, int i) {
        return !blockedFrom.isEmpty()
                && Arrays.stream(
                                orders.at(batch, i, EventOrders.subjects(batch)).waitingKeys())
                        .allMatch(key -> blockedFrom.getOrDefault(key, Long.MAX_VALUE) <= batch.baseOffset() + i);
    }
}

package dev.penstock.broker.engine.planning;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds messages beyond the retention of their queue: they leave it before the next grant, so that queues without
 * receives need no work. Apply checks their age. Stateless.
 */
public final class QueueRetention {

    /** A trim without messages moves the read position this often, in offsets. */
    private static final long EMPTY_TRIM_OFFSETS = 4096;

    private QueueRetention() {}

    /**
     * Reads no more than a plan does.
     *
     * @param filter of the group
     * @param evaluatedTo nothing from the read position to here is the queue's
     * @param nowMillis log time
     */
    public static Optional<Command> trim(
            MachineView view,
            GroupState group,
            GroupFilter filter,
            BatchCache batches,
            long evaluatedTo,
            long nowMillis) {
        QueueConfig queue = group.config().queue().orElse(null);
        StreamState stream = view.stream(group.streamId()).orElse(null);
        if (queue == null || queue.retentionMillis() == QueueConfig.NO_RETENTION || stream == null) {
            return Optional.empty();
        }
        long lowWatermark = view.lowWatermark(group);
        long from = Math.max(
                Math.max(stream.earliest(), group.startOffset()),
                lowWatermark == group.readPosition() ? Math.max(lowWatermark, evaluatedTo) : lowWatermark);
        UndeliveredMessages waiting = new UndeliveredMessages(view, group, filter);
        long to = from;
        long lost = 0;
        while (to < Math.min(stream.end(), from + UnorderedGrantPlanner.READ_BUDGET)) {
            LogBatch batch = batches.at(view, group.streamId(), to).orElse(null);
            if (batch == null || nowMillis - batch.stampMillis() < queue.keptMillis()) {
                break;
            }
            lost += waiting.in(batch, to);
            to = batch.endOffset();
        }
        boolean isWorth =
                lost > 0 || to - from >= EMPTY_TRIM_OFFSETS || (to > from && isAnyReadyBelow(view, group, to));
        return isWorth
                ? Optional.of(
                        new RetentionCommand.TrimQueue(group.id(), group.generation(), group.readPosition(), to, lost))
                : Optional.empty();
    }

    private static boolean isAnyReadyBelow(MachineView view, GroupState group, long offset) {
        List<UnsettledMessage> first = view.ready(group, 0, 1);
        return !first.isEmpty() && first.get(0).offset() < offset;
    }

    /** The queue's messages that were never delivered: beyond the read position, or blocked by their keys. */
    private static final class UndeliveredMessages {
        private final MachineView view;
        private final GroupState group;
        private final GroupFilter filter;
        private final Map<Long, Long> blocked = new HashMap<>();

        UndeliveredMessages(MachineView view, GroupState group, GroupFilter filter) {
            this.view = view;
            this.group = group;
            this.filter = filter;
        }

        int in(LogBatch batch, long from) {
            boolean[] wanted = filter.subjects(batch);
            if (!UnorderedGrantPlanner.any(wanted)) {
                return 0;
            }
            long[] subjects = EventOrders.subjects(batch);
            int count = 0;
            long first = group.blocked() > 0 ? from : Math.max(from, group.readPosition());
            for (long offset = first; offset < batch.endOffset(); offset++) {
                int i = (int) (offset - batch.baseOffset());
                if (wanted[batch.columns().subject(i)]
                        && filter.wants(batch, i)
                        && (offset >= group.readPosition()
                                || isBehindItsKey(EventOrders.BY_ROW.at(batch, i, subjects), offset))) {
                    count++;
                }
            }
            return count;
        }

        private boolean isBehindItsKey(KeyOrder order, long offset) {
            if (blocked.isEmpty()) {
                for (BlockedKey key : view.blocked(group)) {
                    blocked.put(key.key(), key.offset());
                }
            }
            boolean waits = false;
            for (long key : order.waitingKeys()) {
                if (blocked.getOrDefault(key, Long.MAX_VALUE) > offset) {
                    return false;
                }
                waits = true;
            }
            return waits && view.unsettled(group, offset).isEmpty();
        }
    }
}

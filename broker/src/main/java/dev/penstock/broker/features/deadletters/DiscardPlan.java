package dev.penstock.broker.features.deadletters;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.Positions;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.Discards;
import dev.penstock.broker.engine.planning.EventChoice;
import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;

/**
 * What a discard by a filter finds in a group.
 *
 * @param waiting the events that are unread, blocked, delayed or ready, which it removes
 * @param inFlight those that consumers have. They stay, so that their rows stay with one handler, and are removed if they come back.
 * @param warnings about the rows that it leaves in old states
 * @param until the offset after the range, as clients see it
 */
public record DiscardPlan(
        GroupState group,
        Discards.Rule rule,
        long lowWatermark,
        long waiting,
        long inFlight,
        List<String> warnings,
        long until) {

    /** Reads the log from the group's oldest open event to the end of the range. Throws {@link Refused}. */
    static DiscardPlan of(
            MachineView view, GroupState group, StartPosition start, StartPosition until, EventFilter filter) {
        ConsumerKind kind = ConsumerKind.of(view, group);
        if (kind != ConsumerKind.GROUP && kind != ConsumerKind.WEBHOOK) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "'" + group.name()
                            + "' cannot discard by a filter or a range, which only a group of changes or a webhook can;"
                            + " discard one message by its offset, or move it with a seek");
        }
        if (!Feature.CHOSEN_EVENTS.isIn(view.featureLevel())) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "a discard takes a filter or a range only when the upgrade of the cluster is finished");
        }
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        Positions positions = Positions.uncached();
        long from = positions.inside(view, stream, start);
        long to = positions.inside(view, stream, until);
        if (from > to) {
            throw new Refused(ErrorCode.INVALID_REQUEST, "expected a start that does not lie after the end");
        }
        long lowWatermark = view.lowWatermark(group);
        Count count = new Count(view, group, new EventChoice(filter));
        count.read(Math.max(from, lowWatermark), to);
        return new DiscardPlan(
                group,
                new Discards.Rule(group.generation(), from, to, filter),
                lowWatermark,
                count.waiting,
                count.inFlight,
                count.warnings(),
                stream.shown(to));
    }

    private static final class Count {
        private final MachineView view;
        private final GroupState group;
        private final GroupFilter filter;
        private final EventChoice choice;
        private final EventOrders orders;
        private final Map<Long, Long> blockedFrom = new HashMap<>();
        long waiting;
        long inFlight;
        private final LongSummaryStatistics changes = new LongSummaryStatistics();

        Count(MachineView view, GroupState group, EventChoice choice) {
            this.view = view;
            this.group = group;
            this.choice = choice;
            this.filter = GroupFilter.ifReadable(group)
                    .orElseThrow(
                            () -> new Refused(ErrorCode.NOT_READY, "this node cannot read the filter of the group"));
            this.orders = EventOrders.of(group);
            view.blocked(group).forEach(key -> blockedFrom.put(key.key(), key.offset()));
        }

        void read(long from, long to) {
            BatchCache batches = new BatchCache(0);
            long offset = from;
            while (offset < to) {
                LogBatch batch = batches.at(view, group.streamId(), offset).orElseThrow();
                boolean[] wanted = filter.subjects(batch);
                long[] subjects = EventOrders.subjects(batch);
                for (; offset < Math.min(to, batch.endOffset()); offset++) {
                    int i = (int) (offset - batch.baseOffset());
                    if (batch.columns().action(i) != Action.GAP && choice.mayChoose(batch, i)) {
                        add(batch, i, wanted, subjects);
                    }
                }
            }
        }

        private void add(LogBatch batch, int i, boolean[] wanted, long[] subjects) {
            long offset = batch.baseOffset() + i;
            boolean isRead = offset < group.readPosition();
            Optional<State> state =
                    isRead ? view.unsettled(group, offset).map(UnsettledMessage::state) : Optional.empty();
            boolean isOpen = state.isPresent()
                    ? state.get() != State.EXHAUSTED
                    : filter.matches(wanted, batch, i)
                            && (!isRead
                                    || (!blockedFrom.isEmpty() && isBlocked(orders.at(batch, i, subjects), offset)));
            if (!isOpen || !choice.chooses(batch, i)) {
                return;
            }
            if (state.equals(Optional.of(State.LEASED))) {
                inFlight++;
            } else {
                waiting++;
            }
            if (batch.columns().action(i) != Action.MESSAGE) {
                changes.accept(offset);
            }
        }

        List<String> warnings() {
            return changes.getCount() == 0
                    ? List.of()
                    : List.of("without these changes, a consumer that keeps rows is left with old states of them"
                            + new RowRepair(view, group).ofRange(changes.getMin(), changes.getMax() + 1, ""));
        }

        private boolean isBlocked(KeyOrder order, long offset) {
            LongPredicate blocks = key -> blockedFrom.getOrDefault(key, Long.MAX_VALUE) <= offset;
            long[] keys = order.waitingKeys();
            return blocks.test(BlockedKey.tableKey(order.subject()))
                    || (keys.length > 0 && LongStream.of(keys).allMatch(blocks));
        }
    }
}

package dev.penstock.broker.engine.planning;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Plans the grants of an ordered group. Beside its {@link ReadyMessages} it takes events whose keys were blocked, and then
 * new events. An event is granted if no earlier one with a key in common is unsettled or blocked, unless that one
 * precedes it in the same response; else it is blocked, and its keys with it ({@link BlockedEvents}). A barrier is granted
 * alone, once nothing of its subject is unsettled or blocked before it. A delayed event ends the plan: all that follow
 * have to wait longer. {@link ReplayedMessages} get the room that is left.
 *
 * <p>An event blocks its whole table in place of its keys if it is a barrier, follows one or a {@link KeyMigration}, or finds no room for its keys.
 * The group reads on, and the table catches up later ({@link TableCatchUp}).
 *
 * <p>Reads the applied state and the log; changes only the blocked events. Apply checks every plan.
 */
public final class OrderedGrantPlanner implements GrantPlanner {

    /** Blocked keys checked in one plan. */
    private static final int WAITING_BUDGET = 10_000;

    /** Beyond this size a receive shrinks by what stays leased, because the more is leased, the more keys meet. */
    private static final int MAX_BESIDE_OTHERS = 1_000;

    /** How an event waits. */
    private enum Wait {
        NONE,
        AT_ITS_KEYS,
        /** With its table, until the subject is freed. */
        FOR_ITS_TABLE,
        /** With its table, for something that nothing announces. Each plan looks at it again. */
        WITH_ITS_TABLE
    }

    private final MachineView view;
    private final GroupState group;
    private final GroupFilter filter;
    private final ValueFilter values;
    private final EventOrders orders;
    private final @Nullable RowVersions versions;
    /** Each instance is asked for rising offsets, so the blocked tables have their own. */
    private final @Nullable RowVersions earlierVersions;

    /** If not, the group stops reading when it has too many blocked keys. A queue is a single subject, and a sink stores one position. */
    private final boolean blocksTables;

    private final BatchCache batches;
    private final ReadyMessages ready;
    private final BlockedEvents blocked;
    private final UnsettledKeys unsettled;
    private final ReplayedMessages replayed;
    private final KeyBlocking blocking;
    private final @Nullable LogBatch next;
    private final long end;
    private final long nowMillis;
    private long notBeforeMillis = GrantPlan.NOW;

    /** Whether the plan has ended at an event that must wait, and cannot be noted as blocked. */
    private boolean hasStopped;

    private int room;

    /** The messages that stay leased, with those of this round. */
    private long held;

    /**
     * @param blocked of this group's generation and plan version, from the state's read position on
     * @param acks the acknowledgements that precede the grants in their entry
     * @param maxInFlight messages the group may have under lease
     * @param nowMillis log time
     * @param next batch that continues the stream when the plan is applied. It may never be stored, so the plan ends at
     *     its first event that has to wait
     */
    public OrderedGrantPlanner(
            MachineView view,
            GroupState group,
            GroupFilter filter,
            BatchCache batches,
            ReadyMessageCursor readyCursor,
            BlockedEvents blocked,
            List<LeaseRef> acks,
            int maxInFlight,
            long nowMillis,
            Effort effort,
            @Nullable LogBatch next) {
        this.view = view;
        this.group = group;
        this.filter = filter;
        this.values = new ValueFilter(filter, effort.valueBudget);
        this.orders = EventOrders.of(group);
        this.batches = batches;
        this.blocked = blocked;
        this.replayed = new ReplayedMessages(view, group, readyCursor.replay, nowMillis);
        this.unsettled = new UnsettledKeys(view, group, replayed.acknowledge(acks, this::free));
        this.blocking = new KeyBlocking(view, group, blocked, unsettled, replayed);
        if (!blocked.isEmpty()) {
            unsettled.settling().forEach(this::free);
        }
        this.nowMillis = nowMillis;
        StreamState stream = view.stream(group.streamId()).orElseThrow();
        this.next = next;
        this.end = next != null ? next.endOffset() : stream.end();
        boolean isRows = group.config().mode() == GroupConfig.Mode.ROWS;
        this.versions = isRows ? new RowVersions(view, group, filter, values, batches, end, nowMillis) : null;
        this.earlierVersions = isRows ? new RowVersions(view, group, filter, values, batches, end, nowMillis) : null;
        this.blocksTables = Feature.BLOCKED_TABLES.isIn(view.featureLevel())
                && ConsumerKind.ofConfig(group.config()) == ConsumerKind.GROUP;
        blocked.trimmedTo(Math.max(stream.earliest(), group.startOffset()));
        this.ready = new ReadyMessages(view, group, readyCursor, nowMillis);
        this.held = group.leased() - acks.size();
        this.room = (int) Math.max(0, maxInFlight - group.leased());
    }

    private void free(KeyOrder order) {
        for (long key : order.keys()) {
            blocked.freed(key);
        }
    }

    @Override
    public GrantPlan next(int max, long maxBytes, Retries retries) {
        return next(max, maxBytes, retries, false);
    }

    @Override
    public GrantPlan next(int max, long maxBytes, Retries retries, boolean onePerKey) {
        long readPosition = blocked.readPosition();
        int share = (int) Math.min(max, Math.max(MAX_BESIDE_OTHERS, max - held));
        KeyedPicks picks =
                new KeyedPicks(Math.min(share, room), maxBytes, onePerKey || OrderSwitch.isDone(group.config()));
        blocking.begin(picks);
        readOn();
        blocking.endMigrationWaits();
        Filling filling = new Filling(picks);
        boolean more = ready.fill(filling, retries);
        long unclaimed = replayed.fill(filling, ready.retriesLeft(), unsettled::areAtHandlers);
        if (unclaimed != 0) {
            blocked.freed(unclaimed);
            ready.searchAll();
            more = true;
        }
        List<KeyedPicks.Event> events = picks.events();
        List<KeyedPicks.Event> unblocked = events.stream()
                .takeWhile(event -> event.offset() < readPosition)
                .toList();
        List<KeyedPicks.Event> fresh = events.subList(unblocked.size(), events.size());
        KeyPlan keys = new KeyPlan(
                ordersOf(fresh), offsetsOf(unblocked), ordersOf(unblocked), blocked.blocks(picks.count() > 0));
        room -= picks.count();
        held += picks.count();

        return new GrantPlan(
                readPosition,
                blocked.evaluated(),
                offsetsOf(fresh),
                toArray(picks.retries.keySet()),
                keys,
                DelayPlan.NONE,
                notBeforeMillis,
                more || blocked.wantsReading() || blocked.wantsReporting());
    }

    @Override
    public void accept(GrantPlan plan) {
        blocked.proposed();
        ready.accept(plan);
        values.renew();
    }

    private final class Filling implements ReadyMessages.Picks {

        private final KeyedPicks picks;

        Filling(KeyedPicks picks) {
            this.picks = picks;
        }

        @Override
        public int count() {
            return picks.count();
        }

        @Override
        public int room() {
            return picks.full ? 0 : picks.room();
        }

        @Override
        public boolean take(UnsettledMessage message) {
            if (blocking.isBlocked(message.order(), message.offset(), picks)
                    || !picks.takeRetry(message, ready.valueBytes(batches, message))) {
                return false;
            }
            // What waits behind it may follow it in this response.
            lookAgain(message.order());
            return true;
        }

        @Override
        public boolean takeNew() {
            boolean waitingLeft = pickWaiting(picks);
            waitingLeft |= catchUp(picks);
            return pickFresh(picks, blocked.evaluated() + UnorderedGrantPlanner.READ_BUDGET) || waitingLeft;
        }
    }

    // ---- what waited ----

    /** True if it ended before all was read, though there was capacity left. */
    private boolean pickWaiting(KeyedPicks picks) {
        List<Long> again = new ArrayList<>();
        int looked = 0;
        while (!picks.full && looked < WAITING_BUDGET) {
            Long key = blocked.nextCandidate();
            if (key == null) {
                break;
            }
            looked++;
            if (!pickLine(picks, key)) {
                again.add(key);
            }
        }
        boolean left = !picks.full && blocked.hasCandidates();
        again.forEach(blocked::candidateAgain);
        return left;
    }

    /** False if the key must be checked again. */
    private boolean pickLine(KeyedPicks picks, long key) {
        BlockedOffsets line = blocked.line(key);
        while (line != null && !line.isEmpty()) {
            long offset = line.first();
            LogBatch batch = batchAt(offset);
            int i = (int) (offset - batch.baseOffset());
            KeyOrder order = values.order(orders, batch, i, EventOrders.subjects(batch));
            if (!blocked.isFirst(order, offset)
                    || blocking.waitsAtMigration(batch, i, order)
                    || blocking.isBlocked(order, offset, picks)) {
                return true;
            }
            if (isSupersededInLine(batch, i, line)) {
                blocked.leaveOut(order, key);
                line = blocked.line(key);
                continue;
            }
            if (!picks.take(offset, order, batch.columns().valueBytes(i))) {
                return false;
            }
            blocked.take(order);
            blocked.noteOut(order, offset);
            line = blocked.line(key);
        }
        return true;
    }

    /** In mode rows: what waits next behind the same key is a newer version of the same row. */
    private boolean isSupersededInLine(LogBatch batch, int i, BlockedOffsets line) {
        if (versions == null || line.size() < 2) {
            return false;
        }
        LogBatch next = batchAt(line.second());
        return versions.supersedes(next, (int) (line.second() - next.baseOffset()), batch, i);
    }

    /** Reads the blocked events of keys that have none in memory. */
    private void readOn() {
        if (!blocked.wantsReading()) {
            return;
        }
        long at = blocked.readFrom();
        long to = Math.min(blocked.readUntil(), at + UnorderedGrantPlanner.READ_BUDGET);
        while (at < to && blocked.wantsReading() && !values.isSpent()) {
            LogBatch batch = batchAt(at);
            boolean[] wanted = filter.subjects(batch);
            long[] subjects = EventOrders.subjects(batch);
            long end = Math.min(to, batch.endOffset());
            for (; at < end && blocked.wantsReading() && !values.isSpent(); at++) {
                int i = (int) (at - batch.baseOffset());
                if (matches(batch, i, wanted)) {
                    blocked.read(values.order(orders, batch, i, subjects), at);
                }
            }
        }
        blocked.readTo(at);
    }

    // ---- what waited with its table ----

    /** True if a further plan may find more. */
    private boolean catchUp(KeyedPicks picks) {
        if (picks.full || !blocked.tables.isAnyAwake()) {
            return false;
        }
        // A plan ends at the first event of a blocked table in the batch that is not stored yet.
        long to = next == null ? blocked.evaluated() : Math.min(blocked.evaluated(), next.baseOffset());
        return new TableCatchUp(blocked.tables, new EarlierEvents(picks), blocked.earliest(), to).run();
    }

    private final class EarlierEvents implements TableCatchUp.Events {

        private final KeyedPicks picks;
        private @Nullable LogBatch current;
        private boolean[] wanted = {};
        private long[] subjects = {};

        EarlierEvents(KeyedPicks picks) {
            this.picks = picks;
        }

        @Override
        public @Nullable KeyOrder orderAt(long offset) {
            LogBatch batch = batchOf(offset);
            int i = (int) (offset - batch.baseOffset());
            return matches(batch, i, wanted) ? values.order(orders, batch, i, subjects) : null;
        }

        @Override
        public TableCatchUp.Outcome evaluate(KeyOrder order, long offset) {
            LogBatch batch = batchOf(offset);
            int i = (int) (offset - batch.baseOffset());
            Wait wait = blocked.isReadPast(order, offset) ? Wait.WITH_ITS_TABLE : waitOf(batch, i, order, picks);
            if (wait == Wait.NONE) {
                return pick(picks, batch, i, order, earlierVersions)
                        ? TableCatchUp.Outcome.PASSED
                        : TableCatchUp.Outcome.LEFT;
            }
            block(order, offset, wait);
            return wait == Wait.AT_ITS_KEYS ? TableCatchUp.Outcome.PASSED : TableCatchUp.Outcome.WAITS;
        }

        @Override
        public boolean isSpent() {
            return values.isSpent() || blocked.hasMovedEnough();
        }

        private LogBatch batchOf(long offset) {
            LogBatch batch = current;
            if (batch == null || offset < batch.baseOffset() || offset >= batch.endOffset()) {
                batch = batchAt(offset);
                current = batch;
                wanted = filter.subjects(batch);
                subjects = EventOrders.subjects(batch);
            }
            return batch;
        }
    }

    // ---- what was never evaluated ----

    /** True if it ended before all was evaluated, and more could be evaluated now. */
    private boolean pickFresh(KeyedPicks picks, long budgetEnd) {
        notBeforeMillis = replayed.heldUntilMillis();
        if (notBeforeMillis != GrantPlan.NOW) {
            return false;
        }
        hasStopped = false;
        NavigableSet<Long> leftToOthers =
                group.config().queue().isPresent() ? leftToOthers(picks) : Collections.emptyNavigableSet();
        long passed = leftToOthers.isEmpty() ? 0 : leftToOthers.last() + 1;
        while ((!picks.full || blocked.evaluated() < passed) && blocked.evaluated() < Math.min(end, budgetEnd)) {
            if (mustStopReading()) {
                return false;
            }
            if (blocked.hasMovedEnough() || values.isSpent()) {
                return true;
            }
            long from = blocked.evaluated();
            LogBatch batch = batchAt(from);
            pickFresh(picks, batch, Math.min(batch.endOffset(), budgetEnd), leftToOthers);
            if (notBeforeMillis != GrantPlan.NOW || hasStopped) {
                return false;
            }
            if (blocked.evaluated() == from) {
                return true;
            }
        }
        return blocked.evaluated() < end;
    }

    /** Messages of a FIFO queue that this receive skips, to take more messages of the groups that it has begun. */
    private NavigableSet<Long> leftToOthers(KeyedPicks picks) {
        MessageGroupOrder messageGroups = new MessageGroupOrder();
        long at = blocked.evaluated();
        long to = Math.min(end, at + MessageGroupOrder.lookAhead(picks.room()));
        boolean due = true;
        while (at < to && due) {
            LogBatch batch = batchAt(at);
            boolean[] wanted = filter.subjects(batch);
            long[] subjects = EventOrders.subjects(batch);
            due = filter.dueMillis(view, batch, 0, group.config().delayMillis()) <= nowMillis;
            for (; due && at < Math.min(to, batch.endOffset()); at++) {
                int i = (int) (at - batch.baseOffset());
                if (matches(batch, i, wanted)) {
                    messageGroups.add(orders.at(batch, i, subjects), at);
                }
            }
        }
        return messageGroups.leftBy(picks.room(), (order, offset) -> blocking.isBlocked(order, offset, picks));
    }

    private void pickFresh(KeyedPicks picks, LogBatch batch, long to, NavigableSet<Long> leftToOthers) {
        boolean[] wanted = filter.subjects(batch);
        long[] subjects = EventOrders.subjects(batch);
        for (long offset = blocked.evaluated(); offset < to && !values.isSpent(); offset++) {
            int i = (int) (offset - batch.baseOffset());
            if (!matches(batch, i, wanted)) {
                blocked.evaluatedTo(offset + 1);
                continue;
            }
            long dueMillis = filter.dueMillis(view, batch, i, group.config().delayMillis());
            if (dueMillis > nowMillis) {
                notBeforeMillis = dueMillis;
                return;
            }
            KeyOrder order = values.order(orders, batch, i, subjects);
            if (blocked.tables.blockedFrom(order.subject()) <= offset) {
                if (next != null) {
                    hasStopped = true;
                    return;
                }
                blocked.evaluatedTo(offset + 1);
                continue;
            }
            boolean isLeft = leftToOthers.contains(offset);
            Wait wait = isLeft ? Wait.AT_ITS_KEYS : waitOf(batch, i, order, picks);
            if (wait != Wait.NONE) {
                if (next != null) {
                    hasStopped = true;
                    return;
                }
                block(order, offset, wait);
                if (isLeft) {
                    lookAgain(order);
                }
                blocked.evaluatedTo(offset + 1);
                if (blocked.hasMovedEnough() || mustStopReading()) {
                    return;
                }
            } else if (pick(picks, batch, i, order, versions)) {
                blocked.evaluatedTo(offset + 1);
            } else if (leftToOthers.higher(offset) != null) {
                blocked.block(order, offset);
                lookAgain(order);
                blocked.evaluatedTo(offset + 1);
            } else {
                return;
            }
        }
    }

    private boolean mustStopReading() {
        return !blocksTables && blocked.isFull();
    }

    // ---- one event that is evaluated for the first time ----

    private Wait waitOf(LogBatch batch, int i, KeyOrder order, KeyedPicks picks) {
        long offset = batch.baseOffset() + i;
        if (followsBlockedMove(batch, i, order)) {
            return Wait.WITH_ITS_TABLE;
        }
        boolean atMigration = blocking.waitsAtMigration(batch, i, order);
        if (!atMigration && !blocking.isBlocked(order, offset, picks)) {
            return Wait.NONE;
        }
        if (!blocksTables) {
            return Wait.AT_ITS_KEYS;
        }
        if (atMigration || order.isBarrier() || blocking.isBehindBarrier(order.subject(), offset, picks)) {
            return Wait.FOR_ITS_TABLE;
        }
        return blocked.hasRoomFor(order) ? Wait.AT_ITS_KEYS : Wait.WITH_ITS_TABLE;
    }

    /** Whether the event inserts a row whose delete waits with another partition. No line has the key that the two share. */
    private boolean followsBlockedMove(LogBatch batch, int i, KeyOrder order) {
        if (order.thirdKey() == 0 || blocked.tables.isEmpty() || batch.columns().action(i) != Action.INSERT) {
            return false;
        }
        long offset = batch.baseOffset() + i;
        for (long at = offset - 1; at >= Math.max(blocked.earliest(), offset - PartitionMoves.MAX_DISTANCE); at--) {
            LogBatch of = at >= batch.baseOffset() ? batch : batchAt(at);
            int j = (int) (at - of.baseOffset());
            if (of.columns().action(j) == Action.DELETE && PartitionMoves.key(of, j) == order.thirdKey()) {
                long subject =
                        values.order(orders, of, j, EventOrders.subjects(of)).subject();
                return blocked.tables.blockedFrom(subject) <= at && matches(of, j, filter.subjects(of));
            }
        }
        return false;
    }

    /** Grants a free event, or leaves it out for a newer version. Returns false if the response is full. */
    private boolean pick(KeyedPicks picks, LogBatch batch, int i, KeyOrder order, @Nullable RowVersions newer) {
        if (newer != null && newer.isSuperseded(batch, i)) {
            return true;
        }
        long offset = batch.baseOffset() + i;
        if (!picks.take(offset, order, batch.columns().valueBytes(i))) {
            return false;
        }
        blocked.noteOut(order, offset);
        return true;
    }

    private void block(KeyOrder order, long offset, Wait wait) {
        if (wait == Wait.AT_ITS_KEYS) {
            blocked.block(order, offset);
            return;
        }
        blocked.tables.block(order.subject(), offset);
        if (wait == Wait.FOR_ITS_TABLE) {
            blocked.tables.sleep(order.subject());
        }
    }

    private void lookAgain(KeyOrder order) {
        for (long key : order.waitingKeys()) {
            blocked.candidateAgain(key);
        }
    }

    private boolean matches(LogBatch batch, int i, boolean[] wanted) {
        return wanted[batch.columns().subject(i)] && filter.wants(batch, i) && values.matches(batch, i);
    }

    private LogBatch batchAt(long offset) {
        return next != null && offset >= next.baseOffset()
                ? next
                : batches.at(view, group.streamId(), offset)
                        .orElseThrow(() -> new IllegalStateException("expected offset " + offset + " of stream "
                                + group.streamId() + ", wanted by group " + group.id() + ", to be stored"));
    }

    private static long[] offsetsOf(List<KeyedPicks.Event> events) {
        return events.stream().mapToLong(KeyedPicks.Event::offset).toArray();
    }

    private static List<KeyOrder> ordersOf(List<KeyedPicks.Event> events) {
        return events.stream().map(KeyedPicks.Event::order).toList();
    }

    private static long[] toArray(Set<Long> offsets) {
        return offsets.stream().mapToLong(Long::longValue).toArray();
    }
}

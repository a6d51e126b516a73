package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Plans the grants of an unordered group. Reads the applied state and the log, changes nothing. A wrong or stale plan
 * can delay, never lose, double or reorder: apply checks it. Apply cannot check only one thing: that an offset does not
 * match, or is superseded.
 *
 * <p>{@link ReadyMessages} decides between the ready messages and the events that were never delivered. No
 * overlay of proposals on their way is needed: a group is planned only while none of its grants is.
 */
public final class UnorderedGrantPlanner implements GrantPlanner {

    /** Offsets evaluated in one plan at most, so that a filter that matches nothing cannot delay other groups. */
    static final long READ_BUDGET = 100_000;

    /** Messages reached before their time in one plan at most: about 10 bytes each in the grant. */
    static final int MAX_DELAYED = 1_000;

    private final MachineView view;
    private final GroupState group;
    private final GroupFilter filter;
    private final ValueFilter values;
    private final @Nullable RowVersions versions;
    private final BatchCache batches;
    private final ReadyMessages ready;
    private final ReplayedMessages replayed;
    private final @Nullable LogBatch next;
    private final long end;
    private final long nowMillis;
    private long readPosition;
    private long evaluated;

    private int room;
    /** All that follows waits until then. */
    private long notBeforeMillis;

    /**
     * @param evaluatedTo offsets below it were evaluated under this plan version already and none of them at or above
     *     the group's read position matches
     * @param maxInFlight messages the group may have under lease
     * @param nowMillis log time
     * @param next batch that continues the stream when the plan is applied; the view does not have it yet
     */
    public UnorderedGrantPlanner(
            MachineView view,
            GroupState group,
            GroupFilter filter,
            BatchCache batches,
            ReadyMessageCursor readyCursor,
            long evaluatedTo,
            int maxInFlight,
            long nowMillis,
            Effort effort,
            @Nullable LogBatch next) {
        this.view = view;
        this.group = group;
        this.filter = filter;
        this.values = new ValueFilter(filter, effort.valueBudget);
        this.batches = batches;
        this.nowMillis = nowMillis;
        this.next = next;
        this.end = next != null
                ? next.endOffset()
                : view.stream(group.streamId()).map(stream -> stream.end()).orElse(0L);
        this.versions = group.config().mode() == GroupConfig.Mode.ROWS
                ? new RowVersions(view, group, filter, values, batches, end, nowMillis)
                : null;
        this.readPosition = group.readPosition();
        this.evaluated = Math.max(group.readPosition(), evaluatedTo);
        this.ready = new ReadyMessages(view, group, readyCursor, nowMillis);
        this.replayed = new ReplayedMessages(view, group, readyCursor.replay, nowMillis);
        this.room = (int) Math.max(0, maxInFlight - group.leased());
    }

    @Override
    public GrantPlan next(int max, long maxBytes, Retries retries) {
        Picked picked = new Picked(Math.min(max, room), maxBytes);
        notBeforeMillis = replayed.heldUntilMillis();
        boolean more = ready.fill(picked, retries);
        replayed.fill(picked, ready.retriesLeft(), _ -> false);
        GrantPlan plan = new GrantPlan(
                readPosition,
                evaluated,
                picked.fresh(),
                picked.retries(),
                KeyPlan.NONE,
                picked.delays(),
                notBeforeMillis,
                more);
        room -= plan.messages();
        return plan;
    }

    private LogBatch batchAt(long offset) {
        return next != null && offset >= next.baseOffset()
                ? next
                : batches.at(view, group.streamId(), offset)
                        .orElseThrow(() -> new IllegalStateException("expected offset " + offset + " of stream "
                                + group.streamId() + " below its end " + end + " to be stored"));
    }

    @Override
    public void accept(GrantPlan plan) {
        readPosition = plan.newReadPosition();
        ready.accept(plan);
        values.renew();
    }

    private void pickFresh(Picked picked, LogBatch batch) {
        boolean[] subjects = filter.subjects(batch);
        if (!any(subjects)) {
            evaluated = batch.endOffset();
            return;
        }
        EventBatch.Columns columns = batch.columns();
        while (evaluated < batch.endOffset() && !values.isSpent() && !picked.hasManyDelayed()) {
            int i = (int) (evaluated - batch.baseOffset());
            if (subjects[columns.subject(i)]
                    && filter.wants(batch, i)
                    && values.matches(batch, i)
                    && (versions == null || !versions.isSuperseded(batch, i))) {
                long dueMillis = filter.dueMillis(view, batch, i, group.config().delayMillis());
                if (dueMillis > nowMillis && filter.hasSingleDelay()) {
                    notBeforeMillis = dueMillis;
                    return;
                } else if (dueMillis > nowMillis || waitsAtFence(evaluated)) {
                    picked.delay(evaluated, dueMillis);
                } else if (!picked.takeFresh(evaluated, columns.valueBytes(i))) {
                    return;
                }
            }
            evaluated++;
        }
    }

    /** The group has no order, but the last replayed change of a row must not overwrite a live one. */
    private boolean waitsAtFence(long offset) {
        if (!replayed.isBeyondFence(offset) || RedrivenOffset.isAboveLog(offset)) {
            return false;
        }
        LogBatch batch = batchAt(offset);
        int i = (int) (offset - batch.baseOffset());
        return replayed.holds(EventOrders.BY_MOVING_ROW.at(batch, i, EventOrders.subjects(batch)), offset);
    }

    static boolean any(boolean[] subjects) {
        for (boolean wanted : subjects) {
            if (wanted) {
                return true;
            }
        }
        return false;
    }

    /** The messages picked for one plan, within its limits. */
    private final class Picked implements ReadyMessages.Picks {
        private final int max;
        private final long maxBytes;
        private long[] fresh = new long[16];
        private long[] retries = new long[0];
        private int freshCount;
        private int retryCount;
        private long bytes;
        private boolean full;
        private final List<Long> delayed = new ArrayList<>();
        private final List<Long> dueMillis = new ArrayList<>();

        Picked(int max, long maxBytes) {
            this.max = max;
            this.maxBytes = maxBytes;
            this.full = max <= 0;
        }

        @Override
        public int count() {
            return freshCount + retryCount;
        }

        @Override
        public int room() {
            return full ? 0 : max - count();
        }

        @Override
        public boolean takeNew() {
            if (OrderSwitch.isPending(group.config())) {
                return false;
            }
            long budgetEnd = Math.min(end, evaluated + READ_BUDGET);
            while (!full
                    && !hasManyDelayed()
                    && notBeforeMillis == GrantPlan.NOW
                    && evaluated < budgetEnd
                    && !values.isSpent()) {
                pickFresh(this, batchAt(evaluated));
            }
            return full || (evaluated < end && notBeforeMillis == GrantPlan.NOW);
        }

        @Override
        public boolean take(UnsettledMessage message) {
            if (waitsAtFence(message.offset()) || !fits(ready.valueBytes(batches, message))) {
                return false;
            }
            if (retryCount == retries.length) {
                retries = Arrays.copyOf(retries, Math.max(16, retryCount * 2));
            }
            retries[retryCount++] = message.offset();
            full = room() == 0;
            return true;
        }

        boolean takeFresh(long offset, int bodyBytes) {
            if (!fits(bodyBytes)) {
                return false;
            }
            if (freshCount == fresh.length) {
                fresh = Arrays.copyOf(fresh, freshCount * 2);
            }
            fresh[freshCount++] = offset;
            // The next event must still be evaluated, by the next plan: full is found out when it does not fit.
            return true;
        }

        void delay(long offset, long due) {
            delayed.add(offset);
            dueMillis.add(due);
        }

        boolean hasManyDelayed() {
            return delayed.size() >= MAX_DELAYED;
        }

        DelayPlan delays() {
            return delayed.isEmpty() ? DelayPlan.NONE : new DelayPlan(toArray(delayed), toArray(dueMillis));
        }

        private static long[] toArray(List<Long> numbers) {
            return numbers.stream().mapToLong(Long::longValue).toArray();
        }

        private boolean fits(int bodyBytes) {
            if (room() == 0 || (bytes > 0 && bytes + bodyBytes > maxBytes)) {
                full = true;
                return false;
            }
            bytes += bodyBytes;
            return true;
        }

        long[] fresh() {
            return Arrays.copyOf(fresh, freshCount);
        }

        long[] retries() {
            Arrays.sort(retries, 0, retryCount);
            return Arrays.copyOf(retries, retryCount);
        }
    }
}

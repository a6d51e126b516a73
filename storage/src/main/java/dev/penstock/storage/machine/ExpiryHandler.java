package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.BrokenStateException;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Outages;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.DueTable;
import dev.penstock.storage.table.DueTable.Due;
import dev.penstock.storage.table.OutageTable;
import dev.penstock.storage.table.UnsettledTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import dev.penstock.storage.table.WebhookTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Ends leases that are due by log time and delays that are due by {@linkplain Outages delay time}, earliest first, over all groups. Silently removes rows of ended
 * generations that it meets. Also ends delays early for an operator. Touches at most {@link #MAX_ROWS} due rows, and five
 * rows for each. The last range that it splits may reach beyond that limit.
 */
final class ExpiryHandler {

    /** Limit of one command, whatever it requests. */
    static final int MAX_ROWS = 10_000;

    private final MachineState state;
    private final UnsettledMessages messages;
    private final LeasedRanges ranges;
    private final DueTimes dueTimes;

    ExpiryHandler(MachineState state, UnsettledMessages messages, LeasedRanges ranges, DueTimes dueTimes) {
        this.state = state;
        this.messages = messages;
        this.ranges = ranges;
        this.dueTimes = dueTimes;
    }

    Reply expire(ApplyContext entry, Command.Expire c) {
        return expire(entry, c.max(), group -> false);
    }

    Reply expire(ApplyContext entry, Command.ExpireOrRelease c) {
        Map<Integer, Boolean> hasWebhook = new TreeMap<>();
        return expire(
                entry,
                c.max(),
                group -> group.config.isSink()
                        || hasWebhook.computeIfAbsent(
                                group.id, id -> WebhookTable.get(entry.tx, id).isPresent()));
    }

    /** @param uncounted groups in which a lease that runs out is no failed delivery */
    private Reply expire(ApplyContext entry, int max, Predicate<Group> uncounted) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        if (max < 0) {
            return Refusal.malformed("expected a bound of at least 0");
        }
        int freed = 0;
        for (Due due : dueMessages(entry, Math.min(max, MAX_ROWS))) {
            Group group = state.group(due.groupId());
            if (group == null || group.generation != due.generation()) {
                messages.removeEnded(entry, due.groupId(), due.generation(), find(entry, due));
                continue;
            }
            Stored row = find(entry, due);
            UnsettledMessage ready = UnsettledMessages.with(row.message(), State.READY, 0);
            if (row.message().state() != State.LEASED) {
                messages.replace(entry, group, row, ready);
            } else if (uncounted.test(group)) {
                messages.releaseUncounted(entry, group, row);
            } else {
                messages.failDelivery(entry, group, markExpired(entry, group, row), ready);
            }
            freed++;
        }
        return new Reply.Expired(freed, dueTimes.next() <= entry.clockMillis);
    }

    private Stored markExpired(ApplyContext entry, Group group, Stored row) {
        return !state.counters().supports(Feature.EXPIRY_FLAG) || row.hasExpired()
                ? row
                : UnsettledTable.markExpired(entry.tx, group.id, group.generation, row);
    }

    Reply recordClocks(ApplyContext entry, Command.RecordClocks c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        if (c.outageMillis() < 0 || c.outageMillis() > Outages.MAX_TOTAL_MILLIS - dueTimes.outageMillis()) {
            return Refusal.malformed("expected outages of 0 to " + Outages.MAX_TOTAL_MILLIS + " ms in all");
        }
        Outages next = OutageTable.get(entry.tx)
                .with(new Outages.Outage(entry.index, entry.clockMillis, c.outageMillis()), c.clocks());
        OutageTable.set(entry.tx, next);
        dueTimes.outageMillis(next.totalMillis());
        return new Reply.Done();
    }

    Reply retryNow(ApplyContext entry, Command.RetryNow c) {
        if (c.offsets().length > MAX_ROWS || !GrantHandler.risesWithin(c.offsets(), 0, Long.MAX_VALUE)) {
            return Refusal.malformed("expected at most " + MAX_ROWS + " rising offsets");
        }
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        int freed = 0;
        for (long offset : c.offsets()) {
            Stored row = messages.find(entry, group, offset);
            if (row != null && row.message().awaitsRetry()) {
                messages.replace(entry, group, row, UnsettledMessages.with(row.message(), State.READY, 0));
                freed++;
            }
        }
        return new Reply.Expired(freed, false);
    }

    /** Due rows of the first {@code max} messages. Splits the ranges that these are in. */
    private List<Due> dueMessages(ApplyContext entry, int max) {
        List<Due> found = collect(entry, max);
        int count = 0;
        boolean split = false;
        // Ranges do not overlap, so one that stays whole comes after all messages that were counted.
        for (int i = 0; i < found.size() && count < max; i++) {
            int size = ranges.splitDue(entry, found.get(i));
            split |= size > 0;
            count += Math.max(1, size);
        }
        return split ? collect(entry, max) : found;
    }

    /** Jumps from one time with rows to the next: between them are tombstones of acknowledged messages. */
    private List<Due> collect(ApplyContext entry, int max) {
        List<Due> found = new ArrayList<>();
        long due = dueTimes.dueAfter(Long.MIN_VALUE, entry.clockMillis);
        if (max == 0 || due == Long.MAX_VALUE) {
            return found;
        }
        try (Cursor cursor = entry.tx.cursor(ColumnFamily.STATE, DueTable.range(due))) {
            while (due != Long.MAX_VALUE && found.size() < max) {
                while (cursor.isValid() && DueTable.at(cursor).dueMillis() == due && found.size() < max) {
                    Due row = DueTable.at(cursor);
                    if (due <= entry.clockMillis || isDelay(entry, row)) {
                        found.add(row);
                    }
                    cursor.next();
                }
                due = dueTimes.dueAfter(due, entry.clockMillis);
                boolean there = cursor.isValid() && DueTable.at(cursor).dueMillis() == due;
                if (!there && due != Long.MAX_VALUE) {
                    cursor.seek(DueTable.range(due).from());
                }
            }
        }
        return found;
    }

    /** A lease can have the same number as a delay that is over, because it ends by log time. */
    private static boolean isDelay(ApplyContext entry, Due due) {
        Stored row = UnsettledTable.get(entry.tx, due.groupId(), due.generation(), due.offset());
        return row != null
                && row.message().state() == State.DELAYED
                && row.message().dueMillis() == due.dueMillis();
    }

    private static Stored find(ApplyContext entry, Due due) {
        Stored row = UnsettledTable.get(entry.tx, due.groupId(), due.generation(), due.offset());
        if (row == null || row.message().dueMillis() != due.dueMillis()) {
            throw new BrokenStateException("expected a message for the due row of group " + due.groupId()
                    + ", generation " + due.generation() + ", offset " + due.offset());
        }
        return row;
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledKeyTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Says when the receipt of a lease that has ended still counts in an ordered group. That cannot break the order while nobody else has
 * received the message, and the message does not have to follow another one again.
 *
 * <p>The latter concerns a response with two changes of a row, 10 and 11, whose leases have both ended. While 10 is unsettled it may come
 * again, so the receipt of 11 is {@linkplain #isInTurn out of turn}. Once 10 has come again, 11 must do so too, also after 10 is settled, so
 * that grant {@linkplain #voidFollowers voids} the receipt of 11. A third change is then out of turn until 11 comes again and voids it.
 */
final class LateReceipts {

    private final MachineState state;
    private final UnsettledMessages messages;
    private final LeasedRanges ranges;

    LateReceipts(MachineState state, UnsettledMessages messages, LeasedRanges ranges) {
        this.state = state;
        this.messages = messages;
        this.ranges = ranges;
    }

    boolean areAccepted() {
        return state.counters().supports(Feature.LATE_RECEIPTS);
    }

    /** Goes by the entry's stamp, whether or not an Expire came before. */
    static boolean isRunning(ApplyContext entry, UnsettledMessage message) {
        return message.state() == State.LEASED && entry.clockMillis < message.dueMillis();
    }

    /**
     * Returns whether each unsettled message that it follows directly in one of its keys has a running lease from the same grant. A replayed
     * message follows all others, and a redriven one only those that were redriven before it.
     */
    boolean isInTurn(ApplyContext entry, Group group, UnsettledMessage message) {
        KeyOrder order = message.order();
        if (ReplayedOffset.isReplayed(message.offset())) {
            boolean meetsLive = order.isBarrier()
                    ? group.keyCounts().ofSubject(order.subject()) > 0
                    : previous(entry, group, order.subject(), message.offset()) != null;
            if (meetsLive
                    || group.replayed.isBehind(
                            message, earlier -> leads(entry, group.replayed.get(earlier), message))) {
                return false;
            }
        }
        for (long key : order.keys()) {
            Stored previous = previous(entry, group, key, message.offset());
            if (previous != null && !leads(entry, previous.message(), message)) {
                return false;
            }
        }
        return true;
    }

    private static boolean leads(ApplyContext entry, @Nullable UnsettledMessage earlier, UnsettledMessage message) {
        return earlier != null
                && isRunning(entry, earlier)
                && earlier.lease().leaseIndex() == message.lease().leaseIndex();
    }

    /**
     * Voids the ended lease of the next message of each key of the messages that are about to be delivered again.
     *
     * @param offsets those of the retries, rising
     */
    void voidFollowers(ApplyContext entry, Group group, List<Stored> retries, long[] offsets) {
        if (!areAccepted()) {
            return;
        }
        for (Stored retry : retries) {
            for (long key : retry.message().order().keys()) {
                Stored next = next(entry, group, key, retry.message().offset());
                if (next != null
                        && !isRunning(entry, next.message())
                        && Arrays.binarySearch(offsets, next.message().offset()) < 0) {
                    messages.voidLease(entry, group, next);
                }
            }
        }
    }

    /** Finds no replayed message. */
    private @Nullable Stored previous(ApplyContext entry, Group group, long key, long offset) {
        splitRangesWith(entry, group, key);
        long from = RedrivenOffset.isRedriven(offset) ? RedrivenOffset.BASE : group.lowWatermark;
        long previous = UnsettledKeyTable.last(entry.tx, group.id, group.generation, key, from, offset);
        return previous < 0 ? null : messages.find(entry, group, previous);
    }

    private @Nullable Stored next(ApplyContext entry, Group group, long key, long offset) {
        if (ReplayedOffset.isReplayed(offset)) {
            Long next = group.replayed.after(key, offset);
            return next == null ? null : messages.find(entry, group, next);
        }
        splitRangesWith(entry, group, key);
        try (Cursor cursor = entry.tx.cursor(
                ColumnFamily.STATE,
                UnsettledKeyTable.range(group.id, group.generation, key, offset + 1, Long.MAX_VALUE))) {
            return cursor.isValid() ? messages.find(entry, group, UnsettledKeyTable.offsetAt(cursor)) : null;
        }
    }

    /** Ranges have no index by key. */
    private void splitRangesWith(ApplyContext entry, Group group, long key) {
        if (!group.keyCounts().isInRange(key)) {
            return;
        }
        for (UnsettledMessage leased :
                LeasedRangeTable.messages(entry.tx, group.id, group.generation, group.lowWatermark)) {
            if (group.keyCounts().isInRange(key)
                    && Arrays.stream(leased.order().keys()).anyMatch(other -> other == key)) {
                ranges.splitAt(entry, group, leased.offset());
            }
        }
    }
}

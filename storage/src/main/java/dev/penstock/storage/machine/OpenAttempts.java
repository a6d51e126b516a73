package dev.penstock.storage.machine;

import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.AttemptTable;
import dev.penstock.storage.table.AttemptTable.OpenAttempt;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The rows of {@link AttemptTable}, which it also keeps in memory to find them by their leases. A row goes when its client uses a receipt, or
 * with the last of its leases, so there are never more rows than messages in flight. Apply thread only.
 */
final class OpenAttempts {

    private record FirstLease(long index, int ordinal) implements Comparable<FirstLease> {
        static FirstLease of(OpenAttempt attempt) {
            return new FirstLease(attempt.leaseIndex(), attempt.firstOrdinal());
        }

        @Override
        public int compareTo(FirstLease other) {
            return index != other.index ? Long.compare(index, other.index) : Integer.compare(ordinal, other.ordinal);
        }
    }

    private static final class Open {
        final OpenAttempt row;

        /** Where the last search has found a lease, so that the next one begins there. */
        int lastHeld;

        boolean hasLostALease;
        boolean isRemoved;

        Open(OpenAttempt row) {
            this.row = row;
        }
    }

    private final Map<ReceiveAttempt, Open> byId =
            new TreeMap<>(Comparator.comparingLong(ReceiveAttempt::high).thenComparingLong(ReceiveAttempt::low));
    private final NavigableMap<FirstLease, Open> byLease = new TreeMap<>();
    private final List<Open> shrunk = new ArrayList<>();

    OpenAttempts(KeyReader reader) {
        AttemptTable.forEach(reader, this::index);
    }

    @Nullable
    OpenAttempt find(ReceiveAttempt id) {
        Open open = byId.get(id);
        return open == null ? null : open.row;
    }

    /** Replaces any attempt with this id. */
    void put(ApplyContext entry, OpenAttempt attempt) {
        remove(entry, byId.get(attempt.id()));
        AttemptTable.insert(entry.tx, attempt);
        index(attempt);
    }

    /** Ends the attempts of these leases, because a client that has a receipt has got its response. */
    void answered(ApplyContext entry, List<LeaseRef> leases) {
        OpenAttempt last = null;
        for (LeaseRef lease : leases) {
            if (last == null || !covers(last, lease.leaseIndex(), lease.leaseOrdinal())) {
                Open open = owner(lease.leaseIndex(), lease.leaseOrdinal());
                last = open == null ? null : open.row;
                remove(entry, open);
            }
        }
    }

    /** Notes that a running lease ends or changes. */
    void leaseChanged(long leaseIndex, int ordinal) {
        Open open = owner(leaseIndex, ordinal);
        if (open != null && !open.hasLostALease) {
            open.hasLostALease = true;
            shrunk.add(open);
        }
    }

    /** Removes the attempts that have lost their last lease in this entry. */
    void removeEmpty(ApplyContext entry) {
        for (Open open : shrunk) {
            open.hasLostALease = false;
            if (!open.isRemoved && !holdsAny(entry, open)) {
                remove(entry, open);
            }
        }
        shrunk.clear();
    }

    private static boolean holdsAny(ApplyContext entry, Open open) {
        int size = open.row.offsets().length;
        for (int tried = 0; tried < size; tried++, open.lastHeld = (open.lastHeld + 1) % size) {
            if (holds(entry, open.row, open.lastHeld)) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether the message at this place is leased as the attempt has left it. */
    static boolean holds(ApplyContext entry, OpenAttempt attempt, int place) {
        UnsettledMessage message = new UnsettledReader(entry.tx, attempt.groupId(), attempt.generation(), true)
                .get(attempt.offsets()[place]);
        return message != null
                && message.state() == State.LEASED
                && message.lease().equals(attempt.lease(place))
                && message.dueMillis() == attempt.deadlineMillis();
    }

    private @Nullable Open owner(long leaseIndex, int ordinal) {
        Map.Entry<FirstLease, Open> before = byLease.floorEntry(new FirstLease(leaseIndex, ordinal));
        return before != null && covers(before.getValue().row, leaseIndex, ordinal) ? before.getValue() : null;
    }

    private static boolean covers(OpenAttempt attempt, long leaseIndex, int ordinal) {
        return attempt.leaseIndex() == leaseIndex
                && ordinal >= attempt.firstOrdinal()
                && ordinal < attempt.firstOrdinal() + attempt.offsets().length;
    }

    private void index(OpenAttempt attempt) {
        Open open = new Open(attempt);
        byId.put(attempt.id(), open);
        byLease.put(FirstLease.of(attempt), open);
    }

    private void remove(ApplyContext entry, @Nullable Open open) {
        if (open != null && !open.isRemoved) {
            open.isRemoved = true;
            AttemptTable.delete(entry.tx, open.row);
            byId.remove(open.row.id());
            byLease.remove(FirstLease.of(open.row));
        }
    }
}

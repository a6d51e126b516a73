package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Granted;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.RecentTable.Recent;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The attempts that are stored below feature level 11, each for five minutes: lease index, first ordinal, deadline, then the
 * offsets. Such an attempt is valid while all its messages have these leases with that deadline.
 */
final class RecentAttempts {

    private static final int LEASE_INDEX = 0;
    private static final int FIRST_ORDINAL = 1;
    private static final int DEADLINE = 2;
    private static final int OFFSETS = 3;

    /** Number of attempts to forget with each new one, itself included. */
    private static final int FORGOTTEN = 4;

    private final UnsettledMessages messages;
    private final DeduplicationWindow recent;

    RecentAttempts(UnsettledMessages messages, DeduplicationWindow recent) {
        this.messages = messages;
        this.recent = recent;
    }

    void remember(ApplyContext entry, ReceiveAttempt attempt, Granted granted) {
        remember(entry, attempt, recent.find(entry, attempt.high(), attempt.low()), granted);
    }

    void forgetOld(ApplyContext entry) {
        recent.forget(entry, FORGOTTEN);
    }

    private void remember(ApplyContext entry, ReceiveAttempt attempt, @Nullable Recent before, Granted granted) {
        long[] kept = new long[OFFSETS + granted.offsets().length];
        kept[LEASE_INDEX] = granted.leaseIndex();
        kept[FIRST_ORDINAL] = granted.firstOrdinal();
        kept[DEADLINE] = granted.deadlineMillis();
        System.arraycopy(granted.offsets(), 0, kept, OFFSETS, granted.offsets().length);
        recent.remember(entry, before, attempt.high(), attempt.low(), kept);
    }

    Reply repeat(ApplyContext entry, Group group, Command.RepeatAttempt c) {
        Recent attempt = recent.find(entry, c.attempt().high(), c.attempt().low());
        List<Stored> rows = attempt == null ? List.of() : stillLeased(entry, group, attempt);
        if (attempt == null || rows.isEmpty()) {
            return new Rejected(
                    Rejection.NOT_AVAILABLE,
                    "expected an attempt of the last minutes whose messages of group " + group.id
                            + " were left as they were");
        }
        // Always later than before: the deadline tells a release of an earlier response from one of this response.
        long deadline = Math.max(entry.after(c.visibilityMillis()), attempt.kept()[DEADLINE] + 1);
        Granted granted = renewLeases(entry, group, attempt, rows, deadline);
        remember(entry, c.attempt(), attempt, granted);
        return granted;
    }

    /** All messages of the attempt, or none if one of its leases has changed. */
    private List<Stored> stillLeased(ApplyContext entry, Group group, Recent attempt) {
        long deadline = attempt.kept()[DEADLINE];
        if (entry.clockMillis >= attempt.untilMillis() || entry.clockMillis >= deadline) {
            return List.of();
        }
        UnsettledReader unsettled = UnsettledReader.of(entry.tx, group);
        for (int i = OFFSETS; i < attempt.kept().length; i++) {
            long offset = attempt.kept()[i];
            LeaseRef lease = new LeaseRef(
                    offset, attempt.kept()[LEASE_INDEX], (int) attempt.kept()[FIRST_ORDINAL] + i - OFFSETS);
            UnsettledMessage message = unsettled.get(offset);
            if (message == null
                    || message.state() != State.LEASED
                    || !message.lease().equals(lease)
                    || message.dueMillis() != deadline) {
                return List.of();
            }
        }
        // Only after the checks, because a refused command changes no row.
        List<Stored> rows = new ArrayList<>();
        for (int i = OFFSETS; i < attempt.kept().length; i++) {
            rows.add(Objects.requireNonNull(messages.findOrSplit(entry, group, attempt.kept()[i])));
        }
        return rows;
    }

    private Granted renewLeases(ApplyContext entry, Group group, Recent attempt, List<Stored> rows, long deadline) {
        int[] deliveries = new int[rows.size()];
        long[] firstDelivered = new long[rows.size()];
        for (int i = 0; i < rows.size(); i++) {
            UnsettledMessage message = rows.get(i).message();
            messages.replace(entry, group, rows.get(i), UnsettledMessages.with(message, State.LEASED, deadline));
            deliveries[i] = message.deliveries();
            firstDelivered[i] = UnsettledMessages.firstDeliveredWallMillis(
                    message, rows.get(i).hasError());
        }
        return new Granted(
                attempt.kept()[LEASE_INDEX],
                (int) attempt.kept()[FIRST_ORDINAL],
                deadline,
                Arrays.copyOfRange(attempt.kept(), OFFSETS, attempt.kept().length),
                deliveries,
                firstDelivered);
    }
}

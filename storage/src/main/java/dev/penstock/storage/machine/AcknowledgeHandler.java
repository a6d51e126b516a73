package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.LeasedRange;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.LeasedRangeTable;
import dev.penstock.storage.table.UnsettledTable;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.Arrays;
import java.util.List;

/**
 * Applies ack, nack, reject, extend, release, retry later and discard. Results are per lease, so a command is refused as a whole only if its group is
 * gone. Touches at most six rows per lease. All but an ack also split the range of the message, if it is in one.
 *
 * <p>A lease of another generation, or of a message not yet delivered, is lost. Nack and extend need the newest lease, also one
 * that has ended. So does an ack in an ordered group, and in an unordered one any lease acknowledges. An ordered group
 * takes a lease that has ended only as {@link LateReceipts} allows. An exhausted message can still be acknowledged,
 * but not released or extended.
 */
final class AcknowledgeHandler {

    private final MachineState state;
    private final UnsettledMessages messages;
    private final LeasedRanges ranges;
    private final OpenAttempts attempts;
    private final LateReceipts late;

    AcknowledgeHandler(
            MachineState state,
            UnsettledMessages messages,
            LeasedRanges ranges,
            OpenAttempts attempts,
            LateReceipts late) {
        this.state = state;
        this.messages = messages;
        this.ranges = ranges;
        this.attempts = attempts;
        this.late = late;
    }

    @FunctionalInterface
    private interface Item {
        ItemResult apply(ApplyContext entry, Group group, Stored row, LeaseRef lease);
    }

    Reply ack(ApplyContext entry, Command.Ack c) {
        answered(entry, c.groupId(), c.generation(), c.leases());
        return each(entry, c.groupId(), c.generation(), c.leases(), ItemResult.OK, /* inRanges= */ true, this::ackOne);
    }

    Reply ackAfterLease(ApplyContext entry, Command.AckAfterLease c) {
        return each(
                entry,
                c.groupId(),
                c.generation(),
                c.leases(),
                ItemResult.OK,
                /* inRanges= */ false,
                (e, group, row, lease) -> {
                    if (!isLeaseOf(group, row.message(), lease)) {
                        return ItemResult.LEASE_LOST;
                    }
                    if (LateReceipts.isRunning(e, row.message())) {
                        UnsettledTable.markDone(e.tx, group.id, group.generation, row);
                    } else if (!group.ordered() || late.isInTurn(e, group, row.message())) {
                        messages.settle(e, group, row);
                    }
                    return ItemResult.OK;
                });
    }

    Reply nack(ApplyContext entry, Command.Nack c) {
        return nack(entry, c, "");
    }

    Reply nack(ApplyContext entry, Command.NackWithError c) {
        return ErrorText.isValid(c.error())
                ? nack(entry, c.nack(), c.error())
                : Refusal.malformed("expected an error of 1 to " + ErrorText.MAX_BYTES + " bytes");
    }

    /** @param error empty if the earlier one stays */
    private Reply nack(ApplyContext entry, Command.Nack c, String error) {
        if (c.delayMillis() < 0 || c.delayMillis() > GrantHandler.MAX_DELAY_MILLIS) {
            return Refusal.malformed("expected a delay of 0 to " + GrantHandler.MAX_DELAY_MILLIS + " ms");
        }
        answered(entry, c.groupId(), c.generation(), c.leases());
        return each(
                entry,
                c.groupId(),
                c.generation(),
                c.leases(),
                (e, group, row, lease) -> nackOne(e, group, row, lease, c.delayMillis(), error));
    }

    Reply reject(ApplyContext entry, DeadLetterCommand.Reject c) {
        if (c.reason().isEmpty()
                || c.reason().length() > DeadLetter.MAX_REASON_CHARACTERS
                || !ErrorText.isValid(c.error())) {
            return Refusal.malformed("expected a reason of 1 to " + DeadLetter.MAX_REASON_CHARACTERS
                    + " characters, and an error of 1 to " + ErrorText.MAX_BYTES + " bytes");
        }
        return each(entry, c.groupId(), c.generation(), c.leases(), (e, group, row, lease) -> {
            if (!isNewest(row.message(), lease)) {
                return ItemResult.LEASE_LOST;
            }
            messages.reject(e, group, row, c.reason(), c.error());
            return ItemResult.OK;
        });
    }

    Reply extend(ApplyContext entry, Command.Extend c) {
        if (c.visibilityMillis() < 0 || c.visibilityMillis() > GrantHandler.MAX_DELAY_MILLIS) {
            return Refusal.malformed("expected a visibility timeout of 0 to " + GrantHandler.MAX_DELAY_MILLIS + " ms");
        }
        answered(entry, c.groupId(), c.generation(), c.leases());
        return each(
                entry,
                c.groupId(),
                c.generation(),
                c.leases(),
                (e, group, row, lease) -> extendOne(e, group, row, lease, c));
    }

    Reply release(ApplyContext entry, Command.Release c) {
        return each(entry, c.groupId(), c.generation(), c.leases(), this::releaseOne);
    }

    Reply release(ApplyContext entry, Command.ReleaseGrant c) {
        Command.Release all = c.release();
        return each(
                entry,
                all.groupId(),
                all.generation(),
                all.leases(),
                (e, group, row, lease) -> row.message().dueMillis() == c.deadlineMillis()
                        ? releaseOne(e, group, row, lease)
                        : ItemResult.LEASE_LOST);
    }

    Reply retryLater(ApplyContext entry, Command.RetryLater c) {
        if (c.delayMillis() < 0 || c.delayMillis() > GrantHandler.MAX_DELAY_MILLIS || !ErrorText.isValid(c.error())) {
            return Refusal.malformed("expected a delay of 0 to " + GrantHandler.MAX_DELAY_MILLIS
                    + " ms, and an error of 1 to " + ErrorText.MAX_BYTES + " bytes");
        }
        Command.Release all = c.release();
        answered(entry, all.groupId(), all.generation(), all.leases());
        return each(entry, all.groupId(), all.generation(), all.leases(), (e, group, row, lease) -> {
            if (!isHeld(row.message(), lease)) {
                return ItemResult.LEASE_LOST;
            }
            messages.retryLater(e, group, row, c.delayMillis(), c.error());
            return ItemResult.OK;
        });
    }

    Reply discard(ApplyContext entry, Command.Discard c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        Stored row = c.offset() < 0 ? null : messages.findOrSplit(entry, group, c.offset());
        if (row == null) {
            return new Reply.Rejected(
                    Reply.Rejection.NOT_AVAILABLE, "expected an unsettled message at offset " + c.offset());
        }
        messages.discard(entry, group, row);
        new GroupPasts(state).failed(entry, group, c.offset());
        // The message may have held the last place in flight.
        entry.freedGroups.add(group.id);
        return new Reply.Done();
    }

    /** Only a client acknowledges, nacks, extends or asks for a later retry. The leader also releases and rejects what it leaves out of a response. */
    private void answered(ApplyContext entry, int groupId, long generation, List<LeaseRef> leases) {
        Group group = state.group(groupId);
        if (group != null && group.generation == generation) {
            attempts.answered(entry, leases);
        }
    }

    private Reply each(ApplyContext entry, int groupId, long generation, List<LeaseRef> leases, Item item) {
        return each(entry, groupId, generation, leases, ItemResult.SETTLED, /* inRanges= */ false, item);
    }

    /**
     * @param settled the result for a message that is gone
     * @param inRanges whether to acknowledge messages in their ranges first
     */
    private Reply each(
            ApplyContext entry,
            int groupId,
            long generation,
            List<LeaseRef> leases,
            ItemResult settled,
            boolean inRanges,
            Item item) {
        Group group = state.group(groupId);
        if (group == null) {
            return Refusal.unknownGroup(groupId);
        }
        ItemResult[] results = new ItemResult[leases.size()];
        boolean[] gone = new boolean[results.length];
        if (group.generation != generation) {
            Arrays.fill(results, ItemResult.LEASE_LOST);
            return new Reply.LeasesChanged(results, gone);
        }
        boolean wasFull = group.leased >= GrantHandler.IN_FLIGHT_LIMIT;
        if (inRanges && group.mayHaveRanges()) {
            ackInRanges(entry, group, leases, results);
        }
        for (int i = 0; i < results.length; i++) {
            if (results[i] != null) {
                continue;
            }
            LeaseRef lease = leases.get(i);
            if (lease.offset() < 0
                    || (lease.offset() >= group.readPosition && !RedrivenOffset.isAboveLog(lease.offset()))) {
                results[i] = ItemResult.LEASE_LOST;
                continue;
            }
            Stored row = messages.findOrSplit(entry, group, lease.offset());
            gone[i] = row == null;
            results[i] = row == null ? settled : item.apply(entry, group, row, lease);
        }
        group.updateOrder(state.counters().featureLevel(), entry.index);
        if ((wasFull && group.leased < GrantHandler.IN_FLIGHT_LIMIT) || group.limitsInFlight()) {
            entry.freedGroups.add(group.id);
        }
        return new Reply.LeasesChanged(results, gone);
    }

    /** Sets the results of the messages that are in ranges. Consecutive leases of a block share a read and a write. */
    private void ackInRanges(ApplyContext entry, Group group, List<LeaseRef> leases, ItemResult[] results) {
        int i = 0;
        while (i < results.length) {
            LeasedRangeTable.Block block =
                    ranges.block(entry, group, leases.get(i).offset());
            long acknowledged = 0;
            for (; i < results.length && LeasedRange.baseOf(leases.get(i).offset()) == block.base(); i++) {
                LeaseRef lease = leases.get(i);
                long bit = LeasedRange.bitOf(lease.offset());
                UnsettledMessage message = block.message(lease.offset());
                if (message == null || (acknowledged & bit) != 0) {
                    continue;
                }
                if (group.ordered() && late.areAccepted() && !LateReceipts.isRunning(entry, message)) {
                    // Whether it is in turn depends on the leases before it in this command.
                    continue;
                }
                if (mayAcknowledge(entry, group, message, lease)) {
                    acknowledged |= bit;
                    results[i] = ItemResult.OK;
                } else {
                    results[i] = ItemResult.LEASE_LOST;
                }
            }
            if (acknowledged != 0) {
                ranges.settle(entry, group, block, acknowledged);
            }
        }
    }

    private ItemResult ackOne(ApplyContext entry, Group group, Stored row, LeaseRef lease) {
        if (!mayAcknowledge(entry, group, row.message(), lease)) {
            return ItemResult.LEASE_LOST;
        }
        messages.settle(entry, group, row);
        int failures = row.message().deliveries() - 1;
        if (failures > 0 && !ReplayedOffset.isReplayed(lease.offset())) {
            entry.outcomesOf(group).recovered().add(new MessageOutcomes.Message(lease.offset(), failures));
        }
        return ItemResult.OK;
    }

    private ItemResult nackOne(
            ApplyContext entry, Group group, Stored prior, LeaseRef lease, long delayMillis, String error) {
        if (!mayRelease(entry, group, prior.message(), lease)) {
            return ItemResult.LEASE_LOST;
        }
        Stored row = error.isEmpty() ? prior : messages.putError(entry, group, prior, error);
        if (row.message().state() == State.EXHAUSTED) {
            // The message was released and stays so.
            return ItemResult.OK;
        }
        UnsettledMessage next = delayMillis == 0
                ? UnsettledMessages.with(row.message(), State.READY, 0)
                : UnsettledMessages.with(row.message(), State.DELAYED, messages.inDelayTime(entry.after(delayMillis)));
        messages.failDelivery(entry, group, row, next);
        return ItemResult.OK;
    }

    private ItemResult extendOne(ApplyContext entry, Group group, Stored row, LeaseRef lease, Command.Extend c) {
        boolean anyLease = c.lenient() && (!group.ordered() || late.areAccepted());
        boolean good = anyLease
                ? isLeaseOf(group, row.message(), lease) && keepsOrder(entry, group, row.message())
                : mayRelease(entry, group, row.message(), lease);
        // Extending an ended lease takes a place in flight again.
        boolean takesPlace = row.message().state() != State.LEASED && c.visibilityMillis() > 0;
        if (!good || (takesPlace && group.leased >= GrantHandler.IN_FLIGHT_LIMIT)) {
            return ItemResult.LEASE_LOST;
        }
        if (row.message().state() == State.EXHAUSTED) {
            return c.visibilityMillis() == 0 ? ItemResult.OK : ItemResult.LEASE_LOST;
        }
        if (c.visibilityMillis() == 0) {
            messages.failDelivery(entry, group, row, UnsettledMessages.with(row.message(), State.READY, 0));
        } else {
            UnsettledMessage longer =
                    UnsettledMessages.with(row.message(), State.LEASED, entry.after(c.visibilityMillis()));
            messages.replace(entry, group, row, longer);
        }
        return ItemResult.OK;
    }

    /** Releases only a running lease. */
    private ItemResult releaseOne(ApplyContext entry, Group group, Stored row, LeaseRef lease) {
        if (!isHeld(row.message(), lease)) {
            return ItemResult.LEASE_LOST;
        }
        messages.releaseUncounted(entry, group, row);
        return ItemResult.OK;
    }

    private boolean mayAcknowledge(ApplyContext entry, Group group, UnsettledMessage message, LeaseRef lease) {
        return group.ordered() ? mayRelease(entry, group, message, lease) : isLeaseOf(group, message, lease);
    }

    private boolean mayRelease(ApplyContext entry, Group group, UnsettledMessage message, LeaseRef lease) {
        return isNewest(message, lease) && keepsOrder(entry, group, message);
    }

    private boolean keepsOrder(ApplyContext entry, Group group, UnsettledMessage message) {
        return !group.ordered()
                || LateReceipts.isRunning(entry, message)
                || (late.areAccepted() && late.isInTurn(entry, group, message));
    }

    private static boolean isNewest(UnsettledMessage message, LeaseRef lease) {
        return message.lease().equals(lease);
    }

    private static boolean isHeld(UnsettledMessage message, LeaseRef lease) {
        return isNewest(message, lease) && message.state() == State.LEASED;
    }

    /**
     * True for a lease of this generation that is not newer than the newest: receipts are authentic, so this catches
     * only invalid requests.
     */
    private static boolean isLeaseOf(Group group, UnsettledMessage message, LeaseRef lease) {
        LeaseRef newest = message.lease();
        boolean notNewer = lease.leaseIndex() < newest.leaseIndex()
                || (lease.leaseIndex() == newest.leaseIndex() && lease.leaseOrdinal() <= newest.leaseOrdinal());
        return lease.leaseIndex() >= group.oldestLeaseIndex(message.offset()) && lease.leaseOrdinal() >= 0 && notNewer;
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand.OrderGroup;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Makes an unordered group ordered. Its position, its leases and its dead letters stay, and its messages get their keys in the same step, so
 * {@link KeyOrderCheck} holds every later grant to the order. Touches at most seven rows for each of {@link OrderGroup#MAX_MESSAGES} messages.
 */
final class OrderHandler {

    private final MachineState state;
    private final UnsettledMessages messages;

    OrderHandler(MachineState state, UnsettledMessages messages) {
        this.state = state;
        this.messages = messages;
    }

    Reply order(ApplyContext entry, OrderGroup c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        if (group.planVersion != c.planVersion() || group.planVersion == entry.index) {
            return new Rejected(
                    Rejection.STALE_PLAN,
                    "expected plan version " + group.planVersion + " of group " + group.id + ", but got "
                            + c.planVersion());
        }
        if (!mayBeOrdered(group) || c.offsets().length != c.orders().size()) {
            return Refusal.malformed(
                    "expected an unordered group of changes whose name suits an ordered one, and keys for each offset");
        }
        if (group.hasActiveReplay() || group.replayed.size() > 0 || group.unsettledRows() > OrderGroup.MAX_MESSAGES) {
            return notYet(group, "no replay, and at most " + OrderGroup.MAX_MESSAGES + " unsettled messages");
        }
        // A redriven message keeps the order of its dead letter, which is none.
        List<UnsettledMessage> unsettled =
                UnsettledReader.of(entry.tx, group).list(0, RedrivenOffset.BASE, OrderGroup.MAX_MESSAGES, _ -> true);
        List<KeyOrder> orders = new ArrayList<>();
        for (UnsettledMessage message : unsettled) {
            int at = Arrays.binarySearch(c.offsets(), message.offset());
            if (at < 0) {
                return notYet(group, "the keys of the offset " + message.offset());
            }
            orders.add(c.orders().get(at));
        }
        if (KeyOrder.passABarrier(orders)) {
            return notYet(group, "no unsettled message after an unsettled barrier");
        }
        for (int i = 0; i < orders.size(); i++) {
            messages.order(entry, group, unsettled.get(i).offset(), orders.get(i));
        }
        begin(entry, group);
        return new Reply.Done();
    }

    private boolean mayBeOrdered(Group group) {
        return !group.ordered()
                && !group.config.isSink()
                && group.config.queue().isEmpty()
                && GroupName.isValid(group.name, true)
                && state.group(GroupName.queueOf(group.name, true)) == null;
    }

    /** The group gets the rules of order that a new one has. */
    private void begin(ApplyContext entry, Group group) {
        new GroupPasts(state).replans(entry, group, false);
        group.config = group.config.ordered();
        group.ordersMoves = true;
        group.givesUpTruncates = true;
        group.keys(KeyCounts.load(entry.tx, group.id, group.generation), new BlockedKeys());
        group.planVersion = entry.index;
        group.changedWallMillis = entry.wallMillis;
        group.touch();
        entry.freedGroups.add(group.id);
    }

    private static Rejected notYet(Group group, String expected) {
        return new Rejected(Rejection.NOT_AVAILABLE, "expected " + expected + " to order group " + group.id);
    }
}

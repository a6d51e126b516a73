package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.LeasedRange;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Leases messages as the leader planned. Checks everything before it changes anything: a stale plan is refused as a
 * whole. Trusts the planner, under its plan version only, for the offsets skipped in [previousReadPosition,
 * newReadPosition). Touches at most five rows per message, and one more for each key of a retry, {@link #MAX_GRANT} messages.
 */
final class GrantHandler {

    /** Limit of leased messages per group, as in SQS. */
    static final int IN_FLIGHT_LIMIT = 120_000;

    /** Limit of one command, well above the largest receive. */
    static final int MAX_GRANT = 10_000;

    /** Limit of blocked keys per ordered group below {@link Feature#BLOCKED_TABLES}. From there on only the leader limits them. */
    static final int MAX_BLOCKED_KEYS = 120_000;

    /** Limit of changed blocked keys per grant: about 12 bytes each. */
    static final int MAX_BLOCKED = 20_000;

    /** One leap year: above every limit of the services, so that no sum of times can overflow. */
    static final long MAX_DELAY_MILLIS = 366L * 24 * 60 * 60 * 1000;

    private final MachineState state;
    private final UnsettledMessages messages;
    private final LeasedRanges ranges;
    private final LateReceipts late;

    GrantHandler(MachineState state, UnsettledMessages messages, LeasedRanges ranges, LateReceipts late) {
        this.state = state;
        this.messages = messages;
        this.ranges = ranges;
        this.late = late;
    }

    Reply grant(ApplyContext entry, Command.Grant c) {
        if (!entry.isPlannedInItsTerm()) {
            return Refusal.staleTerm(entry);
        }
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (!group.ordered()) {
            return checkAndHandOut(entry, group, c);
        }
        // Only the previous plan knew which events wait behind their keys: this one alone could skip them for ever.
        Reply reply = entry.refusedGrants.contains(group.id)
                ? notAvailable(group, c.previousReadPosition())
                : checkAndHandOut(entry, group, c);
        if (reply instanceof Rejected) {
            entry.refusedGrants.add(group.id);
        }
        return reply;
    }

    private Reply checkAndHandOut(ApplyContext entry, Group group, Command.Grant c) {
        Rejected refusal = checkPlan(group, c);
        if (refusal != null) {
            return refusal;
        }
        List<Stored> retries = new ArrayList<>(c.retries().length);
        for (long offset : c.retries()) {
            Stored row = messages.find(entry, group, offset);
            if (row == null || row.message().state() != State.READY) {
                return notAvailable(group, offset);
            }
            retries.add(row);
        }
        List<Outgoing> out = outgoing(group, c, retries);
        if (group.ordered()) {
            long blocked = new KeyOrderCheck(
                            entry,
                            group,
                            state.earliest(group),
                            state.counters().featureLevel(),
                            c,
                            out)
                    .firstBlocked();
            if (blocked >= 0) {
                return notAvailable(group, blocked);
            }
            late.voidFollowers(entry, group, retries, c.retries());
        }
        return handOut(entry, group, c, out);
    }

    private @Nullable Rejected checkPlan(Group group, Command.Grant c) {
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        if (group.planVersion != c.planVersion()) {
            return new Rejected(
                    Rejection.STALE_PLAN,
                    "expected plan version " + group.planVersion + " of group " + group.id + ", but got "
                            + c.planVersion());
        }
        if (group.readPosition != c.previousReadPosition()) {
            return Refusal.staleReadPosition(group, c.previousReadPosition());
        }
        StreamState stream = state.stream(group.streamId);
        if (stream == null) {
            return Refusal.unknownStream(group.streamId);
        }
        String fault = faultOf(c, stream.end());
        if (fault == null) {
            fault = KeyOrderCheck.faultOf(group, c);
        }
        if (fault == null) {
            fault = delayFaultOf(group, c);
        }
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        if (group.leased + messages(c) > IN_FLIGHT_LIMIT) {
            return new Rejected(
                    Rejection.IN_FLIGHT_LIMIT,
                    "expected at most " + IN_FLIGHT_LIMIT + " messages of group " + group.id + " in flight, but "
                            + group.leased + " are");
        }
        return null;
    }

    private static @Nullable String faultOf(Command.Grant c, long end) {
        if (c.newReadPosition() < c.previousReadPosition() || c.newReadPosition() > end) {
            return "expected a read position from " + c.previousReadPosition() + " to " + end + ", but got "
                    + c.newReadPosition();
        }
        if (messages(c) > MAX_GRANT) {
            return "expected at most " + MAX_GRANT + " messages in a grant";
        }
        if (c.visibilityMillis() < 0 || c.visibilityMillis() > MAX_DELAY_MILLIS) {
            return "expected a visibility timeout of 0 to " + MAX_DELAY_MILLIS + " ms";
        }
        if (!risesWithin(c.fresh(), c.previousReadPosition(), c.newReadPosition())
                || !areRetries(c.retries(), c.previousReadPosition())
                || !risesWithin(c.keys().unblocked(), 0, c.previousReadPosition())) {
            return "expected rising offsets, fresh ones in [" + c.previousReadPosition() + ", " + c.newReadPosition()
                    + "), retried and unblocked ones below";
        }
        return null;
    }

    /** Checks the plan of delayed messages, but for their times, which are checked at the insert. */
    private static @Nullable String delayFaultOf(Group group, Command.Grant c) {
        DelayPlan delays = c.delays();
        if (delays.count() == 0) {
            return null;
        }
        if (group.ordered()) {
            return "expected no delays of an ordered group: what follows them would overtake them";
        }
        if (delays.count() != delays.dueMillis().length || messages(c) + delays.count() > MAX_GRANT) {
            return "expected at most " + MAX_GRANT + " messages in a grant, each delayed one with its time";
        }
        if (!risesWithin(delays.offsets(), c.previousReadPosition(), c.newReadPosition())) {
            return "expected rising offsets of delayed messages in [" + c.previousReadPosition() + ", "
                    + c.newReadPosition() + ")";
        }
        int fresh = 0;
        for (long offset : delays.offsets()) {
            while (fresh < c.fresh().length && c.fresh()[fresh] < offset) {
                fresh++;
            }
            if (fresh < c.fresh().length && c.fresh()[fresh] == offset) {
                return "expected offset " + offset + " to be delayed or handed out, not both";
            }
        }
        return null;
    }

    /**
     * Inserts delayed messages: like messages released with a delay, but never delivered, under a lease that nobody
     * holds.
     */
    private void delay(ApplyContext entry, Group group, DelayPlan delays) {
        int firstOrdinal = entry.takeOrdinals(delays.count());
        for (int i = 0; i < delays.count(); i++) {
            long offset = delays.offsets()[i];
            long due = Math.min(delays.dueMillis()[i], entry.after(MAX_DELAY_MILLIS));
            boolean isDue = due <= entry.clockMillis;
            messages.insert(
                    entry,
                    group,
                    new UnsettledMessage(
                            offset,
                            isDue ? State.READY : State.DELAYED,
                            new LeaseRef(offset, entry.index, firstOrdinal + i),
                            isDue ? 0 : messages.inDelayTime(due),
                            0,
                            0,
                            KeyOrder.NONE));
        }
    }

    static boolean risesWithin(long[] offsets, long from, long to) {
        long least = from;
        for (long offset : offsets) {
            if (offset < least || offset >= to) {
                return false;
            }
            least = offset + 1;
        }
        return true;
    }

    /** True for rising offsets below the read position; redriven and replayed messages lie above the log. */
    private static boolean areRetries(long[] offsets, long readPosition) {
        int inLog = offsets.length;
        while (inLog > 0 && RedrivenOffset.isAboveLog(offsets[inLog - 1])) {
            inLog--;
        }
        return risesWithin(Arrays.copyOf(offsets, inLog), 0, readPosition)
                && risesWithin(Arrays.copyOfRange(offsets, inLog, offsets.length), RedrivenOffset.BASE, Long.MAX_VALUE);
    }

    private static int messages(Command.Grant c) {
        return c.fresh().length + c.retries().length + c.keys().unblocked().length;
    }

    /** Messages to deliver, by rising offset. */
    private static List<Outgoing> outgoing(Group group, Command.Grant c, List<Stored> retries) {
        List<Outgoing> out = new ArrayList<>(messages(c));
        for (Stored retry : retries) {
            out.add(new Outgoing(
                    retry.message().offset(), retry, retry.message().order()));
        }
        for (int i = 0; i < c.keys().unblocked().length; i++) {
            out.add(new Outgoing(
                    c.keys().unblocked()[i], null, c.keys().unblockedOrders().get(i)));
        }
        for (int i = 0; i < c.fresh().length; i++) {
            out.add(new Outgoing(
                    c.fresh()[i], null, group.ordered() ? c.keys().fresh().get(i) : KeyOrder.NONE));
        }
        // In order already but for unblocked and redriven messages; the latter lie above the fresh ones.
        out.sort(Comparator.comparingLong(Outgoing::offset));
        return out;
    }

    /** True if the fresh messages are stored as ranges. A single one has nothing to share. */
    private boolean usesRanges(Group group, Command.Grant c) {
        int level = state.counters().featureLevel();
        boolean allowed = group.ordered()
                ? Feature.ORDERED_RANGES.isIn(level) && group.leased + messages(c) <= LeasedRange.MAX_ORDERED_LEASES
                : Feature.LEASED_RANGES.isIn(level);
        return allowed && c.visibilityMillis() > 0 && c.fresh().length > 1;
    }

    private Reply handOut(ApplyContext entry, Group group, Command.Grant c, List<Outgoing> out) {
        int count = out.size();
        int firstOrdinal = entry.takeOrdinals(count);
        long deadline = entry.after(c.visibilityMillis());
        boolean leased = c.visibilityMillis() > 0;
        boolean inRanges = usesRanges(group, c);
        long[] offsets = new long[count];
        int[] deliveries = new int[count];
        long[] firstDelivered = new long[count];
        if (group.unsettledInLog() == 0) {
            group.touchLowWatermark(group.lowWatermark);
        }
        for (int i = 0; i < count; i++) {
            long offset = out.get(i).offset();
            Stored prior = out.get(i).prior();
            LeaseRef lease = new LeaseRef(offset, entry.index, firstOrdinal + i);
            UnsettledMessage message;
            if (prior != null) {
                message = UnsettledMessages.delivered(
                        prior.message(),
                        lease,
                        entry.wallMillis,
                        leased ? State.LEASED : State.READY,
                        leased ? deadline : 0);
                if (leased) {
                    messages.replace(entry, group, prior, message);
                } else {
                    messages.failDelivery(entry, group, prior, message);
                }
            } else {
                message = new UnsettledMessage(
                        offset,
                        leased ? State.LEASED : group.isLastDelivery(1) ? State.EXHAUSTED : State.READY,
                        lease,
                        leased ? deadline : 0,
                        1,
                        entry.wallMillis,
                        out.get(i).order());
                if (!inRanges || offset < c.previousReadPosition()) {
                    messages.insert(
                            entry,
                            group,
                            message.state() == State.READY ? messages.backedOff(entry, group, message) : message);
                }
            }
            offsets[i] = offset;
            deliveries[i] = message.deliveries();
            firstDelivered[i] = UnsettledMessages.firstDeliveredWallMillis(message, prior != null && prior.hasError());
        }
        if (inRanges) {
            ranges.lease(entry, group, c, firstOrdinal + Arrays.binarySearch(offsets, c.fresh()[0]), deadline);
        }
        delay(entry, group, c.delays());
        c.keys().blocks().forEach(block -> messages.block(entry, group, block));
        group.readPosition = c.newReadPosition();
        group.touch();
        return new Reply.Granted(entry.index, firstOrdinal, deadline, offsets, deliveries, firstDelivered);
    }

    private static Rejected notAvailable(Group group, long offset) {
        return new Rejected(
                Rejection.NOT_AVAILABLE,
                "expected offset " + offset + " of group " + group.id + " to be available, but it is not");
    }
}

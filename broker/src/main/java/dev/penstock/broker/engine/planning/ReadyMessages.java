package dev.penstock.broker.engine.planning;

import dev.penstock.broker.engine.planning.ReadyMessageCursor.Pass;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fills the plans of one round from a group's ready messages and its new events, in the order that the {@link RetryShare} gives. A
 * ready message is a retry if a delivery of it has failed. Otherwise it is untried: it was released uncounted, delayed or redriven.
 */
final class ReadyMessages {

    /** One search reads about this many messages, of which all may be blocked. */
    private static final int READ_BUDGET = 2_000;

    /** This is the size of the largest receive. */
    private static final int MAX_LAST_DELIVERIES = 1_000;

    /** The messages that a planner collects for one plan. */
    interface Picks {

        int count();

        /** Returns 0 when the plan is full, by number or by size. */
        int room();

        /** Returns false if the message is blocked, or if it does not fit and the plan is full therefore. */
        boolean take(UnsettledMessage ready);

        /** Takes events that were never delivered. Returns true if there may be more to take or to evaluate. */
        boolean takeNew();
    }

    private final MachineView view;
    private final GroupState group;
    private final ReadyMessageCursor cursor;
    private final Set<Long> taken = new HashSet<>();
    private final FailureOrder order;
    private Pass pass;
    private long untriedFrom;
    private int retries;

    /** Whether the pass has begun in this round, so that its end shows that no ready message is left. */
    private boolean isWholePass;

    private boolean noneLeft;

    ReadyMessages(MachineView view, GroupState group, ReadyMessageCursor cursor, long nowMillis) {
        this.view = view;
        this.group = group;
        this.cursor = cursor;
        this.order = new FailureOrder(group.config().ordering());
        this.noneLeft = group.ready() == 0;
        if (noneLeft) {
            cursor.pass = Pass.ENDED;
            cursor.untriedFrom = ReadyMessageCursor.NOWHERE;
        }
        this.pass = cursor.pass;
        this.untriedFrom = cursor.untriedFrom;
        cursor.share.advance(
                nowMillis,
                group.leased(),
                offset -> view.unsettled(group, offset)
                        .filter(message -> message.state() == UnsettledMessage.State.LEASED)
                        .isPresent());
    }

    /** Returns true if there may be more to take or to evaluate. */
    boolean fill(Picks picks, GrantPlanner.Retries wanted) {
        retries = 0;
        order.clear();
        if (wanted.lastFirst()) {
            takeWithheld(picks);
        }
        int allowed = Math.min(wanted.max(), cursor.share.room());
        boolean retriesFirst = cursor.share.isTurnOfRetries();
        boolean more = retriesFirst && takeInTurn(picks, allowed);
        more |= takeUntried(picks);
        more |= picks.takeNew();
        if (picks.room() > 0 && !more && (picks.count() == 0 || cursor.share.owesNothing())) {
            cursor.share.uncontested();
            int before = picks.count();
            more = !retriesFirst && takeInTurn(picks, allowed);
            // In an ordered group, the events that wait for a retry can follow it in its response.
            more |= picks.count() > before && picks.takeNew();
        }
        if (picks.count() == 0) {
            cursor.pass = pass;
        }
        return more;
    }

    void accept(GrantPlan plan) {
        cursor.pass = pass;
        cursor.hasRetried |= retries > 0;
        cursor.share.granted(plan, retries > 0);
    }

    int valueBytes(BatchCache batches, UnsettledMessage ready) {
        return batches.event(view, group, ready.offset())
                .orElseThrow(() -> new IllegalStateException("expected offset " + ready.offset() + " of stream "
                        + group.streamId() + ", ready in group " + group.id() + ", to be stored"))
                .valueBytes();
    }

    private void takeWithheld(Picks picks) {
        while (picks.room() > 0 && !cursor.lastDeliveries.isEmpty()) {
            view.unsettled(group, cursor.lastDeliveries.remove())
                    .filter(message -> message.state() == UnsettledMessage.State.READY)
                    .ifPresent(message -> take(picks, message));
        }
    }

    /** Continues the pass over all ready messages. Returns true if it has used up its budget, or left a message to the next plan. */
    private boolean takeInTurn(Picks picks, int allowed) {
        int read = 0;
        while (!noneLeft && picks.room() > 0 && retries < allowed) {
            if (read >= READ_BUDGET) {
                return true;
            }
            List<UnsettledMessage> page = pass.left() > 0 ? page(pass.from(), picks, read) : List.of();
            if (page.isEmpty()) {
                noneLeft = isWholePass || pass.emptyAtIndex() == view.appliedIndex();
                isWholePass = true;
                pass = noneLeft ? Pass.ENDED : new Pass(0, group.unsettledRows(), view.appliedIndex());
            }
            for (int i = 0; i < page.size() && picks.room() > 0 && retries < allowed; i++, read++) {
                if (needsOtherPlan(page.get(i))) {
                    return true;
                }
                boolean took = take(picks, page.get(i));
                if (took || picks.room() > 0) {
                    pass = new Pass(page.get(i).offset() + 1, pass.left() - 1, took ? -1 : pass.emptyAtIndex());
                }
            }
        }
        if (retries == 0 && picks.count() > 0 && !isWholePass) {
            // The retries before a long row of untried messages do not wait for its end.
            pass = Pass.ENDED;
        }
        return false;
    }

    /** Returns true if it has used up its budget, or left a message to the next plan. */
    private boolean takeUntried(Picks picks) {
        int read = 0;
        while (untriedFrom != ReadyMessageCursor.NOWHERE && picks.room() > 0) {
            if (read >= READ_BUDGET) {
                return true;
            }
            List<UnsettledMessage> page = page(untriedFrom, picks, read);
            if (page.isEmpty()) {
                skipTo(ReadyMessageCursor.NOWHERE);
            }
            for (int i = 0; i < page.size() && picks.room() > 0; i++, read++) {
                UnsettledMessage message = page.get(i);
                if (message.deliveries() > 0) {
                    skipTo(message.offset() + 1);
                } else if (needsOtherPlan(message)) {
                    return true;
                } else if (taken.contains(message.offset()) || take(picks, message)) {
                    skipTo(message.offset());
                    untriedFrom++;
                } else if (picks.room() > 0) {
                    cursor.holdBack(message);
                    skipTo(message.offset() + 1);
                }
            }
        }
        return false;
    }

    /** The cursor stays before the first message that the round has taken, because its grant can be refused. */
    private void skipTo(long offset) {
        if (cursor.untriedFrom == untriedFrom) {
            cursor.untriedFrom = offset;
        }
        untriedFrom = offset;
    }

    private boolean needsOtherPlan(UnsettledMessage message) {
        return !taken.contains(message.offset()) && !order.admits(message);
    }

    private boolean take(Picks picks, UnsettledMessage message) {
        if (taken.contains(message.offset()) || !picks.take(message)) {
            return false;
        }
        taken.add(message.offset());
        retries += message.deliveries() > 0 ? 1 : 0;
        order.add(message);
        int most = group.config().maxDeliveries();
        if (most > 0 && message.deliveries() + 1 >= most) {
            cursor.lastDeliveries.add(message.offset());
            if (cursor.lastDeliveries.size() > MAX_LAST_DELIVERIES) {
                cursor.lastDeliveries.remove();
            }
        }
        return true;
    }

    /** Pages grow while a search finds nothing to take. */
    private List<UnsettledMessage> page(long from, Picks picks, int read) {
        return view.ready(group, from, Math.min(READ_BUDGET - read, Math.max(picks.room(), read)));
    }
}

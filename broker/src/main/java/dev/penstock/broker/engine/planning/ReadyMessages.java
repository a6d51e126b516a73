package dev.penstock.broker.engine.planning;

import dev.penstock.broker.engine.planning.ReadyMessageCursor.Pass;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fills the plans of one round from a group's ready messages and its new events. A ready message is a retry if a delivery of it has failed.
 * Otherwise it is untried: it was released uncounted, delayed or redriven. Retries go first if their {@link RetryRank} has credit, or if the
 * {@link RetryShare} gives them a turn.
 */
final class ReadyMessages {

    /** One search reads about this many messages, of which all may be blocked. */
    private static final int READ_BUDGET = 2_000;

    /** The search of a rank passes over this many messages for one plan. What it misses, the pass over all messages finds. */
    private static final int SKIP_BUDGET = 200;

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

    /** The cursor gets these, and the pass, only when a plan is accepted or empty. */
    private final RetryRank[] ranks;

    /** The retries of the present plan that had no credit. */
    private final List<UnsettledMessage> inTurn = new ArrayList<>();

    private Pass pass;
    private long untriedFrom;

    /** How many more retries the present receive takes. */
    private int retriesLeft;

    /** Whether the pass has begun in this round, so that its end shows that no ready message is left. */
    private boolean isWholePass;

    private boolean noneLeft;

    ReadyMessages(MachineView view, GroupState group, ReadyMessageCursor cursor, long nowMillis) {
        this.view = view;
        this.group = group;
        this.cursor = cursor;
        this.order = new FailureOrder(group.config().ordering());
        this.noneLeft =
                group.ready() == 0 || group.unsettledRows() == view.replays().unsettled(group);
        if (noneLeft) {
            cursor.pass = Pass.ENDED;
            cursor.search(RetryRank.Span.NONE);
        }
        this.pass = cursor.pass;
        this.ranks = cursor.ranks.clone();
        this.untriedFrom = cursor.untriedFrom;
        cursor.share.advance(
                nowMillis,
                group,
                offset -> view.unsettled(group, offset)
                        .filter(message -> message.state() == UnsettledMessage.State.LEASED)
                        .isPresent());
    }

    /** Returns true if there may be more to take or to evaluate. */
    boolean fill(Picks picks, GrantPlanner.Retries wanted) {
        retriesLeft = wanted.max();
        inTurn.clear();
        order.clear();
        if (wanted.lastFirst()) {
            takeWithheld(picks);
        }
        if (cursor.share.areFirstRetriesOverdue()) {
            ranks[0] = ranks[0].withCreditFor(Math.min(picks.room(), cursor.share.room()));
        }
        for (int rank = 0; rank < RetryRank.COUNT; rank++) {
            takeOfRank(picks, rank, false);
        }
        boolean hadTurn = cursor.share.ranksInTurn() == RetryRank.COUNT;
        boolean retriesRemain = takeInTurn(picks);
        boolean more = takeUntried(picks);
        more |= picks.takeNew();
        if (picks.room() > 0 && !more) {
            // The consumers have spare capacity. Retries that were in debt get the next receive, rather than delay the
            // messages of this one.
            int before = picks.count();
            boolean joins = !hadTurn && (before == 0 || cursor.share.owesNothing());
            cursor.share.forgive();
            if (joins) {
                retriesRemain = takeInTurn(picks);
                // In an ordered group, the events that wait for a retry can follow it in its response.
                more = picks.count() > before && picks.takeNew();
            }
        }
        if (picks.count() == 0) {
            keepSearches();
        }
        return more || retriesRemain;
    }

    /** Returns how many more retries the present receive takes. */
    int retriesLeft() {
        return retriesLeft;
    }

    void accept(GrantPlan plan) {
        keepSearches();
        cursor.hasRetried |= !inTurn.isEmpty();
        cursor.share.granted(plan, inTurn);
    }

    /** Has the next plan look again at the untried messages that were held back. */
    void searchAll() {
        untriedFrom = 0;
        cursor.untriedFrom = 0;
    }

    private void keepSearches() {
        cursor.pass = pass;
        cursor.ranks = ranks.clone();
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

    /** Returns true if it has used up its budget, or left a message to the next plan. */
    private boolean takeInTurn(Picks picks) {
        int allowed = cursor.share.ranksInTurn();
        if (allowed < RetryRank.COUNT || !cursor.share.isTurnOfPass()) {
            for (int rank = 0; rank < allowed; rank++) {
                takeOfRank(picks, rank, true);
            }
        }
        return allowed == RetryRank.COUNT && continuePass(picks);
    }

    private boolean hasRoomInTurn(Picks picks) {
        return picks.room() > 0 && retriesLeft > 0 && inTurn.size() < cursor.share.room();
    }

    private boolean mayTake(Picks picks, int rank, boolean isTurn) {
        return isTurn ? hasRoomInTurn(picks) : picks.room() > 0 && retriesLeft > 0 && ranks[rank].credit() > 0;
    }

    /** Continues the search of one rank, and begins at most one more. */
    private void takeOfRank(Picks picks, int rank, boolean isTurn) {
        int skipped = 0;
        boolean hasBegun = false;
        while (!noneLeft && skipped < SKIP_BUDGET && mayTake(picks, rank, isTurn)) {
            if (ranks[rank].rest().isEmpty()) {
                if (hasBegun || ranks[rank].next().isEmpty()) {
                    return;
                }
                hasBegun = true;
                ranks[rank] = ranks[rank].searching(ranks[rank].next());
            }
            RetryRank.Span rest = ranks[rank].rest();
            long further = Math.min(rest.last() - rest.first(), Math.max(picks.room(), skipped));
            List<UnsettledMessage> page = view.ready(group, rest.first(), 1 + (int) further);
            if (page.isEmpty()) {
                ranks[rank] = ranks[rank].readThrough(Long.MAX_VALUE);
            }
            for (int i = 0; i < page.size() && !ranks[rank].rest().isEmpty() && mayTake(picks, rank, isTurn); i++) {
                UnsettledMessage message = page.get(i);
                boolean isWanted = RetryRank.of(message.deliveries()) == rank && !taken.contains(message.offset());
                if (isWanted && isTurn && !order.admits(message)) {
                    return;
                }
                boolean took = isWanted && take(picks, message);
                skipped += took ? 0 : 1;
                RetryRank moved = ranks[rank].readThrough(message.offset());
                ranks[rank] = isWanted && !took ? moved.withReady(message.offset()) : moved;
            }
        }
    }

    /** Continues the pass over all ready messages, and returns the same as {@link #takeInTurn}. */
    private boolean continuePass(Picks picks) {
        int before = picks.count();
        int read = 0;
        while (!noneLeft && hasRoomInTurn(picks)) {
            if (read >= READ_BUDGET) {
                return true;
            }
            List<UnsettledMessage> page = pass.left() > 0 ? page(pass.from(), picks, read) : List.of();
            if (page.isEmpty()) {
                noneLeft = isWholePass || pass.emptyAtIndex() == view.appliedIndex();
                isWholePass = true;
                pass = noneLeft ? Pass.ENDED : new Pass(0, group.unsettledRows(), view.appliedIndex());
            }
            for (int i = 0; i < page.size() && hasRoomInTurn(picks); i++, read++) {
                if (needsOtherPlan(page.get(i))) {
                    return true;
                }
                boolean took = take(picks, page.get(i));
                if (took || picks.room() > 0) {
                    pass = new Pass(page.get(i).offset() + 1, pass.left() - 1, took ? -1 : pass.emptyAtIndex());
                }
            }
        }
        if (inTurn.isEmpty() && picks.count() > before && !isWholePass) {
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
        int rank = RetryRank.of(message.deliveries());
        if (rank < 0) {
            order.add(message);
        } else if (ranks[rank].credit() > 0) {
            retriesLeft--;
            ranks[rank] = ranks[rank].afterGrant();
        } else {
            retriesLeft--;
            inTurn.add(message);
            order.add(message);
        }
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

package dev.penstock.broker.engine.planning;

import dev.penstock.expressions.FilterResult.Verdict;
import dev.penstock.storage.model.KeyOrder;

/**
 * Evaluates events by their values within a budget, so that a filter that matches nothing delays neither other groups
 * nor the planning thread. One thread; for one plan after the other of a round.
 */
final class ValueFilter {

    /** In bytes read and steps done: some milliseconds. */
    static final long BUDGET = 2 << 20;

    /** A smaller budget is renewed up to this in all: other groups wait for the round. */
    private static final long MAX_RENEWED = BUDGET / 2;

    /** Cost of each evaluated event beyond what it reads, about. */
    private static final long EVENT_COST = 64;

    /** Cost of an event that another group has evaluated. */
    private static final long KNOWN_COST = 8;

    private final GroupFilter filter;
    private final long budget;
    private long left;
    private long reserve;

    ValueFilter(GroupFilter filter, long budget) {
        this.filter = filter;
        this.budget = budget;
        this.left = budget;
        this.reserve = Math.max(0, MAX_RENEWED - budget);
    }

    /** A plan is proposed: the next one of the round has the whole budget again, while the reserve lasts. */
    void renew() {
        long more = Math.min(budget - left, reserve);
        left += more;
        reserve -= more;
    }

    /** No more events are to be evaluated in this plan. Never so before the first. */
    boolean isSpent() {
        return left <= 0;
    }

    /** Whether an event whose subject and action match becomes a message. See {@link MessageVerdicts}. */
    boolean matches(LogBatch batch, int i) {
        if (filter.discards().mayHave(batch.baseOffset() + i) && isDiscarded(batch, i)) {
            return false;
        }
        if (!filter.evaluatesValues()) {
            return true;
        }
        byte known = batch.verdicts().get(filter.expression(), i);
        if (known != FilterVerdicts.UNKNOWN) {
            left -= KNOWN_COST;
            return known == FilterVerdicts.WANTED;
        }
        boolean packed = !batch.isDecoded();
        var filterResult = filter.evaluate(batch, i);
        spend(filterResult.cost(), packed, batch);
        boolean wanted = filterResult.verdict() != Verdict.DOES_NOT_MATCH;
        batch.verdicts().put(filter.expression(), i, wanted ? FilterVerdicts.WANTED : FilterVerdicts.UNWANTED);
        return wanted;
    }

    private boolean isDiscarded(LogBatch batch, int i) {
        boolean packed = !batch.isDecoded();
        boolean isDiscarded = filter.discards().has(batch, i);
        spend(batch.columns().bodyLength(i), packed, batch);
        return isDiscarded;
    }

    KeyOrder order(EventOrders orders, LogBatch batch, int i, long[] subjects) {
        boolean packed = !batch.isDecoded();
        KeyOrder order = orders.at(batch, i, subjects);
        if (orders.readsValues() || RowHashes.needValues(batch, i)) {
            spend(batch.columns().bodyLength(i), packed, batch);
        }
        return order;
    }

    private void spend(long cost, boolean packed, LogBatch batch) {
        left -= EVENT_COST + cost;
        if (packed && batch.isDecoded()) {
            // Decompression runs at several times the speed of reading JSON.
            left -= batch.columns().bodyStart(batch.size()) / 4;
        }
    }
}

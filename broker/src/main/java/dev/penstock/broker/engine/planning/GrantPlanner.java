package dev.penstock.broker.engine.planning;

/**
 * Plans the grants of one group for one round: several receives one after the other, which go into the same Raft entry.
 */
public sealed interface GrantPlanner permits UnorderedGrantPlanner, OrderedGrantPlanner {

    /** Limits how much of the log a round of one group may evaluate by values. */
    enum Effort {
        /** Enough for what has just come. */
        LOOK(ValueFilter.BUDGET / 8),
        /** For a group that takes its turn among those that search. */
        SEARCH(ValueFilter.BUDGET);

        final long valueBudget;

        Effort(long valueBudget) {
            this.valueBudget = valueBudget;
        }
    }

    /** Up to {@code max} messages of up to {@code maxBytes}; the first message always fits. */
    default GrantPlan next(int max, long maxBytes) {
        return next(max, maxBytes, max);
    }

    /** @param maxRetries how many of them may have a failed delivery */
    GrantPlan next(int max, long maxBytes, int maxRetries);

    /** The plan made last is proposed: the next one of the round begins where it ends. */
    void accept(GrantPlan plan);
}

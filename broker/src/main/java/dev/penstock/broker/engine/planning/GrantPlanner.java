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

    /**
     * What a receive says about messages that have a failed delivery.
     *
     * @param lastFirst whether it comes for a last delivery that was withheld, which keeps its turn
     */
    record Retries(int max, boolean lastFirst) {
        public static final Retries ANY = new Retries(Integer.MAX_VALUE, false);
    }

    /** Up to {@code max} messages of up to {@code maxBytes}; the first message always fits. */
    default GrantPlan next(int max, long maxBytes) {
        return next(max, maxBytes, Retries.ANY);
    }

    GrantPlan next(int max, long maxBytes, Retries retries);

    /** @param onePerKey whether no two of the messages may have a key in common. Only those of an ordered group have keys */
    default GrantPlan next(int max, long maxBytes, Retries retries, boolean onePerKey) {
        return next(max, maxBytes, retries);
    }

    /** The plan made last is proposed: the next one of the round begins where it ends. */
    void accept(GrantPlan plan);
}

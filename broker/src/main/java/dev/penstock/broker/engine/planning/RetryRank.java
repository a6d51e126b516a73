package dev.penstock.broker.engine.planning;

/**
 * The retries of a group that have failed about equally often: once, 2 or 3 times, 4 to 7 times and so on. Bad messages rise to ranks of their
 * own, so what becomes of one retry says much about the others of its rank.
 *
 * @param rest the offsets that the present search for them has still to read
 * @param next the offsets of the search after it, so that a message that fails again waits for the others
 * @param credit how many of them may go first without a turn in the {@link RetryShare}
 */
record RetryRank(Span rest, Span next, long credit) {

    /** The last rank begins at 2,048 failures. */
    static final int COUNT = 12;

    static final RetryRank UNSEARCHED = new RetryRank(Span.ALL, Span.NONE, 0);

    /** Credit grows while more than half of the retries succeed, and never pays for more failures than there were successes. */
    private static final int CREDIT_PER_SUCCESS = 2;

    /** Only this much outlasts a search, so that bad messages do not inherit what the end of an outage has earned. */
    private static final int KEPT_CREDIT = 10;

    record Span(long first, long last) {
        static final Span ALL = new Span(0, Long.MAX_VALUE);
        static final Span NONE = new Span(Long.MAX_VALUE, -1);

        boolean isEmpty() {
            return first > last;
        }
    }

    /** Returns -1 for a message that has not failed. */
    static int of(int failures) {
        return Math.min(COUNT, Integer.SIZE - Integer.numberOfLeadingZeros(failures)) - 1;
    }

    RetryRank withReady(long offset) {
        return rest.first <= offset && offset <= rest.last
                ? this
                : new RetryRank(rest, new Span(Math.min(next.first, offset), Math.max(next.last, offset)), credit);
    }

    RetryRank searching(Span offsets) {
        return new RetryRank(offsets, Span.NONE, credit);
    }

    RetryRank readThrough(long offset) {
        return offset < rest.last
                ? new RetryRank(new Span(offset + 1, rest.last), next, credit)
                : new RetryRank(Span.NONE, next, Math.min(KEPT_CREDIT, credit));
    }

    RetryRank withCreditFor(int retries) {
        return new RetryRank(rest, next, Math.max(credit, retries));
    }

    RetryRank afterSuccess() {
        return new RetryRank(rest, next, credit + CREDIT_PER_SUCCESS);
    }

    RetryRank afterGrant() {
        return new RetryRank(rest, next, credit - 1);
    }
}

package dev.penstock.cluster.faults;

import java.time.Duration;

/**
 * What a fault may cost. A run beyond a limit is a finding.
 *
 * @param latestRow the longest time from a commit to the handler of any consumer
 * @param elections by how much the term may rise
 * @param failsRequests false if only requests to the nodes that the fault strikes may fail
 */
record Limits(Duration latestRow, int elections, boolean failsRequests) {
    static final Duration UNLIMITED = Duration.ofDays(1);

    /**
     * The load and the checks of the matrix leave no spare processor time, and a leader without Postgres hands over only after 10 seconds.
     * {@link LatestRowClusterIT} has the bounds of promise 9.
     */
    private static final Duration SECONDS = Duration.ofSeconds(20);

    /** The leader stays, and consumers at the other nodes notice nothing. */
    static final Limits UNNOTICED = new Limits(SECONDS, 0, false);

    /** Another node takes over. A split vote takes a second election, and a third is rare. */
    static final Limits FAIL_OVER = new Limits(SECONDS, 3, true);

    /** No majority works, so rows wait for as long as the fault lasts. */
    static final Limits NO_MAJORITY = new Limits(UNLIMITED, Integer.MAX_VALUE, true);

    /** The fault takes the leader away this many times. */
    static Limits failOvers(int count) {
        return new Limits(SECONDS, count * FAIL_OVER.elections, true);
    }

    boolean keepsLeader() {
        return elections == 0;
    }

    boolean stopsChanges() {
        return latestRow.equals(UNLIMITED);
    }

    /** For a fault during which no change can be stored, although a majority works. */
    Limits withoutChanges() {
        return withLatestRow(UNLIMITED);
    }

    Limits withLatestRow(Duration limit) {
        return new Limits(limit, elections, failsRequests);
    }
}

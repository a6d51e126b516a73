package dev.penstock.broker.engine.delivery;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The groups that get the latest messages of a stream, and will wait for its next batch in a moment. A source pauses for
 * them: docs/internals/decisions.md#grants-follow-the-append-that-they-are-for. Only the engine's thread changes this.
 */
final class ReturningGroups {

    /** A group is quick if its next receive comes within this time of a response. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(8);

    /** The responses of one entry wait for each other, so each busy group adds this to that time. */
    private static final long RESPONSE_NANOS = TimeUnit.MICROSECONDS.toNanos(800);

    /** A group that was not served for this long is forgotten. */
    private static final long KEPT_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private static final class Visit {
        private final int streamId;
        private volatile long expectedUntilNanos;
        private long respondedNanos;
        private boolean isAway;
        private boolean isQuick;

        Visit(int streamId, long nowNanos) {
            this.streamId = streamId;
            this.expectedUntilNanos = nowNanos;
            this.respondedNanos = nowNanos;
        }
    }

    private final Map<String, Visit> byGroup = new ConcurrentHashMap<>();

    /** A round that leaves the group no backlog is proposed. */
    void proposed(String group, int streamId, long nowNanos) {
        Visit visit = byGroup.computeIfAbsent(group, name -> new Visit(streamId, nowNanos));
        expect(visit, KEPT_NANOS, nowNanos);
    }

    /** A round of the group has an outcome. */
    void responded(String group, long nowNanos) {
        Visit visit = byGroup.get(group);
        if (visit != null) {
            visit.isAway = true;
            visit.respondedNanos = nowNanos;
            expect(visit, quickNanos(), nowNanos);
        }
    }

    void requested(String group, long nowNanos) {
        Visit visit = byGroup.get(group);
        if (visit != null && visit.isAway) {
            visit.isAway = false;
            visit.isQuick = nowNanos - visit.respondedNanos < quickNanos();
            expect(visit, quickNanos(), nowNanos);
        }
    }

    /** The group waits for the next batch. */
    void caughtUp(String group, long nowNanos) {
        Visit visit = byGroup.get(group);
        if (visit != null) {
            visit.expectedUntilNanos = nowNanos;
        }
    }

    void forget(String group) {
        byGroup.remove(group);
    }

    void forgetQuiet(long nowNanos) {
        byGroup.values().removeIf(visit -> nowNanos - visit.respondedNanos > KEPT_NANOS);
    }

    /** Any thread may call this. */
    boolean areExpected(int streamId, long nowNanos) {
        for (Visit visit : byGroup.values()) {
            if (visit.streamId == streamId && visit.expectedUntilNanos - nowNanos > 0) {
                return true;
            }
        }
        return false;
    }

    private static void expect(Visit visit, long nanos, long nowNanos) {
        visit.expectedUntilNanos = nowNanos + (visit.isQuick ? nanos : 0);
    }

    private long quickNanos() {
        return QUICK_NANOS + byGroup.size() * RESPONSE_NANOS;
    }
}

package dev.penstock.raft.watchdog;

import dev.penstock.raft.watchdog.Sample.Follower;
import dev.penstock.raft.watchdog.Sample.Leader;
import java.util.HashMap;
import java.util.Map;

/** What a leader has seen of its followers in one term: when they responded, and how quick their disks are. One thread. */
final class Followers {
    private final long term;
    private final long timeoutMillis;
    private final Map<String, Seen> seen = new HashMap<>();

    private static final class Seen {
        final WriteWait writes;
        long heardAtMillis;
        long matchIndex = Long.MIN_VALUE;

        /** A follower has the whole timeout for its first response. */
        Seen(long nowMillis) {
            writes = new WriteWait(nowMillis);
            heardAtMillis = nowMillis;
        }
    }

    /** @param timeoutMillis a follower counts for this long after its last response */
    Followers(long term, long timeoutMillis) {
        this.term = term;
        this.timeoutMillis = timeoutMillis;
    }

    long term() {
        return term;
    }

    void sample(Leader leader, long nowMillis) {
        // A voter may lack an appender for a moment, while Ratis replaces it.
        leader.voters().forEach(set -> set.forEach(id -> seen.computeIfAbsent(id, any -> new Seen(nowMillis))));
        for (Follower follower : leader.followers()) {
            Seen known = seen.get(follower.peerId());
            if (known == null) {
                continue;
            }
            known.heardAtMillis = Math.max(known.heardAtMillis, nowMillis - follower.silentMillis());
            // The silence of a node that is down says nothing about its disk.
            boolean stuck = responds(follower.peerId(), nowMillis)
                    && follower.matchIndex() == known.matchIndex
                    && follower.matchIndex() < follower.sentIndex();
            known.writes.sample(stuck, nowMillis);
            known.matchIndex = follower.matchIndex();
        }
    }

    private boolean responds(String peerId, long nowMillis) {
        Seen known = seen.get(peerId);
        return known != null && nowMillis - known.heardAtMillis < timeoutMillis;
    }

    /** Whether the leader and the followers that responded within the timeout are a majority at that time. */
    boolean haveMajority(Leader leader, long atMillis) {
        return leader.hasMajority(id -> id.equals(leader.self()) || responds(id, atMillis));
    }

    /** Whether no majority has taken the entries that were sent to it for this long. */
    boolean withholdEntries(Leader leader, long limitMillis, long nowMillis) {
        return !leader.hasMajority(id -> {
            Seen known = seen.get(id);
            return id.equals(leader.self())
                    || (known != null && responds(id, nowMillis) && known.writes.currentMillis() < limitMillis);
        });
    }

    /** The time until the next follower stops counting, unless it responds before. */
    long nextTimeoutMillis(Leader leader, long nowMillis) {
        return seen.entrySet().stream()
                .filter(follower -> !follower.getKey().equals(leader.self()))
                .mapToLong(follower -> follower.getValue().heardAtMillis + timeoutMillis - nowMillis)
                .filter(left -> left > 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Whether a majority without the leader responds, and has recently needed at most this long for each write. */
    boolean canDoWithout(Leader leader, long writeMillis, long nowMillis) {
        return leader.hasMajority(id -> {
            Seen known = seen.get(id);
            return !id.equals(leader.self())
                    && known != null
                    && responds(id, nowMillis)
                    && known.writes.longestMillis() <= writeMillis;
        });
    }
}

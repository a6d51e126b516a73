package dev.penstock.raft.watchdog;

import dev.penstock.raft.watchdog.Sample.Leader;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides from samples whether this node's disk has stalled, and whether a leader must step down. Has neither a thread nor a
 * clock. One thread.
 *
 * <p>A leader whose disk has stalled steps down only if a majority of the others has much quicker disks. Otherwise no successor
 * would do better, and none could be elected, because each vote has to reach a disk.
 */
public final class Watchdog {
    /** A write that takes this long is slow. */
    public static final long SLOW_MILLIS = 1_000;

    /** With one second until the next probe, and an election, consumers are served again after about 6 s. */
    private static final long STALLED_MILLIS = 3_000;

    private static final long TICK_MILLIS = 250;

    /** Disks that are equally slow must not pass the leadership around. */
    private static final int QUICKER = 3;

    public enum Action {
        NONE,
        /** Append an entry: in an idle cluster nothing else shows whether the followers' disks work. */
        TEST_FOLLOWERS,
        STEP_DOWN_WITHOUT_MAJORITY,
        STEP_DOWN_FOR_DISK
    }

    /**
     * @param stalledMillis how long the disk has finished no write, once that counts as a stall; else 0
     * @param longestWaitMillis the longest wait for a write in the last ten seconds
     * @param nextSampleMillis the time until the next sample is due
     * @param entriesWait whether this node leads, and no majority has taken its entries for the time of an election
     */
    public record Verdict(
            Action action, long stalledMillis, long longestWaitMillis, long nextSampleMillis, boolean entriesWait) {}

    private final long electionMaxMillis;
    private final long stalledMillis;
    private final long tickMillis;
    private final WriteWait probes = new WriteWait(0);
    private final WriteWait log = new WriteWait(0);
    private Sample last = new Sample(0, -1, false, Optional.empty());
    private long nowMillis;
    private boolean tested;
    private @Nullable Followers followers;

    /** An operator who allows elections more time allows the disk more time as well. */
    public Watchdog(long electionMaxMillis) {
        this.electionMaxMillis = electionMaxMillis;
        this.stalledMillis = Math.max(STALLED_MILLIS, electionMaxMillis * 5 / 2);
        this.tickMillis = Math.min(TICK_MILLIS, electionMaxMillis / 4);
    }

    /** @param elapsedMillis since the last sample */
    public Verdict judge(Sample sample, long elapsedMillis) {
        // While this process was paused it could neither finish a write nor take a response.
        nowMillis += Math.min(elapsedMillis, 2 * tickMillis);
        boolean flushed = sample.flushIndex() != last.flushIndex();
        probes.sample(!flushed && sample.probe() != 0 && sample.probe() == last.probe(), nowMillis);
        log.sample(!flushed && sample.isLogUnflushed() && last.isLogUnflushed(), nowMillis);
        last = sample;
        long waitMillis = Math.max(probes.currentMillis(), log.currentMillis());
        tested &= waitMillis > 0;
        Action action = Action.NONE;
        long nextMillis = tickMillis;
        boolean entriesWait = false;
        if (sample.leader().isPresent()) {
            Leader leader = sample.leader().get();
            Followers known = followersIn(leader.term());
            known.sample(leader, nowMillis);
            action = decide(leader, known, waitMillis);
            entriesWait = known.withholdEntries(leader, electionMaxMillis, nowMillis);
            nextMillis = Math.min(tickMillis, known.nextTimeoutMillis(leader, nowMillis));
        }
        return new Verdict(
                action,
                waitMillis >= stalledMillis ? waitMillis : 0,
                Math.max(probes.longestMillis(), log.longestMillis()),
                nextMillis,
                entriesWait);
    }

    private Followers followersIn(long term) {
        if (followers == null || followers.term() != term) {
            followers = new Followers(term, electionMaxMillis);
        }
        return followers;
    }

    private Action decide(Leader leader, Followers known, long waitMillis) {
        if (!known.haveMajority(leader, nowMillis)) {
            return Action.STEP_DOWN_WITHOUT_MAJORITY;
        }
        if (waitMillis >= stalledMillis && known.canDoWithout(leader, waitMillis / QUICKER, nowMillis)) {
            return Action.STEP_DOWN_FOR_DISK;
        }
        if (waitMillis >= SLOW_MILLIS && !tested) {
            tested = true;
            return Action.TEST_FOLLOWERS;
        }
        return Action.NONE;
    }
}

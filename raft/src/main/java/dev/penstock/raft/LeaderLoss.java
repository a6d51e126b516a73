package dev.penstock.raft;

import dev.penstock.raft.RaftConfig.Timeouts;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.Candidacy;
import org.apache.ratis.server.impl.Candidacy.Contact;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a leader that has ended or fallen silent, as a rule in one term:
 * docs/internals/decisions.md#followers-agree-on-a-candidate. Ratis' own timer goes on, and elects a leader wherever this class
 * gives up. It works on the thread {@code penstock-leader-loss}, which is never interrupted, because it writes the vote.
 */
final class LeaderLoss implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LeaderLoss.class);
    private static final long NO_TERM = -1;

    /** The pause before voters are asked again, who may not have missed the leader yet. */
    private static final long RETRY_MILLIS = 20;

    /** A node that has just started is slow until its code is compiled, so it lets the others ask first. */
    private static final long NEW_NANOS = TimeUnit.SECONDS.toNanos(20);

    private static final long NEW_DELAY_MILLIS = 100;

    /** A thread that wakes this late was paused, and the leader's requests may be waiting for its process. As in Ratis. */
    private static final long PAUSED_MILLIS = 300;

    private final RaftServer.Division member;
    private final Candidacy candidacy;
    private final Timeouts timeouts;
    private final Runnable onMissed;
    private final long startedNanos = System.nanoTime();
    private final Semaphore wake = new Semaphore(0);
    private volatile long endedTerm = NO_TERM;
    private volatile long endedNanos;
    private volatile boolean closed;
    private long preparedTerm = NO_TERM;
    private long timeoutMillis;

    /** @param onMissed runs when this node has stopped believing in the leader */
    LeaderLoss(RaftServer.Division member, Timeouts timeouts, Runnable onMissed) {
        this.member = member;
        this.candidacy = new Candidacy(member);
        this.timeouts = timeouts;
        this.onMissed = onMissed;
    }

    void start() {
        RaftThreads.daemon(this::run, "penstock-leader-loss").start();
    }

    /** The process that led in this term has ended. Called by any thread. */
    void ended(long term) {
        endedNanos = System.nanoTime();
        endedTerm = term;
        wake.release();
    }

    @Override
    public void close() {
        closed = true;
        wake.release();
    }

    private void run() {
        try {
            long restMillis = 0;
            while (!closed) {
                long dueNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(restMillis);
                boolean woken = wake.tryAcquire(restMillis, TimeUnit.MILLISECONDS);
                boolean paused = !woken && millisSince(dueNanos) > PAUSED_MILLIS;
                restMillis = paused ? timeouts.electionMinMillis() : look();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.error("This node no longer watches the leader, so it is slower to replace one", e);
            }
        }
    }

    /** Returns the time until the leader can be missed at the earliest, in milliseconds. */
    private long look() throws InterruptedException {
        Contact last = candidacy.lastContact().orElse(null);
        RaftPeerId leader = member.getInfo().getLeaderId();
        if (last == null || leader == null) {
            return timeouts.electionMinMillis();
        }
        if (last.term() != preparedTerm) {
            prepare(leader, last.term());
        }
        // The last requests of an ended leader can arrive a moment later. One that is still heard after that is alive.
        boolean ended = last.term() == endedTerm && millisSince(endedNanos) < timeouts.electionMinMillis();
        long silentMillis = last.at().elapsedTimeMs();
        long patienceMillis = patienceMillis();
        if (!ended && silentMillis < patienceMillis) {
            return patienceMillis - silentMillis;
        }
        Optional<Contact> missed = closed ? Optional.empty() : candidacy.forgetLeader(last);
        if (missed.isPresent()) {
            if (ended) {
                LOG.info("The process of leader {} has ended", leader);
            } else {
                LOG.info("Leader {} has been silent for {} ms", leader, silentMillis);
            }
            onMissed.run();
            replace(leader, missed.get(), ended && System.nanoTime() - startedNanos < NEW_NANOS ? NEW_DELAY_MILLIS : 0);
        }
        return RETRY_MILLIS;
    }

    /** The newer a node is, the later it misses a silent leader. At its start that is after all older ones. */
    private long patienceMillis() {
        double newness = 1 - (double) (System.nanoTime() - startedNanos) / NEW_NANOS;
        long rangeMillis = timeouts.electionMaxMillis() + NEW_DELAY_MILLIS - middleMillis();
        return newness > 0 ? middleMillis() + Math.round(newness * rangeMillis) : timeoutMillis;
    }

    /** Ratis' timer seldom fires below this, so a short pause of the leader is as harmless as without this class. */
    private long middleMillis() {
        return (timeouts.electionMinMillis() + timeouts.electionMaxMillis()) / 2L;
    }

    /** Draws the term's timeout, and opens the connections to the other followers with a pre-vote that they refuse. */
    private void prepare(RaftPeerId leader, long term) {
        preparedTerm = term;
        timeoutMillis = ThreadLocalRandom.current().nextLong(middleMillis(), timeouts.electionMaxMillis() + 1L);
        new PreVotes(member, leader, term, null).ask();
    }

    /** Asks for pre-votes until this node stands, a leader is heard, or the longest election timeout is over. */
    private void replace(RaftPeerId leader, Contact missed, long delayMillis) throws InterruptedException {
        long beganNanos = System.nanoTime();
        long turnMillis = timeouts.electionMinMillis() / 2;
        Contact known = missed;
        PreVotes votes = new PreVotes(member, leader, known.term(), candidacy.lastEntry());
        TimeUnit.MILLISECONDS.sleep(delayMillis);
        while (millisSince(beganNanos) < timeouts.electionMaxMillis()) {
            Contact last = contactWithoutLeader().orElse(null);
            if (last == null) {
                return;
            }
            if (last.equals(known)) {
                votes.ask();
                if (votes.awaitMajority(turnMillis) && stand(known, votes)) {
                    return;
                }
                TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
            } else {
                // This node has supported another one, whose turn it is.
                known = last;
                votes = new PreVotes(member, leader, known.term(), candidacy.lastEntry());
                TimeUnit.MILLISECONDS.sleep(turnMillis);
            }
        }
    }

    /** A node that has supported another one while it was asking stands only if that one gives way. */
    private boolean stand(Contact beforeAsking, PreVotes votes) {
        return contactWithoutLeader()
                .filter(last -> last.equals(beforeAsking) || (last.term() == beforeAsking.term() && votes.winsTie()))
                .map(candidacy::stand)
                .orElse(false);
    }

    private Optional<Contact> contactWithoutLeader() {
        return candidacy
                .lastContact()
                .filter(last -> !closed && member.getInfo().getLeaderId() == null);
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}

package dev.penstock.raft;

import dev.penstock.base.ports.LeaderView.Role;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.raft.NodeCondition.Disk;
import dev.penstock.raft.propose.Proposer;
import dev.penstock.raft.watchdog.Sample;
import dev.penstock.raft.watchdog.Watchdog;
import dev.penstock.raft.watchdog.Watchdog.Action;
import dev.penstock.raft.watchdog.Watchdog.Verdict;
import dev.penstock.storage.command.Command;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.AppendChain;
import org.apache.ratis.server.impl.Appenders;
import org.apache.ratis.server.impl.Resignation;
import org.apache.ratis.server.leader.LogAppender;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the {@link Watchdog} its samples and carries out its verdicts, on the thread {@code penstock-watchdog}. That thread
 * must work while the disk does not: it opens no file, and takes neither Ratis' server lock nor the lock of the Raft log, which
 * threads hold while they wait for the disk.
 */
final class WatchdogRounds {
    private static final Logger LOG = LoggerFactory.getLogger(WatchdogRounds.class);

    /** The delay after a round that failed. */
    private static final long RETRY_MILLIS = 250;

    private final RaftServer.Division server;
    private final AppendChain appends;
    private final DiskProbe probe;
    private final LeaderWatch leaderWatch;
    private final Proposer proposer;
    private final Runnable onFallingBehind;
    private final long electionMaxMillis;
    private final Watchdog watchdog;
    private volatile NodeCondition condition = NodeCondition.STARTING;
    private volatile boolean fallingBehind;
    private volatile long cutOffTerm = -1;
    private long sampledNanos = System.nanoTime();
    private long nextMillis;
    private long resignedTerm = -1;
    private boolean majorityLost;

    WatchdogRounds(
            RaftServer.Division server,
            DiskProbe probe,
            LeaderWatch leaderWatch,
            Proposer proposer,
            Runnable onFallingBehind,
            long electionMaxMillis) {
        this.server = server;
        this.appends = AppendChain.of(server);
        this.probe = probe;
        this.leaderWatch = leaderWatch;
        this.proposer = proposer;
        this.onFallingBehind = onFallingBehind;
        this.electionMaxMillis = electionMaxMillis;
        this.watchdog = new Watchdog(electionMaxMillis);
    }

    /** Called by any thread. */
    NodeCondition condition() {
        return condition;
    }

    /** Called by any thread. */
    boolean isFallingBehind() {
        return fallingBehind;
    }

    /** Called by any thread. The next round steps down, if this node still leads in that term. */
    void cutOff(long term) {
        cutOffTerm = term;
    }

    /** Returns the time until the next round, in milliseconds. */
    long round() {
        nextMillis = RETRY_MILLIS;
        RepeatedTask.run(this::look);
        return nextMillis;
    }

    private void look() {
        long nowNanos = System.nanoTime();
        long elapsedMillis = TimeUnit.NANOSECONDS.toMillis(nowNanos - sampledNanos);
        sampledNanos += TimeUnit.MILLISECONDS.toNanos(elapsedMillis);
        Sample sample = new Sample(probe.running(), server.getRaftLog().getFlushIndex(), appends.isWaiting(), leader());
        Verdict verdict = watchdog.judge(sample, elapsedMillis);
        nextMillis = verdict.nextSampleMillis();
        majorityLost &= leaderWatch.leadership().leader().isEmpty();
        sample.leader().ifPresent(leader -> act(verdict.action(), leader.term()));
        publish(verdict);
        boolean wasFallingBehind = fallingBehind;
        fallingBehind = condition.isStalled() && leaderWatch.leadership().role() != Role.LEADER;
        if (fallingBehind && !wasFallingBehind) {
            onFallingBehind.run();
        }
    }

    private Optional<Sample.Leader> leader() {
        long term = server.getInfo().getCurrentTerm();
        if (!server.getInfo().isLeader() || !server.getInfo().isAlive()) {
            return Optional.empty();
        }
        RaftConfiguration members = server.getRaftConf();
        List<Set<String>> voters = Stream.of(members.getCurrentPeers(), members.getPreviousPeers())
                .filter(peers -> !peers.isEmpty())
                .map(WatchdogRounds::ids)
                .toList();
        List<Sample.Follower> followers = Appenders.of(server).stream()
                .map(LogAppender::getFollower)
                .map(follower -> new Sample.Follower(
                        follower.getId().toString(),
                        follower.getMatchIndex(),
                        follower.getNextIndex() - 1,
                        follower.getLastRpcResponseTime().elapsedTimeMs()))
                .toList();
        return Optional.of(new Sample.Leader(term, server.getId().toString(), voters, followers));
    }

    private static Set<String> ids(Collection<RaftPeer> peers) {
        return peers.stream().map(peer -> peer.getId().toString()).collect(Collectors.toSet());
    }

    private void act(Action action, long term) {
        if (term == cutOffTerm) {
            stepDown(term, "its entries reach no majority, although its heartbeats do");
            return;
        }
        switch (action) {
            case NONE -> {}
            case TEST_FOLLOWERS -> {
                var unused = proposer.append(new Command.Mark());
            }
            case STEP_DOWN_WITHOUT_MAJORITY -> {
                majorityLost = true;
                stepDown(term, "no majority of the nodes has responded for " + electionMaxMillis + " ms");
            }
            case STEP_DOWN_FOR_DISK -> stepDown(term, "its disk has stalled, and the disks of a majority work");
        }
    }

    /** This node's own parts stop first, because Ratis needs its server lock to step down. */
    private void stepDown(long term, String reason) {
        leaderWatch.resign(term);
        proposer.follow(term);
        Resignation.submit(server, term);
        if (term != resignedTerm) {
            resignedTerm = term;
            LOG.warn("This node gives up the leadership of term {}, because {}", term, reason);
        }
    }

    private void publish(Verdict verdict) {
        NodeCondition before = condition;
        boolean stalled = verdict.stalledMillis() > 0;
        Disk disk = verdict.longestWaitMillis() >= Watchdog.SLOW_MILLIS ? Disk.SLOW : Disk.OK;
        condition = new NodeCondition(
                stalled ? Disk.STALLED : disk,
                stalled ? verdict.stalledMillis() : verdict.longestWaitMillis(),
                majorityLost,
                server.getRaftConf().getAllPeers().stream()
                        .anyMatch(peer -> peer.getId().equals(server.getId())),
                verdict.entriesWait());
        if (stalled && !before.isStalled()) {
            LOG.warn(
                    "The disk of the data directory has finished no write for {} ms: it is stalled. This node is not ready"
                            + " until the disk works again.",
                    verdict.stalledMillis());
        } else if (!stalled && before.isStalled()) {
            LOG.info("The disk of the data directory works again, after a stall of {} ms", before.stalledMillis());
        }
    }
}

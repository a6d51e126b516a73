package dev.penstock.broker.raft;

import dev.penstock.broker.ports.RepeatedTask;
import dev.penstock.broker.raft.disk.DataDirectory;
import dev.penstock.broker.raft.disk.DiskGuard;
import dev.penstock.broker.raft.disk.FailStop;
import dev.penstock.broker.raft.propose.Proposer;
import java.util.concurrent.TimeUnit;

/** Runs the periodic checks of a started {@link RaftNode} on the events thread, until the threads are closed. */
final class RaftRounds {
    /** Ratis is asked this often while it is open who leads or whether this node is ready, else it is enough to be sure. */
    private static final long UNSETTLED_MILLIS = 50;

    private static final long SETTLED_MILLIS = 500;
    private static final long SECOND_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final RaftThreads threads;
    private final RaftWatch watch;
    private final Proposer proposer;
    private final DataDirectory directory;
    private final DiskGuard disk;
    private final FailStop failStop;
    private long lastSecondNanos = System.nanoTime();

    RaftRounds(
            RaftThreads threads,
            RaftWatch watch,
            Proposer proposer,
            DataDirectory directory,
            DiskGuard disk,
            FailStop failStop) {
        this.threads = threads;
        this.watch = watch;
        this.proposer = proposer;
        this.directory = directory;
        this.disk = disk;
        this.failStop = failStop;
    }

    void start() {
        threads.onEventsAfter(UNSETTLED_MILLIS, this::round);
    }

    private void round() {
        RepeatedTask.run(watch::look);
        RepeatedTask.run(proposer::expire);
        long nowNanos = System.nanoTime();
        if (nowNanos - lastSecondNanos >= SECOND_NANOS) {
            lastSecondNanos = nowNanos;
            everySecond();
        }
        threads.onEventsAfter(watch.isSettled() ? SETTLED_MILLIS : UNSETTLED_MILLIS, this::round);
    }

    private void everySecond() {
        RepeatedTask.run(disk::look);
        RepeatedTask.run(this::requireDirectory);
        RepeatedTask.run(watch::everySecond);
    }

    private void requireDirectory() {
        if (!directory.isInPlace()) {
            failStop.halt(
                    "the data directory " + directory.root() + " was removed or replaced while this process used it",
                    null);
        }
    }
}

package dev.penstock.replicator.flow;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.replicator.postgres.PgServer;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.watch.CommitWatch;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.ClusterHistory;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * Reads one source and appends its changes to the log, on a thread of its own from {@link #start()} to
 * {@link #close()}. Runs on the leader only, one per leadership term.
 */
public final class Replicator implements AutoCloseable {

    private static final long CLOSE_MILLIS = 1_000;

    /** Longest wait between two steps. */
    private static final long LONGEST_WAIT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final PgServer server;
    private final ReplicatedLog log;
    private final SourceLoop loop;
    private final Thread thread;
    private final ExecutorService reading;
    private final ExecutorService asking;
    private volatile boolean closed;

    /** @param term Raft term of this leader: a higher one takes over the slot from a lower one */
    public Replicator(SourceConfig config, ReplicatedLog log, long term) {
        this.server = new PgServer(settings(config, term, log.history()));
        this.log = log;
        this.thread = new Thread(this::run, "penstock-source-" + config.name());
        this.thread.setDaemon(true);
        this.reading = oneThread("penstock-rows-" + config.name());
        this.asking = oneThread("penstock-health-" + config.name());
        this.loop = new SourceLoop(
                config,
                log,
                server,
                reading,
                asking,
                term,
                Clock.systemUTC(),
                RandomGenerator.getDefault(),
                () -> LockSupport.unpark(thread));
    }

    static ExecutorService oneThread(String name) {
        return Executors.newSingleThreadExecutor(task -> {
            Thread thread = new Thread(task, name);
            thread.setDaemon(true);
            return thread;
        });
    }

    public static PgSettings settings(SourceConfig config, long term) {
        return settings(config, term, Optional.empty());
    }

    static PgSettings settings(SourceConfig config, long term, Optional<ClusterHistory> history) {
        return new PgSettings(
                        config.jdbcUrl(),
                        config.user(),
                        config.password(),
                        ReaderName.of(config.clusterId(), config.nodeId(), term, history)
                                .toString(),
                        config.slot(),
                        config.publication(),
                        config.limits().walSenderTimeoutMillis())
                .capturing(config.capture());
    }

    public void start() {
        thread.start();
    }

    /** Current status. From any thread. */
    public SourceStatus status() {
        return loop.status();
    }

    /**
     * Reads the publication again. Completes on the source's thread when the status has the result, at once if the source
     * does not stream, and late or never if it stops meanwhile. A query that runs out of time is repeated. From any thread.
     */
    public CompletableFuture<Void> refreshCoverage() {
        return loop.refreshCoverage();
    }

    /**
     * Stores the names that the catalog has for the published tables and their columns, as versions or as previews. It completes as
     * {@link #refreshCoverage} does, when this node has applied them or Postgres has failed to answer. From any thread.
     */
    public CompletableFuture<Void> refreshTables() {
        return loop.refreshTables();
    }

    public CommitWatch commits() {
        return loop.commits();
    }

    /** Causes of unusually long waits, by number of the backfill. From any thread. */
    public Map<Long, BackfillWait> backfillWaits() {
        return loop.backfillWaits();
    }

    /**
     * Accepts the gap that stopped the source, for an operator. Completes exceptionally with {@link NotAccepted} if
     * that is impossible; nothing has changed then. Any other failure leaves the outcome unknown. From any thread.
     */
    public CompletableFuture<AcceptedGap> acceptGap() {
        return loop.acceptGap();
    }

    /** Cuts the connection without draining it, and does not wait for the thread. */
    public void abort() {
        closed = true;
        loop.closing();
        server.abort();
        reading.shutdownNow();
        asking.shutdownNow();
        LockSupport.unpark(thread);
    }

    /** Stops the thread; returns within about a second. */
    @Override
    public void close() {
        abort();
        try {
            thread.join(CLOSE_MILLIS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        ReadPace pace = new ReadPace();
        while (!closed) {
            long beganNanos = System.nanoTime();
            long waitNanos = loop.step(beganNanos);
            long pauseNanos = pace.pauseNanos(beganNanos, System.nanoTime(), mayYield());
            if (pauseNanos > 0) {
                pause(pauseNanos);
                loop.yielded(pauseNanos);
            } else if (waitNanos > 0 && !closed) {
                LockSupport.parkNanos(this, Math.min(waitNanos, LONGEST_WAIT_NANOS));
            }
        }
        loop.disconnect();
    }

    private boolean mayYield() {
        SourceStatus status = loop.status();
        return log.delaysConsumers()
                && ReadPace.hasTime(status.lastCommitMicros(), System.currentTimeMillis())
                && ReadPace.hasWalToSpare(status.safeWalBytes(), status.retainedWalBytes());
    }

    /** Replies of the log do not end it. */
    private void pause(long nanos) {
        long untilNanos = System.nanoTime() + nanos;
        for (long left = nanos; left > 0 && !closed; left = untilNanos - System.nanoTime()) {
            LockSupport.parkNanos(this, left);
        }
    }
}

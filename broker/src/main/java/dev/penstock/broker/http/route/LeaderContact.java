package dev.penstock.broker.http.route;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

/**
 * Says when clients are better served by another node, because this one stops or has known no leader for some time. Such a node still
 * responds, so a client cannot find that out by itself. Thread-safe, never blocks.
 */
public final class LeaderContact {

    private final LeaderView leaders;
    private final Duration election;
    private final Duration leaderWait;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile OptionalLong lostNanos = OptionalLong.empty();
    private volatile boolean stopping;

    /**
     * @param election how long an ordinary election takes after a node has given up its leader
     * @param leaderWait how long clients wait that have a disadvantage from moving
     */
    public LeaderContact(LeaderView leaders, Duration election, Duration leaderWait) {
        this.leaders = leaders;
        this.election = election;
        this.leaderWait = leaderWait;
        leaders.onChange(this::observe);
        observe();
    }

    private synchronized void observe() {
        if (knowsLeader()) {
            lostNanos = OptionalLong.empty();
        } else if (lostNanos.isEmpty()) {
            lostNanos = OptionalLong.of(System.nanoTime());
            CompletableFuture.delayedExecutor(election.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
                    .execute(this::tellIfLost);
        }
    }

    private boolean knowsLeader() {
        return leaders.leadership().leader().isPresent();
    }

    private void tellIfLost() {
        if (isLost()) {
            listeners.forEach(Runnable::run);
        }
    }

    /** The listener is called when {@link #isLost} has become true. It runs on any thread, and must be short. */
    public void onLoss(Runnable listener) {
        listeners.add(listener);
    }

    /** Notes that the node has begun to stop. */
    public void stop() {
        stopping = true;
        tellIfLost();
    }

    public boolean isStopping() {
        return stopping;
    }

    /** Returns whether the node stops, or has known no leader for longer than an election. */
    public boolean isLost() {
        return stopping || lacksLeaderFor(election);
    }

    /** Like {@link #isLost}, for clients that should stay through a slow election too. */
    public boolean isLostForLong() {
        return stopping || lacksLeaderFor(leaderWait);
    }

    /** Returns whether the node has known no leader for at least this long. */
    public boolean lacksLeaderFor(Duration time) {
        OptionalLong since = lostNanos;
        return since.isPresent() && System.nanoTime() - since.getAsLong() >= time.toNanos() && !knowsLeader();
    }

    /** The error that sends a client to another node. */
    public Refused refusal() {
        return new Refused(
                ErrorCode.NO_LEADER,
                (stopping ? "this node is shutting down" : "this node knows no leader")
                        + "; repeat the request at another node");
    }
}

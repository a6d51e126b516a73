package dev.penstock.raft;

import dev.penstock.base.ports.LeaderView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;

/**
 * The leadership as this node knows it. Ready is set only by {@link #ready}, when {@link LeaderStart} lets the leader of that
 * term serve, and lasts only while this node leads in that same term. Thread-safe; listeners run on the executor
 * given, because some callers hold Ratis' server lock.
 */
final class LeaderWatch implements LeaderView {
    private static final long NEVER = -1;

    private final Executor executor;
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile Leadership now = new Leadership(Role.FOLLOWER, 0, false, Optional.empty());
    private long readyTerm = NEVER;
    private long resignedTerm = NEVER;

    LeaderWatch(Executor executor) {
        this.executor = executor;
    }

    @Override
    public Leadership leadership() {
        return now;
    }

    @Override
    public void onChange(Runnable listener) {
        listeners.add(listener);
    }

    /**
     * Takes what Ratis reports; called often.
     *
     * @param before what was known when Ratis was asked: if that changed meanwhile, Ratis' report may be older
     */
    synchronized void observe(Leadership before, Role role, long term, Optional<String> leader) {
        if (isUnchanged(before) && !(role == Role.LEADER && term == resignedTerm)) {
            publish(new Leadership(role, term, role == Role.LEADER && term == readyTerm, leader));
        }
    }

    /** This node leads in that term and may serve. */
    synchronized void ready(long term, String self) {
        if (term != resignedTerm) {
            readyTerm = term;
            publish(new Leadership(Role.LEADER, term, true, Optional.of(self)));
        }
    }

    /** This node does not lead in that term any more, even if Ratis has yet to step down. */
    synchronized void resign(long term) {
        resignedTerm = term;
        if (now.term() <= term) {
            readyTerm = NEVER;
            publish(new Leadership(Role.FOLLOWER, term, false, Optional.empty()));
        }
    }

    /** This node has lost the leadership. Never blocks. */
    synchronized void lost() {
        readyTerm = NEVER;
        if (now.role() == Role.LEADER) {
            publish(new Leadership(Role.FOLLOWER, now.term(), false, Optional.empty()));
        }
    }

    @SuppressWarnings("ReferenceEquality")
    private boolean isUnchanged(Leadership before) {
        return now == before;
    }

    // Equal values are not replaced, so that observe() can see by identity that nothing changed.
    private void publish(Leadership next) {
        if (!next.equals(now)) {
            now = next;
            listeners.forEach(executor::execute);
        }
    }
}

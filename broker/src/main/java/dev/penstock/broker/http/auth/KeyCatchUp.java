package dev.penstock.broker.http.auth;

import dev.penstock.base.net.Ignored;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.ApplyResult;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Waits until this node has applied a change of the keys. A follower applies commits some moments after the leader:
 * without this, it would refuse a new key, and accept a revoked one. Reads of streams wait in the same way.
 * Thread-safe, never blocks; futures complete on any
 * thread, the one that applies included, and never fail.
 */
public final class KeyCatchUp {

    /** However many ids strangers try, the leader is asked twenty times a second at most. */
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** A follower learns what is committed with the next entry or heartbeat: a quarter of a second. */
    private static final long PATIENCE_MILLIS = 1_000;

    private record KeyWaiter(long index, CompletableFuture<Boolean> known) {}

    /** A call to a leader for its applied index. */
    private record Question(String leader, CompletableFuture<Long> index) {}

    private final KeyRing ring;
    private final AppliedState state;
    private final LeaderView leaders;
    private final Function<String, CompletableFuture<Long>> appliedBy;
    private final Set<KeyWaiter> waiting = ConcurrentHashMap.newKeySet();
    private final Set<Question> questions = ConcurrentHashMap.newKeySet();
    private final AtomicLong heard = new AtomicLong(-1);
    private long askedNanos = System.nanoTime() - PAUSE_NANOS;
    private @Nullable CompletableFuture<Boolean> next;

    /**
     * @param ring created before, so that it sees each entry first
     * @param appliedBy the index up to which another node has applied the log; may fail
     */
    public KeyCatchUp(
            KeyRing ring, AppliedState state, LeaderView leaders, Function<String, CompletableFuture<Long>> appliedBy) {
        this.ring = ring;
        this.state = state;
        this.leaders = leaders;
        this.appliedBy = appliedBy;
        leaders.onChange(() -> questions.forEach(this::askSuccessor));
        state.onApplied(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {
                reached(applied.index());
            }

            @Override
            public void replaced() {
                reached(state.appliedIndex());
            }
        });
    }

    /** True once this node's keys are those of this index of the log; false if that takes too long. */
    public CompletableFuture<Boolean> reaches(long index) {
        KeyWaiter one = new KeyWaiter(index, new CompletableFuture<>());
        waiting.add(one);
        if (heard.get() < index && appliedIndex() >= index) {
            // Applied before this node's start, or right now: the ring may not have seen it.
            ring.readAgain();
            reached(index);
        }
        reached(heard.get());
        return one.known
                .completeOnTimeout(false, PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((known, failure) -> waiting.remove(one));
    }

    private void reached(long index) {
        heard.accumulateAndGet(index, Math::max);
        for (KeyWaiter one : waiting) {
            if (one.index <= index) {
                one.known.complete(true);
            }
        }
    }

    private long appliedIndex() {
        try {
            return state.appliedIndex();
        } catch (Refused notYet) {
            return -1;
        }
    }

    public boolean isLeader() {
        return leaders.leadership().leads();
    }

    /** True once this node knows all keys that the leader knew when this was called; false if the leader cannot be asked. */
    public CompletableFuture<Boolean> reachesLeader() {
        CompletableFuture<Boolean> response = new CompletableFuture<>();
        CompletableFuture<Void> begin = new CompletableFuture<>();
        synchronized (this) {
            CompletableFuture<Boolean> planned = next;
            if (planned != null) {
                // No request has been sent yet.
                return planned;
            }
            next = response;
            long pause = askedNanos + PAUSE_NANOS - System.nanoTime();
            if (pause <= 0) {
                begin.complete(null);
            } else {
                begin.completeOnTimeout(null, pause, TimeUnit.NANOSECONDS);
            }
        }
        CompletableFuture<?> unused = begin.thenCompose(now -> ask())
                .completeOnTimeout(false, 2 * PATIENCE_MILLIS, TimeUnit.MILLISECONDS)
                .whenComplete((known, failure) -> response.complete(failure == null && known));
        return response;
    }

    private CompletableFuture<Boolean> ask() {
        synchronized (this) {
            next = null;
            askedNanos = System.nanoTime();
        }
        if (isLeader()) {
            return CompletableFuture.completedFuture(true);
        }
        Optional<String> leader = leaders.leadership().leader();
        if (leader.isEmpty()) {
            return CompletableFuture.completedFuture(false);
        }
        Question question =
                new Question(leader.get(), appliedBy.apply(leader.get()).copy());
        questions.add(question);
        askSuccessor(question);
        return question.index
                .whenComplete((index, failure) -> questions.remove(question))
                .thenCompose(this::reaches);
    }

    /** A leader that has vanished never responds, so its successor is asked as soon as there is one. */
    private void askSuccessor(Question question) {
        LeaderView.Leadership now = leaders.leadership();
        if (now.leads()) {
            question.index.complete(appliedIndex());
        } else if (now.role() != LeaderView.Role.LEADER) {
            now.leader()
                    .filter(leader -> !leader.equals(question.leader))
                    .ifPresent(leader -> Ignored.outcome(appliedBy.apply(leader).thenAccept(question.index::complete)));
        }
    }
}

package dev.penstock.base.ports;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.StateDigest;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The cluster's log in one process without Raft, over a real machine: every port the services need. Entries are applied
 * at once, or queued until the test decides (applied with a reply, applied without a reply, dropped).
 */
public final class LocalLog implements CommandSubmitter, LeaderView, AppliedState {

    private final Machine machine;
    private final List<Listener> appliedListeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> leaderListeners = new CopyOnWriteArrayList<>();
    private final ArrayDeque<Held> held = new ArrayDeque<>();
    private boolean holding;
    private boolean leading = true;
    private long term = 1;
    private long index;
    private long nowMillis = 1_000;

    /** True while a snapshot is installed: there are no views. */
    public volatile boolean replacing;

    private record Held(byte[] entry, CompletableFuture<SubmitResult> response) {}

    /** The log of a new cluster that has the latest feature level. */
    public LocalLog() {
        this(new Machine(emptyStore(Feature.LATEST_LEVEL)));
    }

    public LocalLog(Machine machine) {
        this.machine = machine;
        this.index = machine.appliedIndex();
    }

    /** Returns the store of a cluster that has this feature level before its first entry. */
    public static InMemoryStore emptyStore(int featureLevel) {
        byte[] counters = MetaTable.encode(new MetaTable.Counters(0, featureLevel, 1, 1));
        InMemoryStore store = new InMemoryStore();
        store.write(new Changes().put(ColumnFamily.STATE, MetaTable.countersKey(), counters));
        byte[] progress = MetaTable.encode(new MetaTable.Progress(0, -1, StateDigest.recompute(store), Long.MAX_VALUE));
        store.write(new Changes().put(ColumnFamily.STATE, MetaTable.progressKey(), progress));
        return store;
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands) {
        CompletableFuture<SubmitResult> response = new CompletableFuture<>();
        synchronized (this) {
            if (!leading) {
                return CompletableFuture.failedFuture(new SubmitFailed("not the leader", false));
            }
            List<byte[]> encoded = new ArrayList<>();
            commands.forEach(command -> encoded.add(CommandCodec.encodeCommand(command)));
            held.add(new Held(CommandCodec.envelope(term, nowMillis, nowMillis, encoded), response));
        }
        if (!holding) {
            release(true);
        }
        return response;
    }

    @Override
    public CompletableFuture<SubmitResult> submit(List<Command> commands, long plannedTerm) {
        synchronized (this) {
            if (plannedTerm != ANY_TERM && plannedTerm != term) {
                return CompletableFuture.failedFuture(new SubmitFailed("planned in another term", false));
            }
        }
        return submit(commands);
    }

    @Override
    public CompletableFuture<SubmitResult> append(List<Command> commands, long plannedTerm) {
        return submit(commands, plannedTerm);
    }

    /** From now on entries wait for {@link #release} or {@link #drop}. */
    public synchronized void hold() {
        holding = true;
    }

    public synchronized int queuedEntries() {
        return held.size();
    }

    /** Applies everything queued; {@code response} false: the submitters learn only that the outcome is unknown. */
    public void release(boolean response) {
        boolean more = true;
        while (more) {
            more = releaseFirst(response);
        }
    }

    /** Applies the oldest queued entry. Returns false if there is none. */
    public boolean releaseFirst(boolean response) {
        Held next;
        ApplyResult applied;
        synchronized (this) {
            next = held.poll();
            if (next == null) {
                return false;
            }
            applied = machine.apply(term, ++index, next.entry());
        }
        appliedListeners.forEach(listener -> listener.applied(applied));
        if (response) {
            next.response().complete(new SubmitResult(applied.index(), applied.replies()));
        } else {
            next.response().completeExceptionally(new SubmitFailed("no reply", true));
        }
        return true;
    }

    /** Drops everything queued: the submitters learn only that the outcome is unknown. */
    public void drop() {
        List<Held> dropped;
        synchronized (this) {
            dropped = List.copyOf(held);
            held.clear();
        }
        dropped.forEach(entry -> entry.response().completeExceptionally(new SubmitFailed("no reply", true)));
    }

    /** Tells the submitters that the outcome is unknown, and keeps their entries queued. */
    public synchronized void timeOut() {
        held.forEach(entry -> entry.response().completeExceptionally(new SubmitFailed("no reply", true)));
    }

    public void stopHolding() {
        synchronized (this) {
            holding = false;
        }
        release(true);
    }

    public void lead(boolean leads) {
        synchronized (this) {
            leading = leads;
            if (leads) {
                term++;
            }
        }
        leaderListeners.forEach(Runnable::run);
    }

    /** Moves log time and nothing else. */
    public synchronized void advanceOnly(long millis) {
        nowMillis += millis;
    }

    /** Moves log time and ends what is due. */
    public List<Reply> advance(long millis) {
        synchronized (this) {
            nowMillis += millis;
        }
        return submit(List.of(new Command.ExpireOrRelease(10_000))).join().replies();
    }

    @Override
    public synchronized Leadership leadership() {
        return new Leadership(
                leading ? Role.LEADER : Role.FOLLOWER, term, leading, leading ? Optional.of("n1") : Optional.empty());
    }

    @Override
    public void onChange(Runnable listener) {
        leaderListeners.add(listener);
    }

    @Override
    public MachineView openView() {
        if (replacing) {
            throw new Refused(ErrorCode.NOT_READY, "the state is being replaced");
        }
        return machine.openView();
    }

    @Override
    public synchronized long appliedIndex() {
        return index;
    }

    @Override
    public boolean isCaughtUp() {
        return true;
    }

    @Override
    public synchronized long logTimeMillis() {
        return nowMillis;
    }

    @Override
    public void onApplied(Listener listener) {
        appliedListeners.add(listener);
    }
}

package dev.penstock.broker.http;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.EventReader.Page;
import dev.penstock.broker.engine.events.EventSelector;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.storage.kv.Changes;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.StreamTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

/** One stream, {@code main}, in memory, with what is asked of the applied state. Thread-safe. */
public final class FakeLog implements AppliedState {

    private final List<Listener> listeners = new CopyOnWriteArrayList<>();
    private final List<RenderedEvent> events = new ArrayList<>();
    private long earliest;

    /** False: as a node that has just started, which does not know its streams yet. */
    public volatile boolean caughtUp = true;

    public final AtomicInteger reads = new AtomicInteger();

    /** Takes the place of the one stream in views when set. */
    public volatile Optional<AppliedState> viewed = Optional.empty();

    private volatile boolean fallingBehind;

    /** As a follower whose disk has stalled. */
    public void fallBehind() {
        fallingBehind = true;
        listeners.forEach(Listener::fallsBehind);
    }

    @Override
    public boolean isFallingBehind() {
        return fallingBehind;
    }

    public synchronized void trimTo(long offset) {
        earliest = offset;
    }

    public void append(int count) {
        synchronized (this) {
            for (int i = 0; i < count; i++) {
                events.add(FakeEvents.event(events.size()));
            }
        }
        listeners.forEach(listener ->
                listener.applied(new ApplyResult(1, List.of(), Set.of(1), Set.of(), false, Map.of(), Map.of())));
    }

    /** One event with this body. */
    public synchronized void append(byte[] body) {
        events.add(FakeEvents.event(events.size(), body));
    }

    public synchronized Page read(String stream, long offset, EventSelector selector, int limit, long maxBytes) {
        reads.incrementAndGet();
        if (fallingBehind) {
            throw new Refused(ErrorCode.NOT_READY, "stalled");
        }
        if (!stream.equals("main")) {
            throw new Refused(ErrorCode.UNKNOWN_STREAM, "there is no stream '" + stream + "'");
        }
        if (offset < earliest) {
            throw new Refused(ErrorCode.OFFSET_TRIMMED, "trimmed", earliest, events.size());
        }
        int from = (int) Math.min(offset, events.size());
        int to = from;
        long bytes = 0;
        while (to < Math.min(events.size(), from + limit)) {
            bytes += events.get(to).json().length;
            if (to > from && bytes > maxBytes) {
                break;
            }
            to++;
        }
        return new Page(List.copyOf(events.subList(from, to)), Math.max(offset, to), to == events.size());
    }

    private synchronized StreamState state() {
        return new StreamState(1, "main", earliest, events.size(), 4_711, 99, Retention.UNLIMITED);
    }

    /** Knows the stream and nothing else; groups are in {@link InMemoryGroups}. */
    @Override
    public MachineView openView() {
        if (viewed.isPresent()) {
            return viewed.get().openView();
        }
        MetaTable.Progress progress = new MetaTable.Progress(1, appliedIndex(), 0, Long.MAX_VALUE);
        InMemoryStore store = new InMemoryStore();
        Changes applied = new Changes().put(ColumnFamily.STATE, MetaTable.progressKey(), MetaTable.encode(progress));
        store.write(
                caughtUp ? applied.put(ColumnFamily.STATE, StreamTable.key(1), StreamTable.encode(state())) : applied);
        return MachineView.open(store);
    }

    @Override
    public long appliedIndex() {
        return 1;
    }

    @Override
    public int featureLevel() {
        return Feature.LATEST_LEVEL;
    }

    @Override
    public boolean isCaughtUp() {
        return caughtUp;
    }

    @Override
    public long logTimeMillis() {
        return 0;
    }

    @Override
    public void onApplied(Listener listener) {
        listeners.add(listener);
    }
}

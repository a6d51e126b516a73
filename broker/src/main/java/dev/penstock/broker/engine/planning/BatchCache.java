package dev.penstock.broker.engine.planning;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Caches the batches read last, decoded, so that many groups and readers at the end of a log share them. A migration
 * ends those of its stream, because it changes what the names in filters mean. Thread-safe; the lock covers look-ups only, never reading or decoding.
 */
public final class BatchCache {

    private record Key(int streamId, long baseOffset) {
        // Each event that is read looks for its batch. Without the optimizing compiler those of a record take a
        // microsecond.
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Key key && key.streamId == streamId && key.baseOffset == baseOffset;
        }

        @Override
        public int hashCode() {
            return 31 * streamId + Long.hashCode(baseOffset);
        }
    }

    private final long maxBytes;
    private final Map<Key, LogBatch> byAge = new LinkedHashMap<>(64, 0.75f, true);
    private final Map<Integer, TreeMap<Long, LogBatch>> byOffset = new HashMap<>();
    /** By stream, the revision of the tables with which its batches were read. */
    private final Map<Integer, Long> revisions = new HashMap<>();

    private long bytes;

    public BatchCache(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    /** The batch that holds {@code offset}, from the cache or the view; empty if the view holds none. */
    @SuppressWarnings("UnusedVariable") // the assignment of null is for the garbage collector
    public Optional<LogBatch> at(MachineView view, int streamId, long offset) {
        long revision = view.tables(streamId).revision();
        LogBatch cached = cached(streamId, revision, offset);
        if (cached != null && cached.bodyBytes() > LargeEventTurn.LARGE_BYTES) {
            int bodyBytes = cached.bodyBytes();
            // The wait must not keep a batch in memory that the cache evicts meanwhile.
            cached = null;
            LargeEventTurn.awaitFor(bodyBytes);
            cached = cached(streamId, revision, offset);
        }
        if (cached != null) {
            return Optional.of(cached);
        }
        Optional<LogBatch> read = LogBatch.read(view, streamId, offset);
        read.ifPresent(batch -> {
            LargeEventTurn.awaitFor(batch.bodyBytes());
            remember(streamId, batch);
        });
        return read;
    }

    /** The event of the group's message at {@code offset}; empty if it is not stored any more. */
    public Optional<GroupEvent> event(MachineView view, GroupState group, long offset) {
        if (!RedrivenOffset.isRedriven(offset)) {
            long event = ReplayedOffset.event(offset);
            return at(view, view.replays().streamOf(group, offset), event)
                    .map(batch -> new GroupEvent(batch, Math.toIntExact(event - batch.baseOffset()), event));
        }
        return view.deadLetters()
                .find(group, RedrivenOffset.deadLetter(offset))
                .flatMap(deadLetter -> at(view, deadLetter.streamId(), deadLetter.number())
                        .map(batch -> new GroupEvent(batch, 0, deadLetter.offset(), Optional.of(deadLetter))));
    }

    public Walk walk(MachineView view, GroupState group) {
        return new Walk(view, group);
    }

    /** Finds a group's events by rising offset, with one look-up for each batch. One thread. */
    public final class Walk {
        private final MachineView view;
        private final GroupState group;
        private @Nullable LogBatch last;

        private Walk(MachineView view, GroupState group) {
            this.view = view;
            this.group = group;
        }

        public Optional<GroupEvent> event(long offset) {
            if (last != null && offset >= last.baseOffset() && offset < last.endOffset()) {
                return Optional.of(new GroupEvent(last, (int) (offset - last.baseOffset()), offset));
            }
            // The wait for a large batch must not keep this one in memory.
            last = null;
            Optional<GroupEvent> found = BatchCache.this.event(view, group, offset);
            last = found.filter(event -> event.deadLetter().isEmpty())
                    .map(GroupEvent::batch)
                    .orElse(null);
            return found;
        }
    }

    private synchronized @Nullable LogBatch cached(int streamId, long revision, long offset) {
        advance(streamId, revision);
        TreeMap<Long, LogBatch> stream = byOffset.get(streamId);
        if (stream == null) {
            return null;
        }
        Map.Entry<Long, LogBatch> found = stream.floorEntry(offset);
        if (found == null || found.getValue().endOffset() <= offset) {
            return null;
        }
        return byAge.get(new Key(streamId, found.getKey()));
    }

    private synchronized void remember(int streamId, LogBatch batch) {
        Key key = new Key(streamId, batch.baseOffset());
        if (!advance(streamId, batch.names().revision()) || byAge.putIfAbsent(key, batch) != null) {
            return;
        }
        byOffset.computeIfAbsent(streamId, id -> new TreeMap<>()).put(batch.baseOffset(), batch);
        bytes += batch.weightBytes();
        evict();
    }

    /** Forgets the batches of an older revision. Returns false if a newer one is known. */
    private boolean advance(int streamId, long revision) {
        long known = revisions.getOrDefault(streamId, 0L);
        if (revision > known) {
            revisions.put(streamId, revision);
            for (LogBatch batch :
                    byOffset.getOrDefault(streamId, new TreeMap<>()).values()) {
                byAge.remove(new Key(streamId, batch.baseOffset()));
                bytes -= batch.weightBytes();
            }
            byOffset.remove(streamId);
        }
        return revision >= known;
    }

    private void evict() {
        var oldest = byAge.entrySet().iterator();
        while (bytes > maxBytes && byAge.size() > 1) {
            Map.Entry<Key, LogBatch> victim = oldest.next();
            oldest.remove();
            TreeMap<Long, LogBatch> stream = byOffset.get(victim.getKey().streamId());
            if (stream != null) {
                stream.remove(victim.getKey().baseOffset());
            }
            bytes -= victim.getValue().weightBytes();
        }
    }
}

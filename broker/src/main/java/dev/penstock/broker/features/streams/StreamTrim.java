package dev.penstock.broker.features.streams;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.QueueRetention;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BatchExtent;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One stream's part of a plan of {@link AcknowledgedTrims}. The read position of a group moves only while somebody receives
 * from it, so a group that is behind needs a batch only if its filter matches an event of it. Otherwise a single unused queue
 * would keep the whole stream. One thread.
 */
final class StreamTrim {

    /** Reading this many bytes takes about as long as evaluating one event. */
    private static final int BYTES_PER_WORK = 128;

    private record Reader(GroupState group, long lowWatermark) {}

    private final MachineView view;
    private final StreamState stream;
    private final long limitBytes;
    private final ArrayDeque<BatchExtent> batches;
    private final BatchCache cache;
    private final Optional<UnclaimedMessages> unclaimed;
    /** Sorted by their low watermarks. */
    private final List<Reader> readers;
    /** Empty for a group whose filter does not say what it needs. */
    private final Map<Integer, Optional<GroupFilter>> filters = new HashMap<>();

    private long to;
    private long work;
    private @Nullable GroupState holder;
    private boolean hasReachedUnclaimed;

    StreamTrim(MachineView view, StreamState stream, long limitBytes, List<BatchExtent> oldest, BatchCache cache) {
        this.view = view;
        this.stream = stream;
        this.limitBytes = limitBytes;
        long replayed = view.trims().heldForReplays(stream.id());
        this.batches = new ArrayDeque<>(oldest);
        batches.removeIf(batch -> batch.endOffset() > replayed);
        this.cache = cache;
        this.unclaimed = view.trims().oldestUnclaimed(stream);
        this.to = stream.earliest();
        this.readers = view.groups().stream()
                .filter(group -> group.streamId() == stream.id())
                .map(group -> new Reader(group, view.lowWatermark(group)))
                .sorted(Comparator.comparingLong(Reader::lowWatermark))
                .toList();
    }

    long limitBytes() {
        return limitBytes;
    }

    /** The effort so far, in events that a filter has evaluated. */
    long work() {
        return work;
    }

    boolean canGoOn() {
        return holder == null && !hasReachedUnclaimed && !batches.isEmpty();
    }

    long oldestStampMillis() {
        return batches.getFirst().stampMillis();
    }

    /** Names a group or a missing queue that needs the oldest batch that is left. */
    Optional<String> holder() {
        return hasReachedUnclaimed
                ? unclaimed.map(messages -> "the missing queue " + messages.queue())
                : Optional.ofNullable(holder).map(GroupState::name);
    }

    /** Adds the oldest batch to the trim and returns its size; returns 0 if a group needs it. */
    long takeOldest() {
        BatchExtent batch = batches.getFirst();
        if (unclaimed
                .filter(messages -> messages.firstOffset() < batch.endOffset())
                .isPresent()) {
            hasReachedUnclaimed = true;
            return 0;
        }
        boolean wasRead = false;
        for (Reader reader : readers) {
            if (reader.lowWatermark() >= batch.endOffset()) {
                break;
            }
            if (needs(reader, batch)) {
                holder = reader.group();
                return 0;
            }
            wasRead = true;
        }
        work += wasRead ? batch.bytes() / BYTES_PER_WORK : 0;
        to = batches.removeFirst().endOffset();
        return batch.bytes();
    }

    private boolean needs(Reader reader, BatchExtent extent) {
        GroupState group = reader.group();
        GroupFilter filter = filterOf(group).orElse(null);
        if (filter == null || reader.lowWatermark() < group.readPosition()) {
            return true;
        }
        LogBatch batch = cache.at(view, stream.id(), extent.baseOffset()).orElseThrow();
        boolean hasSubject = false;
        for (boolean wanted : filter.subjects(batch)) {
            hasSubject |= wanted;
        }
        work += hasSubject ? batch.size() : 1;
        return filter.count(batch, Math.max(group.readPosition(), batch.baseOffset()), batch.endOffset()) > 0;
    }

    /** The filter of a named stream of Prisma Pulse is its client's, and may be another at the next connection. */
    private Optional<GroupFilter> filterOf(GroupState group) {
        return filters.computeIfAbsent(
                group.id(),
                id -> ConsumerKind.of(view, group) == ConsumerKind.PULSE
                        ? Optional.empty()
                        : GroupFilter.ifReadable(group));
    }

    /** The trim, and the end of the messages that hold it up although their queue's own retention is over. */
    List<Command> commands(long logTimeMillis) {
        List<Command> commands = new ArrayList<>();
        if (to > stream.earliest()) {
            commands.add(new RetentionCommand.TrimAcknowledged(stream.id(), to, unmatched()));
        } else if (holder != null && !holder.paused()) {
            GroupState queue = holder;
            filterOf(queue)
                    .flatMap(filter -> QueueRetention.trim(view, queue, filter, cache, 0, logTimeMillis))
                    .ifPresent(commands::add);
        }
        return commands;
    }

    private List<RetentionCommand.Unmatched> unmatched() {
        return readers.stream()
                .filter(reader -> reader.lowWatermark() < to)
                .map(Reader::group)
                .map(group -> new RetentionCommand.Unmatched(
                        group.id(), group.generation(), group.planVersion(), group.readPosition()))
                .toList();
    }
}

package dev.penstock.storage.machine;

import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.UnclaimedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Records the messages that are appended while their queue does not exist, so that the queue begins with the first of them. A message that
 * had a queue is never recorded, so a queue that is created again gets nothing of its earlier life. Runs on the apply thread.
 */
final class QueueClaims {

    /** @param lost how many of its messages retention has deleted from the stream, at most */
    record Claim(long startOffset, long lost) {}

    private final MachineState state;

    QueueClaims(MachineState state) {
        this.state = state;
    }

    /** Returns the queue that gets the events of this subject, if there is one. */
    @Nullable
    Group queueOf(EventSubject subject, int streamId) {
        if (!isToQueue(subject)) {
            return null;
        }
        for (String name : new String[] {QueueConfig.groupOf(subject.name()), QueueConfig.queueOf(subject.name())}) {
            Group group = state.group(name);
            boolean receives = group != null
                    && group.streamId == streamId
                    && group.config.queue().isPresent()
                    && QueueConfig.isPrefixOf(subject.name(), name, group.ordered());
            if (receives) {
                return group;
            }
        }
        return null;
    }

    boolean isUnclaimed(EventSubject subject, int streamId) {
        return isToQueue(subject) && state.counters().supports(Feature.KEPT_JOBS) && queueOf(subject, streamId) == null;
    }

    private static boolean isToQueue(EventSubject subject) {
        return subject.kind() == EventSubject.Type.MESSAGE && QueueConfig.isPrefix(subject.name());
    }

    /** Call this for a batch that is stored at the end of the stream. */
    void record(ApplyContext entry, StreamState stream, BatchHeader header, EventBatch.Columns columns) {
        if (header.subjects().stream().noneMatch(subject -> isUnclaimed(subject, stream.id()))) {
            return;
        }
        Map<String, UnclaimedMessages> byQueue = new TreeMap<>();
        for (int i = 0; i < header.eventCount(); i++) {
            EventSubject subject = header.subjects().get(columns.subject(i));
            if (isUnclaimed(subject, stream.id())) {
                String queue = QueueConfig.queueOf(subject.name());
                long offset = stream.end() + i;
                byQueue.merge(
                        queue,
                        new UnclaimedMessages(queue, offset, offset, 1, entry.wallMillis),
                        UnclaimedMessages::followedBy);
            }
        }
        store(entry, stream.id(), byQueue.values());
    }

    private static void store(ApplyContext entry, int streamId, Iterable<UnclaimedMessages> appended) {
        List<UnclaimedMessages> ofNewNames = new ArrayList<>();
        for (UnclaimedMessages messages : appended) {
            UnclaimedTable.get(entry.tx, streamId, messages.queue())
                    .ifPresentOrElse(
                            known -> UnclaimedTable.put(entry.tx, streamId, known.followedBy(messages)),
                            () -> ofNewNames.add(messages));
        }
        int rows = ofNewNames.isEmpty()
                ? 0
                : UnclaimedTable.all(entry.tx, streamId).size();
        for (UnclaimedMessages messages : ofNewNames) {
            if (GroupName.isValid(messages.queue()) && rows++ < UnclaimedMessages.MAX_QUEUES) {
                UnclaimedTable.put(entry.tx, streamId, messages);
            } else {
                UnclaimedTable.put(
                        entry.tx,
                        streamId,
                        UnclaimedTable.get(entry.tx, streamId, UnclaimedMessages.OTHERS)
                                .map(others -> others.followedBy(messages))
                                .orElseGet(messages::amongOthers));
            }
        }
    }

    /** Takes the recorded messages of a new queue, which would otherwise begin at {@code start}. */
    Claim claim(ApplyContext entry, StreamState stream, String group, boolean ordered, long start) {
        long first = start;
        long lost = 0;
        for (String name : ordered ? List.of(group, GroupName.queueOf(group, true)) : List.of(group)) {
            Optional<UnclaimedMessages> found = UnclaimedTable.take(entry.tx, stream.id(), name);
            if (found.isPresent()) {
                first = Math.min(first, found.get().firstOffset());
                lost += Math.clamp(
                        stream.earliest() - found.get().firstOffset(),
                        0,
                        found.get().count());
            }
        }
        return new Claim(Math.max(first, stream.earliest()), lost);
    }

    /** Before a queue is deleted, other streams of its database forget the messages that it has had, so that no later queue gets them again. */
    void forgetReceived(ApplyContext entry, Group queue) {
        if (!state.counters().supports(Feature.SHARED_DATABASES)) {
            return;
        }
        long readMicros = BatchMetadata.last(entry.tx, queue.streamId)
                .map(BatchMetadata::maxCommitMicros)
                .orElse(0L);
        for (StreamState stream : state.sourceStreams()) {
            for (String name : List.of(queue.name, GroupName.queueOf(queue.name, true))) {
                UnclaimedTable.get(entry.tx, stream.id(), name)
                        .filter(messages -> messages.areFor(queue.name, queue.config))
                        .filter(messages -> UnclaimedTable.receiver(entry.tx, stream.id(), messages)
                                .filter(source -> source.streamId() == queue.streamId)
                                .isPresent())
                        // The queue's source may have been removed before the last of them.
                        .filter(messages -> BatchMetadata.holding(entry.tx, stream, messages.lastOffset())
                                .filter(batch -> batch.maxCommitMicros() > readMicros)
                                .isEmpty())
                        .ifPresent(messages -> UnclaimedTable.take(entry.tx, stream.id(), name));
            }
        }
    }

    /**
     * Prepares the deletion of a queue, or returns the messages that prevent it. A later FIFO queue would get the messages to both forms of
     * the name, so it must not begin with an unclaimed one of the other form, which may be older than those that this queue has had.
     */
    Optional<UnclaimedMessages> release(ApplyContext entry, Group queue) {
        String plain = GroupName.withoutSuffix(queue.name);
        if (!queue.name.equals(plain) && !GroupName.isFifo(queue.name)) {
            return Optional.empty();
        }
        String other = GroupName.queueOf(plain, queue.name.equals(plain));
        Optional<UnclaimedMessages> waiting = UnclaimedTable.get(entry.tx, queue.streamId, other)
                .filter(messages -> messages.canBeClaimed(name -> state.group(name) != null));
        if (waiting.isEmpty()) {
            UnclaimedTable.take(entry.tx, queue.streamId, other);
        }
        return waiting;
    }
}

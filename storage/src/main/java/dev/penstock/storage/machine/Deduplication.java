package dev.penstock.storage.machine;

import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.MessageColumns;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.SqsAttributes;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnclaimedMessages;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.RecentTable.Recent;
import dev.penstock.storage.table.UnclaimedTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Finds duplicates among the messages to queues when a batch is appended: same queue and deduplication id within five
 * minutes of log time from the first one on, and the same message group if the queue's scope is that. Messages from
 * before a purge or of a deleted queue do not count. Apply thread only. Touches at most eight rows per message with a
 * deduplication id, and forgets at least as fast as it remembers.
 */
final class Deduplication {

    /** Rows to forget with each append, beside two for each remembered one: the rest of a burst ends soon. */
    private static final int SWEPT_PER_APPEND = 16;

    private final MachineState state;
    private final DeduplicationWindow recent;
    private final QueueClaims claims;

    Deduplication(MachineState state, DeduplicationWindow recent) {
        this.state = state;
        this.recent = recent;
        this.claims = new QueueClaims(state);
    }

    /** Places in the batch of duplicates of earlier messages, in this batch or before. */
    List<Integer> duplicates(
            ApplyContext entry, int streamId, long base, BatchHeader header, EventBatch.Columns columns) {
        List<Integer> duplicates = new ArrayList<>();
        MessageColumns messages = columns.messages();
        int checked = 0;
        for (int at = 0; at < messages.count(); at++) {
            SendOptions options = messages.optionsAt(at);
            if (!options.hasDeduplication()) {
                continue;
            }
            int event = messages.events()[at];
            EventSubject subject = header.subjects().get(columns.subject(event));
            Group queue = claims.queueOf(subject, streamId);
            if (queue == null && !claims.isUnclaimed(subject, streamId)) {
                continue;
            }
            checked++;
            long keyHash = columns.keyHash(event);
            if (queue == null
                    ? repeatsUnclaimed(entry, streamId, base, base + event, subject.name(), options, keyHash)
                    : repeats(entry, queue, base, base + event, options, keyHash)) {
                duplicates.add(event);
            }
        }
        recent.forget(entry, (checked - duplicates.size()) * 2 + SWEPT_PER_APPEND);
        return duplicates;
    }

    /** Checks a message, and remembers it unless it is a duplicate. */
    private boolean repeats(
            ApplyContext entry, Group queue, long base, long offset, SendOptions options, long keyHash) {
        long high = highOf(options, queue.name);
        long low = lowOf(options, keyHash, queue.attributes);
        Recent before = recent.find(entry, high, low);
        boolean repeats = before != null && isRecent(entry, queue.streamId, base, before, queue.startOffset);
        if (!repeats) {
            recent.remember(entry, before, high, low, offset);
        }
        return repeats;
    }

    /** Second half of the deduplication key. */
    static long lowOf(SendOptions options, long keyHash, Map<String, String> attributes) {
        boolean byGroup = SqsAttributes.MESSAGE_GROUP.equals(attributes.get(SqsAttributes.DEDUPLICATION_SCOPE));
        return byGroup ? options.deduplicationLow() ^ keyHash : options.deduplicationLow();
    }

    /**
     * True if the earlier message is in this stream: a queue of the same name may have existed on another one, whose
     * offsets mean nothing here. The time of the earlier message is that of its batch.
     */
    private boolean isOf(ApplyContext entry, int streamId, long base, Recent seen) {
        long stampMillis = seen.untilMillis() - QueueConfig.DEDUPLICATION_MILLIS;
        long offset = offsetOf(seen);
        if (offset >= base) {
            return stampMillis == entry.clockMillis;
        }
        StreamState stream = state.stream(streamId);
        boolean trimmed = stream != null && offset < stream.earliest();
        return trimmed
                || BatchMetadata.floor(entry.tx, streamId, offset)
                        .filter(batch -> batch.stampMillis() == stampMillis)
                        .isPresent();
    }

    /**
     * Checks a message whose queue does not exist, and remembers it unless it is a duplicate. The scope of that queue is unknown, so only
     * a message of the same message group, and with the same form of the name, counts.
     */
    private boolean repeatsUnclaimed(
            ApplyContext entry,
            int streamId,
            long base,
            long offset,
            String prefix,
            SendOptions options,
            long keyHash) {
        long high = highOf(options, QueueConfig.groupOf(prefix));
        long low = options.deduplicationLow();
        long messageGroup = (keyHash ^ QueueConfig.queueOf(prefix).hashCode()) >>> 1;
        long first = UnclaimedTable.get(entry.tx, streamId, QueueConfig.queueOf(prefix))
                .map(UnclaimedMessages::firstOffset)
                .orElse(base);
        Recent before = recent.find(entry, high, low);
        boolean repeats = before != null
                && isRecent(entry, streamId, base, before, first)
                && before.kept().length > 1
                && before.kept()[1] == messageGroup;
        if (!repeats) {
            recent.remember(entry, before, high, low, offset, messageGroup);
        }
        return repeats;
    }

    private boolean isRecent(ApplyContext entry, int streamId, long base, Recent seen, long startOffset) {
        return entry.clockMillis < seen.untilMillis()
                && offsetOf(seen) >= startOffset
                && isOf(entry, streamId, base, seen);
    }

    /**
     * First half of the deduplication key: the digest is the same for a FIFO queue and a standard queue of its name.
     */
    static long highOf(SendOptions options, String group) {
        return GroupName.hasSuffix(group) ? ~options.deduplicationHigh() : options.deduplicationHigh();
    }

    /** Offset of the first message with the deduplication key. */
    static long offsetOf(Recent seen) {
        return seen.kept()[0];
    }
}

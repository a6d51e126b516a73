package dev.penstock.storage.machine;

import java.util.ArrayList;
import java.util.List;

/**
 * What one entry has done to the messages of a group, as far as it decides which go first. It is not stored.
 *
 * @param ready the messages that have become ready
 * @param recovered the messages that were acknowledged after a failed delivery
 * @param replayed the offsets of the replayed messages that have changed or left, which the other lists lack
 */
public record MessageOutcomes(List<Message> ready, List<Message> recovered, List<Long> replayed) {

    /** @param failures its failed deliveries */
    public record Message(long offset, int failures) {}

    MessageOutcomes() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
}

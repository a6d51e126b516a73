package dev.penstock.storage.machine;

import java.util.ArrayList;
import java.util.List;

/**
 * What one entry has done to the messages of a group, as far as it decides which go first. It is not stored.
 *
 * @param ready the messages that have become ready
 * @param recovered the messages that were acknowledged after a failed delivery
 */
public record MessageOutcomes(List<Message> ready, List<Message> recovered) {

    /** @param failures its failed deliveries */
    public record Message(long offset, int failures) {}

    MessageOutcomes() {
        this(new ArrayList<>(), new ArrayList<>());
    }
}

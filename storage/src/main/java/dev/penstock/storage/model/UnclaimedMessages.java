package dev.penstock.storage.model;

import java.util.List;
import java.util.function.Predicate;

/**
 * The messages in a stream that were sent to a queue while it did not exist. The queue gets them when it is created.
 *
 * @param queue the name in their prefix, or {@link #OTHERS}
 * @param firstOffset the stored offset of the first one
 * @param lastOffset that of the last one
 * @param lastWallMillis when the last one was stored, for people
 */
public record UnclaimedMessages(String queue, long firstOffset, long lastOffset, long count, long lastWallMillis) {

    /** Stands for each name that no queue can have, and for those above {@link #MAX_QUEUES}. No queue gets these messages. */
    public static final String OTHERS = "";

    /** The limit for one stream, because every role of the database can send to any name. */
    public static final int MAX_QUEUES = 1_000;

    /** Returns whether a queue with their name can still be created. */
    public boolean canBeClaimed(Predicate<String> isNameOfGroup) {
        return GroupName.isValid(queue) && !queue.endsWith(".standard") && !isNameOfGroup.test(queue);
    }

    /** Returns the names that the group of their queue can have. */
    public List<String> groupNames() {
        return GroupName.isFifo(queue) ? List.of(GroupName.withoutSuffix(queue), queue) : List.of(queue);
    }

    /** Returns whether a group with one of the {@link #groupNames} is their queue, on whichever stream. */
    public boolean areFor(String group, GroupConfig config) {
        return config.queue().isPresent() && (group.equals(queue) || config.ordering() == GroupConfig.Ordering.KEY);
    }

    public UnclaimedMessages followedBy(UnclaimedMessages later) {
        return new UnclaimedMessages(
                queue,
                Math.min(firstOffset, later.firstOffset),
                Math.max(lastOffset, later.lastOffset),
                count + later.count,
                later.lastWallMillis);
    }

    public UnclaimedMessages amongOthers() {
        return new UnclaimedMessages(OTHERS, firstOffset, lastOffset, count, lastWallMillis);
    }
}

package dev.penstock.broker.sim;

import java.util.NavigableMap;

/** What retention took from one group before it was settled, and whether it was counted. */
final class LossLedger {

    private final World world;
    private final StreamLedger stream;
    private final GroupLedger group;
    /** As far as that is certain: of what somebody held it is known when he gives it back. */
    private long lost;

    private boolean trimmed;
    /** As of the entry before. */
    private long lostBefore;

    private long countedBefore;

    LossLedger(World world, StreamLedger stream, GroupLedger group) {
        this.world = world;
        this.stream = stream;
        this.group = group;
    }

    /**
     * @param below what was out, below the log's new start
     * @param unseen so many below it were wanted and never out
     */
    void trimmed(NavigableMap<Long, MessageFate> below, long unseen) {
        lost += unseen;
        world.totals.lost += unseen;
        below.forEach((offset, message) -> {
            if (message.free && !message.exhausted) {
                loseIfTrimmed(message, offset);
            }
        });
        trimmed = true;
    }

    void loseIfTrimmed(MessageFate message, long offset) {
        if (offset >= group.earliest() || message.isGone()) {
            return;
        }
        if (group.diesOfRetention(message, offset)) {
            message.exhausted = true;
        } else {
            message.lost = true;
            lost++;
            world.totals.lost++;
        }
    }

    /** What is about to die, and what a group holds the log for, is not trimmed. */
    void checkTrimmed(NavigableMap<Long, MessageFate> messages, boolean holds) {
        if (!trimmed) {
            return;
        }
        trimmed = false;
        messages.headMap(stream.earliest(), false).forEach((offset, message) -> {
            if (!message.settled && (message.exhausted || holds)) {
                throw new AssertionError("group " + group.name + ", offset " + offset + " is trimmed, though "
                        + (message.exhausted ? "it is dying" : "the group holds the log"));
            }
        });
    }

    /** In the same entry. */
    void checkCounted(long counted) {
        if (counted - countedBefore < lost - lostBefore) {
            throw new AssertionError("group " + group.name + " lost " + (lost - lostBefore)
                    + " messages to retention, but only " + (counted - countedBefore) + " are counted");
        }
        countedBefore = counted;
        lostBefore = lost;
    }

    long atLeast(NavigableMap<Long, MessageFate> messages) {
        long open = messages.headMap(group.earliest(), false).values().stream()
                .filter(message -> !message.isGone())
                .count();
        return lost + open;
    }
}

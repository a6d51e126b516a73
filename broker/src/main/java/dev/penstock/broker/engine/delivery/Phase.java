package dev.penstock.broker.engine.delivery;

/**
 * What a {@link WaitingGroup} waits for. Only {@link GroupsByPhase#moveTo} changes a phase. A group is planned only while
 * none of its own commands is in flight, so a plan needs nothing but the applied state.
 */
enum Phase {
    /** The group has no requests, or its last plan found nothing because of a pause, a delay or a limit. */
    IDLE,
    /** The group has read its stream to the end. It is in {@link CaughtUpGroups} in this phase and in no other. */
    CAUGHT_UP,
    /** The group has requests and a backlog, and its {@link Linger} is on. It waits for more requests to share an entry. */
    LINGERING,
    /** The group has had a request since its last plan, or may have messages. It is in the queue for plans. */
    READY,
    /** As {@link #READY}, but the filter has found no match so far. Such groups take turns in a queue of their own. */
    SEARCHING,
    /** Exactly one round is in flight, which serves receives or carries acknowledgements. */
    GRANTING,
    /** Exactly one round is in flight, which serves no request. It moves the read position or trims a queue. */
    ADVANCING;

    /** The table of transitions. A plan begins in {@link #IDLE}, so every outcome of a plan follows that phase. */
    boolean mayBecome(Phase next) {
        return switch (this) {
            case IDLE -> true;
            case CAUGHT_UP -> next == IDLE || next == READY || next == GRANTING;
            case LINGERING -> next == IDLE || next == READY;
            case READY, SEARCHING -> next == IDLE;
            case GRANTING, ADVANCING -> next == IDLE || next == READY || next == LINGERING || next == SEARCHING;
        };
    }

    /** Whether only the outcome of the group's commands ends this phase. */
    boolean isInFlight() {
        return this == GRANTING || this == ADVANCING;
    }

    /** Whether a receive whose wait is over can get an empty response. Otherwise the outcome may free messages for it. */
    boolean endsWaits() {
        return this != GRANTING;
    }

    /** Whether a plan has shown that the group has no messages to deliver. */
    boolean foundNothing() {
        return this == IDLE || this == CAUGHT_UP;
    }
}

package dev.penstock.broker.engine.delivery;

public enum ItemOutcome {
    OK,
    LEASE_LOST,
    /** Nack or extend of a message that is acknowledged already, or a dead letter. */
    SETTLED,
    /** A receipt from before a seek that moved the group past the message. */
    PASSED_BY_SEEK,
    /** Not a receipt of this cluster, or of another group. */
    INVALID,
    /** The message would be invisible for longer than a queue allows, counted from its receive. */
    TOO_LONG
}

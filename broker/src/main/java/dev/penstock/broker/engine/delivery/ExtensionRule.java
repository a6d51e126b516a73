package dev.penstock.broker.engine.delivery;

/** The rules for an extension. */
public enum ExtensionRule {
    /** The newest receipt; any length each time. */
    GROUP,
    /** The newest receipt; 12 hours in all. */
    FIFO_QUEUE,
    /** Any authentic receipt of an unsettled message; 12 hours in all. */
    STANDARD_QUEUE
}

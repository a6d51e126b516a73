package dev.penstock.broker.engine.delivery;

/** The rules for receipts, which depend on the name by which a request has reached the group. */
public enum ReceiptRule {
    /** An extension needs the newest receipt, and may have any length each time. */
    GROUP,
    /** A receipt ends with its lease, which may last 12 hours in all. */
    FIFO_QUEUE,
    /** Any authentic receipt of an unsettled message counts, and a lease may last 12 hours in all. */
    STANDARD_QUEUE
}

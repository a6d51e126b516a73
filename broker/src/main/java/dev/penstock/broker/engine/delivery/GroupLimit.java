package dev.penstock.broker.engine.delivery;

/** The setting of a group that has made a receive wait. */
public enum GroupLimit {
    MAX_RATE,
    MAX_IN_FLIGHT
}

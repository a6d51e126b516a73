package dev.penstock.broker.features.groups.inspect;

/** Why a key is blocked. */
public enum BlockedReason {
    /** An earlier event of it is unsettled. */
    KEY,
    /** An earlier truncate of its table is unsettled, or waits itself. */
    TRUNCATE,
    /** A message of its table is unsettled, and the event is a truncate, follows a migration of the key, or follows too many blocked rows. */
    TABLE,
    /** The blocked event changes the key, and an earlier event of the other key is unsettled. */
    OTHER_KEY,
    /** Not blocked any more: it is delivered with the next receive. */
    NOTHING,
    /** Not found within the bounds of one request. */
    UNKNOWN
}

package dev.penstock.broker.http.auth;

import java.util.Locale;

/** Scopes of keys. Those with objects are granted for all of them or for names of a pattern ({@link Permission}). */
public enum Scope {
    /** Read the state of the cluster and its metrics. */
    MONITOR(false),
    /** See everything but the contents of rows and secrets, and change nothing. */
    VIEW(false),
    /** Receive from groups and acknowledge messages. */
    CONSUME(true),
    /** Read streams. */
    READ(true),
    /** Send to queues. */
    SEND(true),
    /** Everything: groups, keys, all that the others allow. */
    ADMIN(false);

    private final boolean hasObjects;

    Scope(boolean hasObjects) {
        this.hasObjects = hasObjects;
    }

    boolean hasObjects() {
        return hasObjects;
    }

    /** Its name in a list of scopes. */
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

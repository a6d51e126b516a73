package dev.penstock.base.kinds;

import java.util.Locale;

/** How the messages of a group reach their consumers. It also decides which routes, metrics and alerts a {@link ConsumerKind} has. */
public enum GroupDelivery {
    /** Consumers receive and acknowledge them. */
    PULL,
    /** The leader sends them to an endpoint.  */
    WEBHOOK,
    /** The leader writes them to another destination.  */
    SINK,
    /** The group is the cursor of a named stream of Prisma Pulse's client. */
    PULSE;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

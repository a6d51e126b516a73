package dev.penstock.broker.features.groups.inspect;

/** Why a trace cannot say whether a consumer has acknowledged an event that its group is past. */
public enum Doubt {
    FILTER_CHANGED("The group may have had another filter when it read this event, so it is not known whether it was"
            + " delivered. A seek reads it again with the present filter."),
    MOVED("A seek, a purge or a queue's retention has moved the group past this event. It is not known whether it was"
            + " delivered before that."),
    FAILURES("It is not known whether this event was acknowledged. It may have been discarded, or have become a dead"
            + " letter that was deleted or moved to another group."),
    NEWER_VERSION("This event was acknowledged, or a newer version of its row took its place."),
    CLIENTS_FILTER("The stream of Prisma Pulse is past this event. Its client got it, unless the client's own filter"
            + " left it out or the group was moved by a seek.");

    private final String text;

    Doubt(String text) {
        this.text = text;
    }

    public String text() {
        return text;
    }
}

package dev.penstock.broker.engine.resources;

import java.util.Locale;

/** The kinds of resources, each after those on which it depends. */
public enum Kind {
    SOURCE,
    STREAM,
    DOCUMENT,
    TIMER,
    GROUP,
    QUEUE,
    WEBHOOK,
    SINK,
    KEY;

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the key of the list that has the resources of this kind. */
    public String section() {
        return word() + "s";
    }

    /** Returns the member that names a resource. */
    public String identifier() {
        return this == KEY ? "id" : "name";
    }

    /** Returns whether the resource is stored as a consumer group. These kinds share their names. */
    public boolean isGroup() {
        return this == GROUP || this == QUEUE || this == WEBHOOK || this == SINK;
    }
}

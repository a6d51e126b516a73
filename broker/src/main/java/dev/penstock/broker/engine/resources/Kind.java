package dev.penstock.broker.engine.resources;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import java.util.Locale;
import java.util.Optional;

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

    /** The client of Prisma Pulse creates its streams, so a resource file has none of them. */
    public static Optional<Kind> of(ConsumerKind kind) {
        return switch (kind.delivery()) {
            case PULL -> Optional.of(kind.can(Ability.SEND) ? QUEUE : GROUP);
            case WEBHOOK -> Optional.of(WEBHOOK);
            case SINK -> Optional.of(SINK);
            case PULSE -> Optional.empty();
        };
    }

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

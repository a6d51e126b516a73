package dev.penstock.base.kinds;

import java.util.Locale;

/** Something that only some {@linkplain ConsumerKind kinds of consumer} can do. The API shows its name in lower case. */
public enum Ability {
    /** Programs pull its messages. Without this the leader pushes them, and only an administrator may touch them. */
    RECEIVE("give its messages to consumers", "look at them with the scope admin"),
    SEND("be sent to", "change a row of the source"),
    /** Without this it is written from the log in order, and stores only one position. */
    LEASE(
            "lease messages or limit their delivery",
            "leave out 'backoff', 'max_backoff', 'max_rate' and 'max_in_flight'"),
    SEEK("be moved by a seek", "create another one with the start that you want"),
    REPLAY("get a range again beside its live messages", "move it back with a seek if it has a position"),
    END("have an end", "leave out 'until'"),
    FILTER("have a filter", "give an archive only the tables '*.*' and a queue no 'filter'"),
    ROWS("deliver only the newest version of each row", "leave out 'mode'"),
    DELAY("delay its events", "leave out 'delay'"),
    DEAD_LETTERS("have dead letters", "leave out 'max_deliveries' and 'dead_letter_group'"),
    /** Without this its retention is always {@code hold}. */
    TRIM("let retention delete what it has not finished", "leave out 'retention'"),
    HIDE_COLUMNS("have a transform", "leave out 'transform'"),
    RESHAPE("rename columns or change the format", "only hide columns and the context in 'transform'"),
    BACKFILL("get a backfill", "leave out the backfill");

    /** Continues "it cannot". */
    final String action;

    /** Says what a user whose consumer lacks the ability can do. */
    final String remedy;

    Ability(String action, String remedy) {
        this.action = action;
        this.remedy = remedy;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

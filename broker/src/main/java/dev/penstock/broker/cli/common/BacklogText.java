package dev.penstock.broker.cli.common;

import dev.penstock.client.GroupInfo;
import dev.penstock.client.SinkInfo;

/** The figures that follow from the count of a backlog, or the word for one that the leader does not know yet. Stateless. */
public final class BacklogText {

    private static final String UNKNOWN = "unknown";

    private BacklogText() {}

    public static String of(GroupInfo group) {
        return group.isBacklogKnown() ? Long.toString(group.backlog()) : UNKNOWN;
    }

    public static String of(SinkInfo sink) {
        return sink.isBacklogKnown() ? Long.toString(sink.backlog()) : UNKNOWN;
    }

    /** For a sentence, such as "a backlog of 12". */
    public static String phrase(GroupInfo group) {
        return group.isBacklogKnown() ? "a backlog of " + group.backlog() : "a backlog of unknown size";
    }

    public static String oldest(GroupInfo group) {
        return group.isBacklogKnown() ? Quantities.age(group.oldestUnsettledAge()) : UNKNOWN;
    }
}

package dev.penstock.base.ports;

import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A kind of limitation, for which a request is refused unless it names it in {@code accept}. The words are stored, so they never change. */
public enum Risk {
    /** The reader needs old values that its table does not send. */
    MISSING_OLD_VALUES,
    /** The reader cannot do without a large value that an update lacks. */
    MISSING_LARGE_VALUES,
    /** A backfill or a resync names everybody: all consumers, also later ones, and the readers of the stream. No refusal offers it. */
    SHARED_BACKFILL,
    /** It names a table, a column or a label of an enum that is misspelt or not published. */
    UNKNOWN_NAMES,
    /** Its filter leaves out events that it seems to select. */
    MISSED_EVENTS,
    /** Its key columns seem to give several tables one order. */
    UNORDERED_TABLES,
    /** The rows of several tables replace each other in one table, index or cache. */
    SHARED_TARGET,
    /** The destination does not keep the order that the sink has. */
    UNORDERED_DESTINATION,
    /** Triggers or policies of the destination change what a copy gets. */
    DESTINATION_RULES,
    /** A timer or a filter may read local times as UTC. */
    TIME_ZONE,
    /** Its body or format makes a delete look like a new row. Without this word it is not refused, but gets only the actions of rows. */
    HIDDEN_ACTION,
    /** It tells rows apart by the text of a key, although Postgres takes several texts for the same key. */
    KEY_SPELLING,
    /** An archive has tables that it can never show as they were. That is not refused, but raises an alert. */
    UNANSWERED_TABLES;

    /** Returns the words as {@code --accept} takes them. */
    public static String words(Stream<Risk> risks) {
        return risks.map(Risk::word).distinct().sorted().collect(Collectors.joining(","));
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}

package dev.penstock.sinks;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a sink that keeps copies can ask of its cluster. The calls block. What they ask for is stored when they return, so a sink makes
 * them before it accepts the event that is their cause. They throw an unchecked exception if the cluster does not respond.
 */
public interface SourceTables {

    /** Which rows a copy may have that its table lacks. */
    enum Surplus {
        NONE,
        POSSIBLE,
        /** The sink owns them, and asks that they be deleted. */
        OBSOLETE,
        /** The sink has kept them, so the copy may be their archive. */
        KEPT
    }

    /** Says that the copy of a table may differ from it. The reason has no values of rows. */
    record Stale(int tableId, String reason, Surplus surplus) {}

    /** Knows no table, and does nothing. */
    SourceTables NONE = new SourceTables() {
        @Override
        public StreamTables versions() {
            return StreamTables.EMPTY;
        }

        @Override
        public void backfill(int tableId) {}

        @Override
        public boolean wasBackfilling(Migration migration) {
            return false;
        }

        @Override
        public void reportStale(String reason) {}
    };

    /** Returns the versions as the source has them, without the sink's transform. They may be ahead of the sink's events. */
    StreamTables versions();

    /**
     * Sends all rows of a table to this sink alone, after the events that the stream has. A backfill that is in progress begins again. If
     * the rows cannot be read, the alert {@code sink_stale} says why.
     */
    void backfill(int tableId);

    /** Returns whether a backfill of the table for this sink may have been unfinished at the time of a migration. */
    boolean wasBackfilling(Migration migration);

    /** Raises the alert {@code sink_stale} for what no comparison of rows can find. The reason names the table and the fix, and has no values. */
    void reportStale(String reason);

    /**
     * Has the copy of a table compared with its source when the sink's backfills are done.
     *
     * @param repair true to correct a difference, false to raise an alert for it
     */
    default void verify(int tableId, boolean repair) {}

    /** Returns the tables whose copies may still get rows from a backfill or a reconciliation, at this offset or after it. */
    default Set<TableName> backfilling(long offset) {
        return Set.of();
    }

    /** Has the copies of tables reconciled with their sources. An implementation that cannot do that sends their rows again. */
    default void invalidate(Collection<Stale> tables) {
        for (Stale table : tables) {
            if (table.surplus() == Surplus.KEPT) {
                reportStale(table.reason());
            } else {
                backfill(table.tableId());
            }
            if (table.surplus() == Surplus.OBSOLETE) {
                verify(table.tableId(), true);
            }
        }
    }

    default void invalidate(TableVersion table, String reason, Surplus surplus) {
        invalidate(List.of(new Stale(table.tableId(), reason, surplus)));
    }

    /**
     * Says that the sink is about to create a table or an index, so that the tables which have had rows there become stale. The call must come
     * first, because the next leader would find the target and not know that it was missing.
     */
    default void reportMissingTarget(String target) {}

    /** Makes the tables stale whose rows belong in these tables or indexes, because the sink has changed rows there that the source has not. */
    default void invalidateTargets(Set<String> targets, String reason) {}

    /** Reports a delete that has not found its row, which row-level security may have hidden. */
    default void reportMissedDelete(TableVersion table, String reason) {
        invalidate(table, reason, Surplus.POSSIBLE);
    }

    /**
     * Tells the position that the destination has stored in this generation, or 0. Unless the outcome is an acceptance, the destination has lost
     * writes, and the sink returns that outcome without writing.
     */
    default Outcome resumesAt(long offset) {
        return Outcome.ACCEPTED;
    }

    /** Records that the sink has asked the source for values that an event of this table lacks. */
    default void noteReadValues(int tableId) {}

    /** Returns whether the copy of a table may have values that were read from the source later than their events. */
    default boolean hasReadValues(int tableId) {
        return false;
    }

    /** Returns false if the sink keeps the rows that the source deletes from this table, as an archive does. */
    default boolean getsDeletes(TableName table) {
        return true;
    }

    /** Shows these warnings with the sink, in place of the earlier ones. The leader keeps them in memory. */
    default void warn(List<String> warnings) {}

    /** Returns what an event with the action schema stands for. It is empty for any other event, and for a table's first version. */
    default Optional<Migration> migration(SinkEvent event) {
        if (event.action() != Action.SCHEMA) {
            return Optional.empty();
        }
        StreamTables all = versions();
        return event.version()
                .flatMap(shown -> all.version(shown.number()))
                .flatMap(after -> all.previous(after).map(before -> new Migration(before, after)));
    }

    /**
     * Looks after the rows that have come or gone with a partition. Those that have gone stay in the copy until an operator decides,
     * because it may be their archive.
     */
    default void followPartitions(Migration migration) {
        TableOrigin.Partitions before = migration.before().origin().partitions();
        TableOrigin.Partitions after = migration.after().origin().partitions();
        if (before.removals() != after.removals()) {
            reportStale(
                    "a partition of " + migration.after().name().text()
                            + " was detached, dropped, truncated or rewritten, and any rows that it lost stay in the copy; unless you want to keep them, delete them with penstock sinks verify --repair");
        }
        if (before.attachments() != after.attachments()) {
            backfill(migration.after().tableId());
        }
    }

    /** Returns whether a backfill must begin again, because it finds its table and its position by names that have changed. */
    default boolean interruptsBackfill(Migration migration) {
        return (migration.renamesTable()
                        || !migration.before().key().equals(migration.after().key()))
                && wasBackfilling(migration);
    }

    /** Reports a truncate that the sink's settings keep it from applying. */
    default void reportKeptRows(SinkEvent truncate) {
        String reason = new TableName(truncate.schema(), truncate.table()).text()
                + " was truncated, and its rows stay in the copy; turn the sink's setting truncate on to follow later"
                + " truncates, or leave that action out of its filter to keep such rows without an alert";
        truncate.version().ifPresentOrElse(table -> invalidate(table, reason, Surplus.KEPT), () -> reportStale(reason));
    }
}

package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import java.util.List;
import java.util.Optional;

/**
 * What is known about the copy of one table. Only {@link Transition} changes it.
 *
 * @param doubt is present exactly in the phases {@code FILLING} and {@code STALE}
 * @param keepsRows whether the copy may be the archive of rows that the source has lost
 */
public record TableState(
        Phase phase,
        Fingerprint fingerprint,
        Optional<Doubt> doubt,
        Proof proof,
        boolean keepsRows,
        Optional<Cursor> cursor) {

    /** The order is stored. */
    public enum Phase {
        /** It gets the existing rows. */
        FILLING,
        CURRENT,
        STALE,
        /** It gets all changes, but nobody has asked for the existing rows, or an operator has accepted a difference. */
        PARTIAL,
        /** A verification has found differences, and was not asked to repair them. */
        DIFFERENT,
        /** The sink does not write it any more. */
        LEFT
    }

    /**
     * @param backfill the id of the last backfill that has ended
     * @param leftOut changes with each event that is skipped or becomes a dead letter
     */
    public record Fingerprint(int version, long backfill, long leftOut) {}

    /** @param revision that which the record gets when it is stored next */
    public record Moment(long revision, long wallMillis) {}

    /**
     * @param reasons the newest ones, the last first
     * @param former the versions under whose names the destination may still have rows
     * @param partitionsSince if not 0, the partitions that the table has had ever since this version are not in doubt
     * @param revision of the record in which it was last raised
     */
    public record Doubt(
            List<String> reasons,
            SourceTables.Surplus surplus,
            List<Integer> former,
            int partitionsSince,
            long revision,
            long sinceMillis,
            Optional<Setback> setback) {}

    /**
     * Why the last reconciliation has left the table stale.
     *
     * @param isUnfinished true if it could not compare the rows, and so is tried again soon
     */
    public record Setback(String cause, boolean isUnfinished, long wallMillis) {}

    /**
     * @param validFrom the copy has a newer state than the events below this offset, so they are not written
     * @param equalMillis when it was last found equal, or 0
     * @param hasReadValues whether the sink has ever asked the source for the large values of a row
     */
    public record Proof(long validFrom, long equalMillis, boolean hasReadValues) {
        public static final Proof NONE = new Proof(0, 0, false);
    }

    /**
     * How far an unfinished pass has made the copy equal.
     *
     * @param key that of the last row
     * @param offset as it is stored; only events from here on can have moved a row past the pass
     */
    public record Cursor(List<String> key, long rows, long offset) {}

    public Optional<Setback> setback() {
        return doubt.flatMap(Doubt::setback);
    }

    /** Returns whether a reconciliation is expected to make it current without an operator. */
    public boolean isDue() {
        return doubt.isPresent() && setback().map(Setback::isUnfinished).orElse(true);
    }

    public SourceTables.Surplus surplus() {
        return doubt.map(Doubt::surplus).orElse(SourceTables.Surplus.NONE);
    }

    public List<Integer> former() {
        return doubt.map(Doubt::former).orElse(List.of());
    }

    public int partitionsSince() {
        return doubt.map(Doubt::partitionsSince).orElse(0);
    }

    /** A difference that an operator has accepted stays. */
    public boolean isComparedInBackground() {
        return phase == Phase.CURRENT || phase == Phase.DIFFERENT;
    }
}

package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.SourceTables;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What is known about the copy of one table.
 *
 * @param doubt is present exactly in the phases {@code FILLING} and {@code STALE}
 * @param keepsRows whether the copy may be the archive of rows that the source has lost
 */
public record TableState(Phase phase, Fingerprint fingerprint, Optional<Doubt> doubt, Proof proof, boolean keepsRows) {
    private static final int MAX_REASONS = 4;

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
     * @param revision of the record in which it was last raised
     */
    public record Doubt(
            List<String> reasons,
            SourceTables.Surplus surplus,
            List<Integer> former,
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

    public TableState stale(String reason, SourceTables.Surplus surplus, Moment now) {
        return stale(reason, surplus, List.of(), now);
    }

    TableState stale(String reason, SourceTables.Surplus surplus, List<Integer> former, Moment now) {
        Doubt raised = new Doubt(
                Stream.concat(Stream.of(reason), doubt.stream().flatMap(was -> was.reasons.stream()))
                        .distinct()
                        .limit(MAX_REASONS)
                        .toList(),
                Collections.max(List.of(
                        surplus, surplus(), phase == Phase.DIFFERENT ? SourceTables.Surplus.POSSIBLE : surplus)),
                Stream.concat(former().stream(), former.stream()).distinct().toList(),
                now.revision,
                doubt.filter(was -> isDue()).map(Doubt::sinceMillis).orElse(now.wallMillis),
                Optional.empty());
        return new TableState(
                phase == Phase.FILLING ? phase : Phase.STALE,
                fingerprint,
                Optional.of(raised),
                proof,
                keepsRows || surplus == SourceTables.Surplus.KEPT);
    }

    public TableState filling(String reason, SourceTables.Surplus surplus, Moment now) {
        return new TableState(Phase.FILLING, fingerprint, stale(reason, surplus, now).doubt, proof, keepsRows);
    }

    public TableState after(Setback setback) {
        return new TableState(
                phase,
                fingerprint,
                doubt.map(was -> new Doubt(
                        was.reasons, was.surplus, was.former, was.revision, was.sinceMillis, Optional.of(setback))),
                proof,
                keepsRows);
    }

    /** Ends the doubt. */
    public TableState in(Phase next) {
        return new TableState(next, fingerprint, Optional.empty(), proof, keepsRows);
    }

    public TableState accepted() {
        return phase == Phase.STALE || setback().isPresent()
                ? new TableState(Phase.PARTIAL, fingerprint, Optional.empty(), proof, true)
                : this;
    }

    /** The copy has exactly the rows of its table. */
    public TableState equal(long validFrom, long wallMillis) {
        return new TableState(
                Phase.CURRENT,
                fingerprint,
                Optional.empty(),
                new Proof(Math.max(validFrom, proof.validFrom), wallMillis, proof.hasReadValues),
                false);
    }

    public TableState validFrom(long offset) {
        return new TableState(
                phase, fingerprint, doubt, new Proof(offset, proof.equalMillis, proof.hasReadValues), keepsRows);
    }

    public TableState withReadValues() {
        return new TableState(
                phase, fingerprint, doubt, new Proof(proof.validFrom, proof.equalMillis, true), keepsRows);
    }

    TableState at(Fingerprint other) {
        return new TableState(phase, other, doubt, proof, keepsRows);
    }
}

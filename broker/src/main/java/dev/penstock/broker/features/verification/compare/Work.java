package dev.penstock.broker.features.verification.compare;

import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.postgres.rows.TableScan;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.model.TableVersion;
import java.util.Optional;

/**
 * What the parts of one {@link Pass} share.
 *
 * @param repairs is empty if the pass writes nothing
 */
record Work(
        Scope scope,
        Feed own,
        OtherWriters others,
        Ledger ledger,
        Targets targets,
        Findings findings,
        Optional<Repairs> repairs,
        Journal journal) {

    Sides sides() {
        return own.sides;
    }

    Copy copy() {
        return own.sides.copy;
    }

    ExpectedRows.Refusals refusals(TableVersion table) {
        return targets.refusals(sides().expected.home(table), table, findings);
    }

    void catchUp() {
        new CatchUp(sides().ports, sides().throttle, findings).await(sides().sink);
    }

    void follow() {
        own.follow();
        others.follow();
    }

    /** Rows without a key are read in one snapshot, which the low rate of the background would keep open for too long. */
    boolean isPaced(TableVersion table) {
        return !table.key().isEmpty() || !scope.assignment().is(Assignment.Kind.BACKGROUND);
    }

    void scan(TableVersion table, TableScan.Part part, Runnable beforeRead, SourceRows.Reader reader) {
        sides().source
                .scan(
                        table,
                        part,
                        () -> {
                            SnapshotGate.Check check = own.prepareRead(table, findings);
                            beforeRead.run();
                            journal.storeResultsIfDue();
                            return check;
                        },
                        refusals(table),
                        reader);
    }

    /** Notes that the row of a place does not match the filter. */
    void noteUnmatched(Copy.Place place) {
        targets.add(place.target(), 0);
        ledger.add(unmatched(place), 1);
    }

    /** Returns whether a surplus row is deleted. */
    boolean deletes(Copy.Place place, Scope.Unit unit) {
        return repairs.isPresent()
                && scope.deletes(unit, targets.isShared(place.target()), ledger.balance(unmatched(place)) > 0);
    }

    private static Copy.Place unmatched(Copy.Place place) {
        return new Copy.Place("\0" + place.target(), place.id());
    }
}

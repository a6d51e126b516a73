package dev.penstock.broker.features.destinations.copies;

import dev.penstock.broker.features.destinations.copies.TableState.Doubt;
import dev.penstock.broker.features.destinations.copies.TableState.Phase;
import dev.penstock.broker.features.destinations.copies.TableState.Proof;
import dev.penstock.broker.features.destinations.copies.TableState.Setback;
import dev.penstock.sinks.SourceTables.Surplus;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The one function that changes the state of a table. Pure. */
final class Transition {

    private static final int MAX_REASONS = 4;

    private final TableState was;
    private final TableState.Moment now;
    private Phase phase;
    private TableState.Fingerprint fingerprint;
    private Optional<Doubt> doubt;
    private Proof proof;
    private boolean keepsRows;
    private Optional<TableState.Cursor> cursor;

    private Transition(TableState was, TableState.Moment now) {
        this.was = was;
        this.now = now;
        phase = was.phase();
        fingerprint = was.fingerprint();
        doubt = was.doubt();
        proof = was.proof();
        keepsRows = was.keepsRows();
        cursor = was.cursor();
    }

    static TableState after(TableState state, Cause cause, TableState.Moment now) {
        Transition next = new Transition(state, now);
        next.apply(cause);
        return new TableState(next.phase, next.fingerprint, next.doubt, next.proof, next.keepsRows, next.cursor);
    }

    private void apply(Cause cause) {
        if (cause instanceof Cause.Doubted doubted) {
            raise(doubted);
        } else if (cause instanceof Cause.Wanted wanted) {
            raise(new Cause.Doubted(wanted.reason(), wanted.surplus()));
            phase = Phase.FILLING;
        } else if (cause instanceof Cause.Omitted omitted
                && (was.surplus() == Surplus.NONE || was.partitionsSince() != 0)) {
            raise(new Cause.Doubted(omitted.reason(), Surplus.POSSIBLE));
        } else if (cause instanceof Cause.Hindered hindered) {
            setBack(Optional.of(new Setback(hindered.reason(), false, now.wallMillis())));
        } else if (cause instanceof Cause.Backfilled backfilled) {
            afterBackfill(backfilled.isReconcilable());
        } else if (cause instanceof Cause.ValidFrom valid) {
            proof = new Proof(valid.offset(), proof.equalMillis(), proof.hasReadValues());
        } else if (cause instanceof Cause.Seen seen) {
            fingerprint = seen.fingerprint();
        } else if (cause instanceof Cause.Plain plain) {
            afterPlain(plain);
        } else if (cause instanceof Cause.Observed observed
                && doubt.map(Doubt::revision).orElse(0L) <= observed.revision()) {
            afterObservation(observed);
        }
    }

    private void afterPlain(Cause.Plain cause) {
        if (cause == Cause.Plain.LEFT) {
            settle(Phase.LEFT);
        } else if (cause == Cause.Plain.READ_VALUES) {
            proof = new Proof(proof.validFrom(), proof.equalMillis(), true);
        } else if (cause == Cause.Plain.UNKNOWABLE && doubt.isEmpty()) {
            settle(Phase.PARTIAL);
        } else if (cause == Cause.Plain.ACCEPTED
                && (phase == Phase.STALE || was.setback().isPresent())) {
            settle(Phase.PARTIAL);
            keepsRows = true;
        }
    }

    private void afterObservation(Cause.Observed cause) {
        if (cause instanceof Cause.Compared compared) {
            afterComparison(compared);
        } else if (cause instanceof Cause.Advanced advanced) {
            cursor = Optional.of(advanced.cursor());
            setBack(was.setback().filter(setback -> !setback.isUnfinished()));
        } else if (cause instanceof Cause.FoundEmpty
                && doubt.isPresent()
                && was.former().isEmpty()) {
            phase = Phase.FILLING;
            cursor = Optional.empty();
            doubt = doubt.map(one -> new Doubt(
                    one.reasons(), Surplus.NONE, List.of(), 0, one.revision(), one.sinceMillis(), one.setback()));
        }
    }

    private void afterComparison(Cause.Compared found) {
        Cause.Outcome outcome = found.outcome();
        if (outcome == Cause.Outcome.EQUAL) {
            settle(Phase.CURRENT);
            proof = new Proof(
                    Math.max(found.repairs() ? found.offset() : 0, proof.validFrom()),
                    now.wallMillis(),
                    proof.hasReadValues());
            keepsRows = false;
        } else if (outcome == Cause.Outcome.COMPLETE) {
            settle(Phase.CURRENT);
        } else if (outcome == Cause.Outcome.DIFFERENT && doubt.isEmpty()) {
            settle(Phase.DIFFERENT);
        } else if (found.repairs()) {
            boolean isUnfinished = outcome == Cause.Outcome.UNFINISHED;
            setBack(Optional.of(new Setback(found.problem(), isUnfinished, now.wallMillis())));
            cursor = cursor.filter(any -> isUnfinished);
        }
    }

    private void afterBackfill(boolean isReconcilable) {
        if (phase == Phase.PARTIAL) {
            settle(Phase.CURRENT);
        } else if (was.setback().isPresent() && isReconcilable) {
            raise(new Cause.Doubted("a backfill has sent its rows", Surplus.NONE));
        } else if (was.setback().isPresent()) {
            settle(Phase.PARTIAL);
        }
    }

    private void raise(Cause.Doubted cause) {
        int partitionsSince = phase == Phase.CURRENT
                ? cause.partitionsSince()
                : Math.min(was.partitionsSince(), cause.partitionsSince());
        doubt = Optional.of(new Doubt(
                Stream.concat(Stream.of(cause.reason()), doubt.stream().flatMap(one -> one.reasons().stream()))
                        .distinct()
                        .limit(MAX_REASONS)
                        .toList(),
                Collections.max(List.of(cause.surplus(), phase == Phase.DIFFERENT ? Surplus.POSSIBLE : was.surplus())),
                Stream.concat(was.former().stream(), cause.former().stream())
                        .distinct()
                        .toList(),
                partitionsSince,
                now.revision(),
                doubt.filter(any -> was.isDue()).map(Doubt::sinceMillis).orElse(now.wallMillis()),
                Optional.empty()));
        phase = phase == Phase.FILLING ? phase : Phase.STALE;
        keepsRows |= cause.surplus() == Surplus.KEPT;
        cursor = Optional.empty();
    }

    private void setBack(Optional<Setback> setback) {
        doubt = doubt.map(one -> new Doubt(
                one.reasons(),
                one.surplus(),
                one.former(),
                one.partitionsSince(),
                one.revision(),
                one.sinceMillis(),
                setback));
    }

    private void settle(Phase next) {
        phase = next;
        doubt = Optional.empty();
        cursor = Optional.empty();
    }
}

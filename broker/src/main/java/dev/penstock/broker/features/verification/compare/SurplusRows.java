package dev.penstock.broker.features.verification.compare;

import dev.penstock.sinks.types.spi.Copy;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** Finds the rows of a target with a key that the ledger does not know. For one thread. */
record SurplusRows(Work work, String target, Scope.Unit unit) {

    /** What has become of a surplus row. An id can be listed twice. */
    private static final int DELETED = 1;

    private static final int LEFT = 2;

    /** Returns whether it has asked for a delete. */
    boolean find() throws IOException {
        AtomicBoolean deletes = new AtomicBoolean();
        forUnknown(0, place -> {
            work.findings().found(Findings.Difference.surplus(place));
            if (work.deletes(place, unit)) {
                deletes.set(true);
                work.ledger().add(fate(place), DELETED);
                work.repairs().orElseThrow().delete(place);
            } else {
                leave(place);
            }
        });
        work.repairs().ifPresent(Repairs::flush);
        return deletes.get();
    }

    void confirmDeletes() throws IOException {
        forUnknown(DELETED, place -> {
            leave(place);
            work.findings().differAgain(target);
        });
    }

    private void leave(Copy.Place place) {
        work.ledger().add(fate(place), LEFT);
        work.findings().leave(Findings.Difference.surplus(place));
    }

    /** The listing has no pauses, because it may keep the sink from altering the target. */
    private void forUnknown(int fate, Consumer<Copy.Place> action) throws IOException {
        Ledger ledger = work.ledger();
        try (IdQueue unknown = new IdQueue(work.sides().ports.scratch())) {
            work.copy().list(target, unit.ranges(), id -> {
                work.sides().throttle.pause(0);
                if (ledger.balance(new Copy.Place(target, id)) == 0) {
                    unknown.add(id);
                }
            });
            work.follow();
            unknown.drain(id -> {
                Copy.Place place = new Copy.Place(target, id);
                if (ledger.touches(place) == 0 && ledger.balance(fate(place)) == fate) {
                    action.accept(place);
                }
            });
        }
    }

    private static Copy.Place fate(Copy.Place place) {
        return new Copy.Place("\1" + place.target(), place.id());
    }
}

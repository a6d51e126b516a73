package dev.penstock.broker.features.verification.compare;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Compares targets without a key by counting equal rows, while they change. A target is listed at one position of the sink. It must then
 * have the rows of the source's snapshot, changed by those events before that position which the snapshot has not seen. For one thread.
 */
final class RowCounts {

    private static final int MAX_REPAIRS = 4;

    private final Work work;
    private final Suspects suspects;
    private final Function<TableVersion, Optional<Snapshot>> snapshots;
    private final Map<Integer, Scope.Unit> unitOfTable = new HashMap<>();
    private final LogTail log;

    /** It must be made before the tables are read. */
    RowCounts(
            Work work,
            Suspects suspects,
            List<Scope.Unit> units,
            Function<TableVersion, Optional<Snapshot>> snapshots) {
        this.work = work;
        this.suspects = suspects;
        this.snapshots = snapshots;
        units.forEach(unit -> unit.tables().stream()
                .filter(work.sides()::counts)
                .forEach(table -> unitOfTable.put(table.tableId(), unit)));
        this.log = new LogTail(
                work.own().log, work.own().log.next(), (table, isSelected) -> unitOfTable.containsKey(table.tableId()));
    }

    /** Counts again after each repair, which needs the source only if rows are still missing. */
    void compare(String target, Scope.Unit unit) throws IOException {
        for (int number = 0; ; number++) {
            try (Ledger listed = new Ledger(work.sides().ports.scratch())) {
                Round round = new Round(target, unit, listed, number);
                boolean isExplained = round.run();
                work.repairs().ifPresent(Repairs::finish);
                if (!round.hasRepaired && (isExplained || !round.left.isEmpty())) {
                    work.findings().leave(round.left);
                    if (number == MAX_REPAIRS && !round.left.isEmpty()) {
                        work.findings().differAgain(target);
                    }
                    return;
                }
                if (number == MAX_REPAIRS) {
                    throw NotCompared.forNow(
                            "the rows of " + target + " have no key, and change faster than they are counted");
                }
            }
        }
    }

    private void apply(List<ChangeEvent> events) {
        List<ChangeEvent> gone = new ArrayList<>();
        List<ChangeEvent> come = new ArrayList<>();
        for (ChangeEvent event : events) {
            Action action = event.action();
            if (snapshots
                    .apply(work.own().table(event))
                    .filter(read -> !read.sees(event.xid()))
                    .isPresent()) {
                if (action == Action.UPDATE || action == Action.DELETE) {
                    gone.add(RowStates.before(event));
                }
                if (action == Action.UPDATE || action == Action.INSERT) {
                    come.add(event);
                }
            }
        }
        expect(gone, -1);
        expect(come, 1);
    }

    private void expect(List<ChangeEvent> rows, int count) {
        work
                .sides()
                .expected
                .of(rows.stream().filter(this::isWithinRanges).toList(), ExpectedRows.Refusals.IGNORED)
                .stream()
                .flatMap(Optional::stream)
                .forEach(row -> {
                    work.ledger().add(row.place(), count);
                    work.targets().add(row.place().target(), count);
                });
    }

    private boolean isWithinRanges(ChangeEvent row) {
        return Objects.requireNonNull(unitOfTable.get(work.own().table(row).tableId()))
                .ranges()
                .map(ranges -> {
                    JsonSlice value =
                            JsonSlice.of(row.record()).member(ranges.column().name());
                    return value.isNull() || ranges.contains(value.text());
                })
                .orElse(true);
    }

    private final class Round {
        private final String target;
        private final Scope.Unit unit;
        private final Ledger listed;
        private final int number;
        private final Differences left = new Differences();
        private long explained;
        private boolean hasRepaired;
        private boolean isBlurred;

        Round(String target, Scope.Unit unit, Ledger listed, int number) {
            this.target = target;
            this.unit = unit;
            this.listed = listed;
            this.number = number;
        }

        /** Returns whether each row that belongs into the target was found there, or was found to be missing. */
        boolean run() throws IOException {
            work.catchUp();
            try (IdQueue ids = new IdQueue(work.sides().ports.scratch())) {
                long position = work.copy()
                        .listAtPosition(target, unit.ranges(), work.sides().emptyBatch(), ids::add);
                work.follow();
                log.readTo(log.stream().numbering().stored(position), RowCounts.this::apply);
                ids.drain(id -> {
                    Copy.Place place = new Copy.Place(target, id);
                    if (listed.add(place, 1) <= work.ledger().balance(place)) {
                        explained++;
                    } else {
                        differs(
                                place,
                                Findings.Difference.surplus(place),
                                work.deletes(place, unit),
                                writer -> writer.delete(place));
                    }
                });
            }
            // A surplus row that stays may be an outdated form of a missing one.
            boolean writes = left.isEmpty();
            for (TableVersion table : unit.tables()) {
                if (explained < work.targets().rows(target) && work.sides().counts(table)) {
                    findMissing(table, writes);
                }
            }
            return !isBlurred
                    && (explained == work.targets().rows(target)
                            || work.targets().isShared(target));
        }

        /** The ledger has only fingerprints, so the table is read again. */
        private void findMissing(TableVersion table, boolean writes) {
            work.findings()
                    .doing("looks for the missing rows of " + table.name().text());
            work.scan(table, unit.part(table), () -> {}, chunk -> {
                for (Suspect row : suspects.candidates(table, chunk.rows())) {
                    Copy.Place place = row.row().place();
                    if (place.target().equals(target)
                            && listed.balance(place) < work.ledger().balance(place)) {
                        listed.add(place, 1);
                        explained++;
                        differs(place, row.difference(), writes, writer -> writer.write(row));
                    }
                }
                work.sides().throttle.acquire(work.isPaced(table) ? chunk.rows().size() : 0);
            });
        }

        /** Only the events of other sinks touch these places, and their positions are not known. */
        private void differs(
                Copy.Place place, Findings.Difference difference, boolean mayRepair, Consumer<Repairs> repair) {
            if (work.ledger().touches(place) > 0) {
                isBlurred = true;
                return;
            }
            if (number == 0) {
                work.findings().found(difference);
            }
            if (mayRepair && number < MAX_REPAIRS && work.repairs().isPresent()) {
                hasRepaired = true;
                repair.accept(work.repairs().get());
            } else {
                left.add(difference);
            }
        }
    }
}

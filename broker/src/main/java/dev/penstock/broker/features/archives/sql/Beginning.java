package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.model.StreamTables.Stored;
import dev.penstock.storage.model.TableVersion;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Where the events begin that tell the rows of one table, as far as the files that have been read can say. Offsets are stored ones. Pure.
 *
 * @param first that of its newest backfill, or {@link #NONE}
 * @param cut the last place after which a backfill has to begin
 * @param oldestEnd no backfill that counts has ended before this offset
 */
record Beginning(TableVersion table, long first, Cut cut, long oldestEnd) {

    static final long NONE = -1;

    /** @param reason can follow "because" */
    record Cut(long offset, String reason) {}

    /** A backfill of all rows of the table with this id. */
    record Backfill(int tableId, long first) {}

    /** @param others the cuts that no version shows */
    static Beginning of(List<Stored> history, List<Backfill> backfills, List<Cut> others) {
        TableVersion table = history.getLast().version();
        Cut cut = others.stream()
                .max(Comparator.comparingLong(Cut::offset))
                .orElse(new Cut(NONE, "the archive has no backfill of it that had finished by then"));
        for (int i = 1; i < history.size(); i++) {
            Stored after = history.get(i);
            Optional<String> harm = RowRules.harm(history.get(i - 1).version(), after.version());
            if (harm.isPresent() && after.offset() >= cut.offset) {
                cut = new Cut(after.offset(), harm.get());
            }
        }
        Stored oldest = history.getFirst();
        long first = backfills.stream()
                .filter(backfill -> backfill.tableId == table.tableId())
                .mapToLong(Backfill::first)
                .reduce(RowRules.beginsEmpty(oldest.version()) ? oldest.offset() : NONE, Math::max);
        // A table has the number of its first version as its id. Retention may have deleted that version from the newer
        // files.
        boolean isFirstVersion = oldest.version().number() == table.tableId();
        return new Beginning(table, first, cut, Math.max(cut.offset, isFirstVersion ? oldest.offset() : NONE));
    }

    boolean isKnown() {
        return first > cut.offset;
    }

    /** Returns whether the files before this offset cannot change the result. */
    boolean isFinalFrom(long offset) {
        return isKnown() ? offset <= first : offset < oldestEnd;
    }
}

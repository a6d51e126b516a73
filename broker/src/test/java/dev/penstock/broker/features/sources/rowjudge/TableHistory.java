package dev.penstock.broker.features.sources.rowjudge;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What was done to a table beside its changes, as far as the laws depend on it. One thread. */
final class TableHistory {
    final Table table;
    private final List<String> diary = new ArrayList<>();
    private final Set<Column> rewritten = EnumSet.noneOf(Column.class);
    private final Map<Column, Long> lastChangeBeforeDrop = new EnumMap<>(Column.class);
    private boolean isAlwaysFull;
    private boolean mayHaveDoubts;
    private boolean wasRewritten;
    private long lastChangeBeforeMigration = -1;
    private long excludedFromOffset;

    TableHistory(Table table) {
        this.table = table;
        this.isAlwaysFull = table.beginsFull();
        this.excludedFromOffset = table.hasColumnList() ? 0 : Long.MAX_VALUE;
    }

    /** Adds a line to the description of each violation. */
    void note(long lastChange, String what) {
        diary.add("after change " + lastChange + ": " + what);
    }

    /** @param lastChange that of the migration's own transaction, if it has written rows */
    void migrated(Step.Migrate step, long lastChange) {
        Migration migration = step.migration();
        boolean hasRows = !step.after().isEmpty();
        note(lastChange, String.join("; ", migration.statements()) + (hasRows ? ", among the last changes" : ""));
        rewritten.addAll(migration.rewritten());
        lastChangeBeforeMigration = lastChange;
        switch (migration.kind()) {
            case IDENTITY, PLAIN_PARTITION -> isAlwaysFull = false;
            case DROP_COLUMN -> {
                mayHaveDoubts = true;
                migration.rewritten().forEach(column -> lastChangeBeforeDrop.put(column, lastChange));
            }
            case RENAME_COLUMN, ADD_COLUMN -> mayHaveDoubts |= hasRows;
            case REWRITE -> wasRewritten = true;
            case FULL_PARTITION -> {}
        }
    }

    void excludedSecret(long endOfStream) {
        excludedFromOffset = endOfStream;
    }

    boolean hidesSecretAt(long offset) {
        return offset >= excludedFromOffset;
    }

    /** Returns whether each event must have the column, or mark it as absent. */
    boolean sends(Column column) {
        return table.isPublished(column) && (column != Column.SECRET || excludedFromOffset == Long.MAX_VALUE);
    }

    /** Under the name of a root, an event does not say from which partition it comes, so all must have had that identity. */
    boolean sendsWholeRows(Change change) {
        return table.isPublishedAsRoot() ? isAlwaysFull : change.isFull();
    }

    /** Returns whether Postgres may have left it open that a column was renamed, and not dropped while another was added. */
    boolean mayHaveDoubts() {
        return mayHaveDoubts;
    }

    boolean isRewritten(Column column) {
        return rewritten.contains(column);
    }

    boolean isDroppedAfter(Column column, Change change) {
        return lastChangeBeforeDrop.getOrDefault(column, -1L) >= change.number();
    }

    /** Postgres does not say whether a rewrite came before a change or after it. */
    boolean maySeemMigratedAfter(Change change) {
        return wasRewritten || isMigratedAfter(change);
    }

    boolean isMigratedAfter(Change change) {
        return lastChangeBeforeMigration >= change.number();
    }

    @Override
    public String toString() {
        return table + (diary.isEmpty() ? "" : "\n            " + String.join("\n            ", diary));
    }
}

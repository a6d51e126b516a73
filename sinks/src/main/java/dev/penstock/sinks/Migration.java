package dev.penstock.sinks;

import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.List;

/** Two versions of one table as the source has them, and what their difference means for a copy of its rows. */
public record Migration(TableVersion before, TableVersion after) {

    public boolean renamesTable() {
        return !before.name().equals(after.name());
    }

    /** Returns whether the table has taken the name of another one. */
    public boolean replacesTable() {
        return !before.replaces().equals(after.replaces());
    }

    /** Returns whether columns that both versions have may have got other values without events. */
    public boolean rewritesValues() {
        return before.rewrites() != after.rewrites()
                || after.columns().stream()
                        .anyMatch(now -> before.column(now.id())
                                .filter(was -> renamesLabels(was, now))
                                .isPresent());
    }

    /** Labels of an enum can go or change places only by being renamed. */
    private static boolean renamesLabels(TableColumn was, TableColumn now) {
        List<String> former = was.type().labels();
        return !now.type().labels().stream().filter(former::contains).toList().equals(former);
    }

    /** Returns whether a copy that knows its columns only by their names has outdated rows, even after it has added the new columns. */
    public boolean outdatesRows() {
        return rewritesValues() || after.columns().stream().anyMatch(this::outdates);
    }

    private boolean outdates(TableColumn now) {
        return before.column(now.id())
                .map(was -> !was.name().equals(now.name()))
                .orElseGet(() -> now.oldRows().kind() != TableColumn.OldRows.Kind.NULL
                        || !now.mayBe().isEmpty()
                        || before.column(now.name()).isPresent());
    }
}

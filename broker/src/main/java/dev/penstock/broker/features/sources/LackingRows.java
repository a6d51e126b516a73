package dev.penstock.broker.features.sources;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Decides whether rows are still missing because a backfill has failed. Pure.
 *
 * @param derived the tables of the documents and timers that exist
 * @param newest the newest backfill of each table, by {@linkplain TableName#text() name}
 */
public record LackingRows(StreamTables tables, Set<TableName> derived, Map<String, BackfillState> newest) {

    /** Nobody lacks the rows of a backfill whose only group was deleted. */
    public static boolean after(MachineView view, BackfillState failed, Map<String, BackfillState> newest) {
        Set<TableName> derived = view.documents(failed.streamId()).stream()
                .map(one -> one.definition().table())
                .collect(Collectors.toSet());
        return (!failed.isExclusive() || view.group(failed.groupId()).isPresent())
                && new LackingRows(view.tables(failed.streamId()), derived, newest).after(failed);
    }

    /** False once each table that it stood for is gone, or has a later backfill under its present name, as after a resync. */
    boolean after(BackfillState failed) {
        TableName name = new TableName(failed.schema(), failed.table());
        if (derived.contains(name)) {
            return true;
        }
        Set<Integer> meant = tables.all().stream()
                .map(StreamTables.Stored::version)
                .filter(version -> BackfillCheck.isOrIsBelow(version, name))
                .map(TableVersion::tableId)
                .collect(Collectors.toSet());
        // A name that the source has never seen may be a typing error for any table.
        List<TableVersion> present = tables.latest().stream()
                .filter(table -> table.isPublished() && !table.isDerived())
                .filter(table -> meant.isEmpty() || meant.contains(table.tableId()))
                .toList();
        return present.isEmpty() ? meant.isEmpty() : present.stream().anyMatch(table -> !hasLater(table, failed));
    }

    private boolean hasLater(TableVersion table, BackfillState failed) {
        BackfillState last = newest.get(table.name().text());
        return last != null && last.id() > failed.id();
    }
}

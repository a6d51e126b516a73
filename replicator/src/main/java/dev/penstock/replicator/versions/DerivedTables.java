package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The newest version of each table of documents at the end of one connection's events, stored or not. It does no IO. One thread. */
final class DerivedTables {

    private final Map<TableName, TableVersion> newest = new LinkedHashMap<>();

    void add(TableVersion version) {
        newest.put(version.name(), version);
    }

    List<TableVersion> live() {
        return newest.values().stream().filter(version -> !version.isDropped()).toList();
    }

    Optional<TableVersion> live(TableName name) {
        return Optional.ofNullable(newest.get(name)).filter(version -> !version.isDropped());
    }

    /** Returns the table that has to be dropped first, because documents with another root or key are another table. */
    Optional<TableVersion> replacedBy(DocumentPlan plan) {
        return live(plan.name())
                .filter(was -> was.origin().idBase() != rootOf(plan)
                        || !was.key().equals(plan.root().key()));
    }

    Migration compare(DocumentPlan plan, int number, Lsn lsn, long micros) {
        Map<Integer, Long> joined = plan.tables().stream()
                .filter(table -> !table.isRoot())
                .collect(Collectors.toMap(JoinedTable::index, table -> Integer.toUnsignedLong(table.oid())));
        Optional<TableVersion> before = live(plan.name());
        List<Integer> replaces = before.map(TableVersion::replaces)
                .orElseGet(() -> Stream.ofNullable(newest.get(plan.name()))
                        .map(TableVersion::tableId)
                        .toList());
        List<String> key = plan.root().key();
        return new Migration(
                before,
                new TableVersion(
                        number,
                        before.map(TableVersion::tableId).orElse(number),
                        TableVersion.State.LIVE,
                        plan.name(),
                        List.of(),
                        plan.columns(),
                        key,
                        TableVersion.ReplicaIdentity.FULL,
                        plan.columns().stream().map(TableColumn::name).toList(),
                        0,
                        replaces,
                        TableOrigin.derived(lsn, micros, rootOf(plan), joined, plan.leftOutOfOrder())));
    }

    private static long rootOf(DocumentPlan plan) {
        return Integer.toUnsignedLong(plan.root().oid());
    }
}

package dev.penstock.broker.features.destinations.postgres.migrations;

import dev.penstock.sinks.Migration;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * An event with a version, and what the cluster knows about its table.
 *
 * @param version as the transform shows it
 * @param migration present if the event is a change of a table that had a version before
 */
record VersionedEvent(SinkEvent event, TableVersion version, Optional<Migration> migration, SinkBatch batch) {

    VersionedEvent(SinkEvent event, SinkBatch batch) {
        this(event, event.version().orElseThrow(), batch.tables().migration(event), batch);
    }

    boolean isSchema() {
        return event.action() == Action.SCHEMA;
    }

    /** Returns whether it is of a partition, and has the name of the partitioned table. */
    boolean isPart() {
        return !stored().name().equals(version.name());
    }

    /** Returns the name that the same partitioned table had before this event. */
    Optional<TableName> formerWhole() {
        return stored().ancestors().stream()
                .filter(now -> now.name().equals(version.name()))
                .flatMap(now -> before().ancestors().stream().filter(was -> was.oid() == now.oid()))
                .map(TableVersion.Ancestor::name)
                .findFirst();
    }

    boolean renamesTable() {
        return migration.filter(Migration::renamesTable).isPresent();
    }

    boolean replacesTable() {
        return migration
                .map(Migration::replacesTable)
                .orElse(isSchema() && !version.replaces().isEmpty());
    }

    /** Returns whether the key is the likely subject of a rewrite, because its type has changed or no other column explains the rewrite. */
    boolean isRewriteOfKey() {
        if (migration
                .filter(one -> !one.after().key().isEmpty() && one.rewritesValues())
                .isEmpty()) {
            return false;
        }
        Migration rewrite = migration.orElseThrow();
        List<String> causes = rewrite.after().columns().stream()
                .filter(now -> rewrite.before()
                        .column(now.id())
                        .map(was -> !was.type().equals(now.type()))
                        .orElse(now.oldRows().kind() == TableColumn.OldRows.Kind.UNKNOWN))
                .map(TableColumn::name)
                .toList();
        return causes.isEmpty() || !Collections.disjoint(causes, rewrite.after().key());
    }

    /** Returns the table's versions without the transform, also those after this event. */
    List<TableVersion> history() {
        return batch.tables().versions().history(version.tableId());
    }

    /** Returns the event's version without the transform. */
    TableVersion stored() {
        return batch.tables().versions().version(version.number()).orElse(version);
    }

    boolean hidesKey() {
        TableVersion stored = stored();
        return stored.key().size() != version.key().size()
                || (stored.replicaIdentity() == TableVersion.ReplicaIdentity.INDEX
                        && stored.identityColumns().size()
                                != version.identityColumns().size());
    }

    /** Returns the table before this event. The names and types that the transform gives are taken to have been the same then. */
    TableVersion before() {
        if (migration.isEmpty()) {
            return version;
        }
        TableVersion before = migration.get().before();
        TableVersion after = migration.get().after();
        Map<String, TableColumn> shown = new LinkedHashMap<>();
        for (TableColumn was : before.columns()) {
            Optional<TableColumn> stored = after.column(was.id());
            Optional<TableColumn> now = version.column(was.id());
            (now.equals(stored) ? Optional.of(was) : now).ifPresent(column -> shown.put(was.name(), column));
        }
        UnaryOperator<List<String>> names = own -> own.stream()
                .map(shown::get)
                .filter(Objects::nonNull)
                .map(TableColumn::name)
                .toList();
        return before.withColumns(
                List.copyOf(shown.values()), names.apply(before.key()), names.apply(before.identityColumns()));
    }
}

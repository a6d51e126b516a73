package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.catalog.TableRights;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds in the catalog what backfills would read, and why they would fail. It locks no table and reads no row. */
public final class BackfillTargets {

    private final PgSettings settings;
    private final CatalogView view;
    private final Map<Integer, TableRights> rights;

    private BackfillTargets(PgSettings settings, CatalogView view, Map<Integer, TableRights> rights) {
        this.settings = settings;
        this.view = view;
        this.rights = rights;
    }

    /** Returns each table once. A partitioned table whose events name its partitions stands for those. Blocks. */
    public static List<BackfillTarget> find(PgSettings settings, List<TableName> names) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            CatalogView view = shapes.withPartitions(shapes.describe(shapes.oids(names), List.of()));
            BackfillTargets targets = new BackfillTargets(
                    settings, view, TableRights.read(admin, view.tables().keySet()));
            Map<TableName, TableShape> byName =
                    view.tables().values().stream().collect(Collectors.toMap(TableShape::name, table -> table));
            return names.stream()
                    .flatMap(name -> byName.containsKey(name)
                            ? targets.partsOf(byName.get(name))
                            : Stream.of(BackfillTarget.refused(name, TableLookup.missing(name))))
                    .distinct()
                    .toList();
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up the tables of a backfill");
        }
    }

    private Stream<BackfillTarget> partsOf(TableShape table) {
        List<TableShape> published = view.family(table).stream()
                .filter(TableShape::published)
                .sorted(TableShape.BY_NAME)
                .toList();
        return published.isEmpty()
                ? Stream.of(judged(table))
                : published.stream().map(this::judged);
    }

    private BackfillTarget judged(TableShape table) {
        try {
            TableLookup.requirePublished(table, settings.publication());
            requireReadable(table);
        } catch (BackfillRefused refused) {
            return BackfillTarget.refused(table.name(), refused.failure().whole());
        }
        try {
            TableLookup.requireMatchable(table);
            return BackfillTarget.of(table.name());
        } catch (BackfillRefused refused) {
            return new BackfillTarget(
                    table.name(),
                    Optional.of(refused.failure().whole()),
                    table.keyColumns().isEmpty());
        }
    }

    private void requireReadable(TableShape table) throws BackfillRefused {
        TableRights may = rights.getOrDefault(table.oid(), TableRights.NONE);
        String role = SqlFaults.quoted(settings.user());
        String mayNot = "role '" + settings.user() + "' may not read table "
                + table.name().text() + ": GRANT ";
        if (!may.mayUseSchema()) {
            throw new BackfillRefused(
                    mayNot + "USAGE ON SCHEMA " + SqlFaults.quoted(table.name().schema()) + " TO " + role);
        }
        if (!Collections.disjoint(may.unreadable(), table.publishedColumns())) {
            throw new BackfillRefused(mayNot + "SELECT ON " + table.name().sql() + " TO " + role);
        }
        if (may.hidesRows()) {
            throw new BackfillRefused("a policy hides rows of table "
                    + table.name().text() + " from role '" + settings.user() + "': ALTER ROLE " + role + " BYPASSRLS");
        }
    }
}

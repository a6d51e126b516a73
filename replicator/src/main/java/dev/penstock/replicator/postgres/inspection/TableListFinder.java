package dev.penstock.replicator.postgres.inspection;

import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.replicator.postgres.publication.TableFinder;
import dev.penstock.replicator.postgres.publication.TableIdentities;
import dev.penstock.storage.model.RejectedWrites;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Reads the {@link TableList} of a database from its catalog. Stateless. */
public final class TableListFinder {

    private static final String TABLES = """
            select cast(c.oid as bigint) from pg_class c join pg_namespace n on n.oid = c.relnamespace
            where c.relkind in ('r', 'p') and c.relpersistence <> 't' and n.nspname not in ('pg_catalog', 'information_schema')
            order by c.relispartition, n.nspname <> 'public', n.nspname, c.relname limit ?
            """;

    private TableListFinder() {}

    /** Describes the tables of the publication and their partitions, as the source has them. Blocks. */
    public static CatalogView published(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            return new PgTableShapes(admin, settings).published(Set.of());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "listing the tables of publication '" + settings.publication() + "'");
        }
    }

    /** Blocks. */
    public static TableList find(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            List<Integer> oids = Queries.list(admin, TABLES, row -> (int) row.getLong(1), TableList.MAX_TABLES + 1);
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            CatalogView view = shapes.withPartitions(shapes.describe(Set.copyOf(oids), List.of()));
            Map<Integer, RejectedWrites> rejections = rejections(
                    view,
                    new TableIdentities(
                            admin, settings.publication(), view.tables().values()));
            List<TableList.Table> tables = oids.stream()
                    .flatMap(oid -> view.table(oid).stream())
                    .map(table -> table(table, view, Optional.ofNullable(rejections.get(table.oid()))))
                    .toList();
            return new TableList(
                    settings.publication(),
                    TableFinder.publication(admin, settings.publication()).isPresent(),
                    tables.size() > TableList.MAX_TABLES,
                    tables.subList(0, Math.min(tables.size(), TableList.MAX_TABLES)));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "listing the tables");
        }
    }

    /** Reads the publication; empty if it does not exist. Blocks. */
    public static Optional<Publication> publication(PgSettings settings) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            return TableFinder.publication(admin, settings.publication());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "looking up publication '" + settings.publication() + "'");
        }
    }

    /** A table has the problems of its partitions, and of the children that would be published with it. */
    private static Map<Integer, RejectedWrites> rejections(CatalogView view, TableIdentities identities) {
        Map<Integer, RejectedWrites> rejections = new HashMap<>();
        for (TableShape table : view.tables().values()) {
            identities
                    .rejectionOncePublished(table)
                    .filter(_ -> !table.unlogged())
                    .ifPresent(rejection -> {
                        rejections.put(table.oid(), rejection);
                        table.ancestors().stream()
                                .flatMap(ancestor -> view.table(ancestor.oid()).stream())
                                .filter(ancestor -> table.isPartition() || !view.sends(ancestor))
                                .forEach(ancestor -> rejections.putIfAbsent(ancestor.oid(), rejection));
                    });
        }
        return rejections;
    }

    private static TableList.Table table(TableShape table, CatalogView view, Optional<RejectedWrites> rejection) {
        return new TableList.Table(
                table.name().text(),
                view.sends(table),
                table.key().partitioned(),
                table.ancestors().stream()
                        .findFirst()
                        .filter(parent -> table.isPartition())
                        .map(parent -> parent.name().text()),
                table.keyColumns(),
                table.identity().name().toLowerCase(Locale.ROOT),
                table.estimatedRows() < 0 ? OptionalLong.empty() : OptionalLong.of(table.estimatedRows()),
                problem(table.unlogged(), rejection),
                table.attributes().stream()
                        .filter(one -> !one.isDropped())
                        .map(one -> new TableList.Column(
                                one.name(),
                                view.typeOrText(one).declared(),
                                !one.notNull(),
                                one.presence() == TableShape.Presence.EXCLUDED
                                        || (one.presence() == TableShape.Presence.NOT_LISTED && !one.generated())))
                        .toList());
    }

    private static Optional<String> problem(boolean unlogged, Optional<RejectedWrites> rejection) {
        if (unlogged) {
            return Optional.of("The table is unlogged, so its changes are not in the WAL.");
        }
        return rejection.map(one -> "While the table is published, " + one.obstacle() + ".");
    }
}

package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What it takes to give tables and their partitions REPLICA IDENTITY FULL. Stateless. */
public final class FullIdentity {

    /** Every publication counts, not only the source's. Those before Postgres 18 ignore generated columns. */
    private static final String PUBLICATIONS =
            "select pubname, to_jsonb(p) -> 'pubgencols' is not null from pg_publication p where pubupdate or pubdelete";

    private FullIdentity() {}

    /** Reads the catalog, and changes nothing. Blocks. */
    public static TableAlteration find(PgSettings settings, List<String> tables) throws SourceFault {
        Set<String> statements = new LinkedHashSet<>();
        Set<String> obstacles = new LinkedHashSet<>();
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            WantedTables wanted = PatternFinder.wanted(admin, tables, Optional.empty());
            wanted.unmatched().forEach(pattern -> obstacles.add("no such table: " + pattern));
            PgTableShapes shapes = new PgTableShapes(admin, settings.publication());
            List<TableName> names =
                    wanted.tables().stream().map(TableName::parse).toList();
            CatalogView view = shapes.withPartitions(shapes.describe(shapes.oids(names), List.of()));
            List<TableShape> altered = new ArrayList<>();
            for (TableName name : names) {
                view.table(name)
                        .filter(TableShape::isTable)
                        .ifPresentOrElse(
                                table -> altered.addAll(view.family(table)),
                                () -> obstacles.add("no such table: " + name.text()));
            }
            altered.removeIf(table -> !table.isTable() || table.identity() == Relation.Identity.FULL);
            for (Map.Entry<String, Boolean> publication :
                    Queries.list(admin, PUBLICATIONS, row -> Map.entry(row.getString(1), row.getBoolean(2)))) {
                CatalogView sent = new PgTableShapes(admin, publication.getKey()).published(Set.of());
                altered.forEach(
                        table -> refusal(table, sent, publication.getValue()).ifPresent(obstacles::add));
            }
            for (TableShape table : altered) {
                statements.add("ALTER TABLE " + table.name().sql() + " REPLICA IDENTITY FULL");
                if (!table.keyColumns().equals(table.key().primaryKey())) {
                    obstacles.add(
                            "the events of " + table.name().text()
                                    + " would lose their key, which is the index of its replica identity; give it a primary key first");
                }
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the replica identities");
        }
        return new TableAlteration(List.copyOf(statements), List.copyOf(obstacles));
    }

    private static Optional<String> refusal(TableShape table, CatalogView sent, boolean checksGenerated) {
        List<TableShape> senders = Stream.concat(
                        Stream.of(table.oid()),
                        table.ancestors().stream()
                                .filter(one -> table.isPartition())
                                .map(TableVersion.Ancestor::oid))
                .flatMap(oid -> sent.table(oid).stream())
                .filter(TableShape::published)
                .toList();
        String refuses = "with REPLICA IDENTITY FULL, Postgres would refuse the application's updates and deletes of "
                + table.name().text() + ", because a publication ";
        if (senders.stream().anyMatch(TableShape::hasColumnList)) {
            return Optional.of(refuses + "has a column list for it; publish all its columns first");
        }
        if (checksGenerated
                && senders.stream()
                        .flatMap(one -> one.attributes().stream())
                        .anyMatch(one -> one.presence() == TableShape.Presence.GENERATED)) {
            return Optional.of(
                    refuses
                            + "leaves out its generated columns; for stored ones, first run ALTER PUBLICATION name SET (publish_generated_columns = stored)");
        }
        return Optional.empty();
    }
}

package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.ColumnExclusion;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What it takes to leave columns of a table out of the publication. Stateless. */
public final class ColumnList {

    private ColumnList() {}

    /** Reads the catalog, and changes nothing. Blocks. */
    public static TableAlteration without(PgSettings settings, TableName name, List<String> columns)
            throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            PgTableShapes shapes = new PgTableShapes(admin, settings.publication());
            CatalogView view = shapes.published(Set.of());
            ColumnExclusion exclusion =
                    find(admin, settings.publication(), view, name).orElse(null);
            if (exclusion == null) {
                return new TableAlteration(List.of(), List.of("no such table in the publication: " + name.text()));
            }
            List<String> obstacles = exclusion.obstacles(columns);
            List<String> remaining = exclusion.remaining(columns);
            if (!obstacles.isEmpty()
                    || remaining.size()
                            == exclusion.table().publishedAttributes().size()) {
                return new TableAlteration(List.of(), obstacles);
            }
            PublicationFacts facts = new PublicationFacts(
                    settings.publication(), false, List.of(), new PublishedTables(shapes, view).facts(), Map.of());
            return new TableAlteration(facts.columnListStatements(name.text(), remaining), List.of());
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the published columns");
        }
    }

    private static Optional<ColumnExclusion> find(
            Connection admin, String publication, CatalogView view, TableName name) throws SQLException {
        List<TableShape> descendants = view.tables().values().stream()
                .filter(table ->
                        table.ancestors().stream().anyMatch(one -> one.name().equals(name)))
                .toList();
        int version = admin.getMetaData().getDatabaseMajorVersion();
        return TableFinder.publication(admin, publication)
                .flatMap(found ->
                        view.table(name).map(table -> new ColumnExclusion(version, found, table, descendants)));
    }
}

package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.doctor.ColumnExclusion;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What it takes to exclude columns from a source, or to include them again. Each method reads the catalog, changes nothing, and blocks. Stateless. */
public final class ExcludedColumns {

    /**
     * @param publication what has to change in Postgres, and why nothing may change
     * @param removed from the source's definition
     * @param added to it afterwards
     */
    public record Plan(TableAlteration publication, SourceDefinition removed, SourceDefinition added) {

        static Plan refused(List<String> obstacles) {
            return new Plan(new TableAlteration(List.of(), obstacles), SourceDefinition.EMPTY, SourceDefinition.EMPTY);
        }
    }

    private ExcludedColumns() {}

    /** The tables need not be published yet, so that no value is stored before its column is excluded. */
    public static Plan exclude(PgSettings settings, Map<TableName, List<String>> columns) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            CatalogView view = shapes.withPartitions(shapes.published(shapes.oids(columns.keySet())));
            List<String> obstacles = new ArrayList<>();
            List<ExcludedColumn> added = new ArrayList<>();
            columns.forEach((name, names) -> view.table(name)
                    .filter(TableShape::isTable)
                    .ifPresentOrElse(
                            table -> {
                                obstacles.addAll(new ColumnExclusion(table, descendants(table, view)).obstacles(names));
                                added.addAll(table.asExcluded(one -> names.contains(one.name())));
                            },
                            () -> obstacles.add("no such table: " + name.text())));
            return obstacles.isEmpty()
                    ? new Plan(
                            new TableAlteration(List.of(), List.of()),
                            SourceDefinition.EMPTY,
                            SourceDefinition.ofExcluded(added))
                    : Plan.refused(obstacles);
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the columns");
        }
    }

    private static List<TableShape> descendants(TableShape table, CatalogView view) {
        return view.tables().values().stream()
                .filter(other -> other.ancestors().stream().anyMatch(one -> one.oid() == table.oid()))
                .toList();
    }

    /** Also adds the columns to the publication's list for the table, if it has one. */
    public static Plan include(PgSettings settings, TableName name, List<String> columns) throws SourceFault {
        try (Connection admin = PgConnections.admin(settings.forInspection())) {
            PgTableShapes shapes = new PgTableShapes(admin, settings);
            TableShape table = shapes.named(name).table(name).orElse(null);
            if (table == null) {
                return Plan.refused(List.of("no such table: " + name.text()));
            }
            CaptureFilter filter = settings.capture().get();
            Set<TableName> own = filter.namesOf(table.oid(), name, List.of());
            List<Integer> numbers = table.asExcluded(one -> columns.contains(one.name())).stream()
                    .map(ExcludedColumn::number)
                    .toList();
            List<ExcludedColumn> removed = filter.excludedFrom(filter.namesOf(table)).stream()
                    .filter(one -> columns.contains(one.column())
                            || (one.oid() == table.oid() && numbers.contains(one.number())))
                    .toList();
            Set<Integer> ancestors =
                    table.ancestors().stream().map(TableVersion.Ancestor::oid).collect(Collectors.toSet());
            Stream<ExcludedColumn> ofAncestors = shapes.describe(ancestors, List.of()).tables().values().stream()
                    .flatMap(above -> above
                            .asExcluded(one ->
                                    one.presence() == TableShape.Presence.EXCLUDED && columns.contains(one.name()))
                            .stream());
            List<String> inherited = Stream.concat(
                            ofAncestors, removed.stream().filter(one -> !own.contains(one.table())))
                    .map(one ->
                            one.column() + " is excluded from " + one.table().text() + ", so include it there")
                    .distinct()
                    .toList();
            TableAlteration list = ColumnList.with(admin, settings.publication(), table, columns);
            if (!inherited.isEmpty() || !list.obstacles().isEmpty()) {
                return Plan.refused(inherited.isEmpty() ? list.obstacles() : inherited);
            }
            // An entry that is removed for its name may also stand for a column that had this name before.
            List<ExcludedColumn> kept = table.asExcluded(one -> !columns.contains(one.name())
                    && removed.stream()
                            .anyMatch(entry -> entry.oid() == table.oid() && entry.number() == one.number()));
            return new Plan(list, SourceDefinition.ofExcluded(removed), SourceDefinition.ofExcluded(kept));
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the columns");
        }
    }
}

package dev.penstock.replicator.postgres.publication;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.catalog.PgTableShapes;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.PublicationFacts;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What a view of the catalog says about the tables of a publication, by their names. */
public final class PublishedTables {

    private final CatalogView view;
    private final Map<Integer, String> rowFilters = new HashMap<>();

    /** @param view has the partitions of the published tables too */
    public PublishedTables(PgTableShapes shapes, CatalogView view) throws SQLException {
        this.view = view;
        for (TableShape table : view.published()) {
            rowFilters.put(table.oid(), shapes.rowFilter(table));
        }
    }

    private <T> Map<String, T> byTable(Function<TableShape, T> value) {
        Map<String, T> values = new TreeMap<>();
        view.published().forEach(table -> values.put(table.name().text(), value.apply(table)));
        return values;
    }

    Map<String, List<String>> columns() {
        return byTable(TableShape::publishedColumns);
    }

    Map<String, Long> oids() {
        return byTable(table -> Integer.toUnsignedLong(table.oid()));
    }

    /** Columns whose old values some update or delete has, by table; no entry if every partition sends those of all columns. */
    Map<String, List<String>> oldValues() {
        Map<String, List<String>> columns = new TreeMap<>();
        // The identity of a partitioned table counts only while it has no partitions.
        byTable(table -> view.leaves(table).isEmpty() ? List.of(table) : view.leaves(table))
                .forEach((name, leaves) -> {
                    if (leaves.stream().anyMatch(leaf -> leaf.identity() != Relation.Identity.FULL)) {
                        columns.put(
                                name,
                                leaves.stream()
                                        .filter(leaf -> leaf.identity() != Relation.Identity.FULL)
                                        .flatMap(leaf -> leaf.identityIndex().stream())
                                        .distinct()
                                        .toList());
                    }
                });
        return columns;
    }

    public Map<String, PublicationFacts.Table> facts() {
        return byTable(this::facts);
    }

    private PublicationFacts.Table facts(TableShape table) {
        return new PublicationFacts.Table(
                view.family(table).stream()
                        .flatMap(one -> Stream.concat(one.key().primaryKey().stream(), one.identityIndex().stream()))
                        .distinct()
                        .toList(),
                table.columns(one -> one.presence() != TableShape.Presence.PUBLISHED && !one.generated()),
                table.columns(one -> one.presence() != TableShape.Presence.PUBLISHED && one.generated()),
                table.hasColumnList(),
                rowFilters.getOrDefault(table.oid(), ""),
                table.key().partitioned(),
                table.columns(one -> one.presence() == TableShape.Presence.PUBLISHED && one.toastable()),
                types(table));
    }

    private Map<String, ColumnType> types(TableShape table) {
        return table.publishedAttributes().stream()
                .collect(Collectors.toMap(TableShape.Attribute::name, view::typeOrText));
    }
}

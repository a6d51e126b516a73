package dev.penstock.replicator.doctor;

import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.pgoutput.Relation;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a publication can leave columns of a table out, without harm to the application and without sending them elsewhere. Pure.
 *
 * @param descendants the table's partitions and children
 */
public record ColumnExclusion(
        int majorVersion, DatabaseState.Publication publication, TableShape table, List<TableShape> descendants) {
    private static final int HAS_COLUMN_LISTS = 15;

    /** Returns the published columns without these. */
    public List<String> remaining(List<String> columns) {
        return table.relation().columns().stream()
                .map(Relation.Column::name)
                .filter(name -> !columns.contains(name))
                .toList();
    }

    /** Returns why it cannot be done, a sentence each. */
    public List<String> obstacles(List<String> columns) {
        Stream<String> unknown = columns.stream()
                .filter(name -> table.attributes().stream()
                        .noneMatch(
                                one -> !one.isDropped() && one.column().name().equals(name)))
                .map(name -> table.name().text() + " has no column " + name);
        Stream<String> ofDescendants = descendants.stream()
                .flatMap(one -> table.key().partitioned() ? ofIdentity(one, columns) : ofChild(one, columns));
        return ofPublication(columns)
                .map(List::of)
                .orElseGet(() -> Stream.concat(unknown, Stream.concat(ofIdentity(table, columns), ofDescendants))
                        .toList());
    }

    private Optional<String> ofPublication(List<String> columns) {
        String name = table.name().text();
        if (majorVersion < HAS_COLUMN_LISTS) {
            return Optional.of("a publication can leave columns out only from Postgres 15 on");
        }
        if (publication.allTables() || !publication.schemas().isEmpty()) {
            return Optional.of(
                    "a publication of all tables or of a schema cannot leave columns out; use one that lists its tables");
        }
        if (table.key().partitioned() && !publication.viaRoot()) {
            return Optional.of(name + " is partitioned, so the publication needs publish_via_partition_root = true");
        }
        if (!table.published() || !publication.tables().contains(table.name())) {
            return Optional.of("the publication does not list " + name + " itself");
        }
        return remaining(columns).isEmpty()
                ? Optional.of("at least one column of " + name + " must stay")
                : Optional.empty();
    }

    private static Stream<String> ofIdentity(TableShape one, List<String> columns) {
        if (one.identity() == Relation.Identity.FULL) {
            return Stream.of("Postgres would refuse the application's updates and deletes of "
                    + one.name().text() + ", because it has REPLICA IDENTITY FULL");
        }
        return one.attributes().stream()
                .filter(attribute -> attribute.column().identity() || one.isKey(attribute))
                .map(attribute -> attribute.column().name())
                .filter(columns::contains)
                .map(name -> name + " belongs to the key or the replica identity of "
                        + one.name().text() + ", which updates and deletes need");
    }

    private static Stream<String> ofChild(TableShape child, List<String> columns) {
        return child.published()
                        && child.relation().columns().stream().anyMatch(column -> columns.contains(column.name()))
                ? Stream.of("the child table " + child.name().text()
                        + " would still send the values; leave them out of it first")
                : Stream.empty();
    }
}

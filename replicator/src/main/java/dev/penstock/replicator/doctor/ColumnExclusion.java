package dev.penstock.replicator.doctor;

import dev.penstock.replicator.feed.TableShape;
import java.util.List;
import java.util.stream.Stream;

/**
 * Decides whether a source can leave columns of a table out. Pure.
 *
 * @param table as the source has it
 * @param descendants the table's published partitions and children, from which the columns are left out too
 */
public record ColumnExclusion(TableShape table, List<TableShape> descendants) {

    /** Returns why it cannot be done, a sentence each. */
    public List<String> obstacles(List<String> columns) {
        String name = table.name().text();
        if (table.isPartition()
                && !table.published()
                && table.storesRows()
                && table.membership().terms() != 0) {
            return List.of("the changes of " + name + " have the name of its root, so exclude the column from "
                    + table.ancestors().getLast().name().text());
        }
        List<String> all = table.columns(one -> true);
        Stream<String> unknown = columns.stream()
                .filter(column -> !all.contains(column))
                .map(column -> name + " has no column " + column);
        Stream<String> ofKeys =
                Stream.concat(Stream.of(table), descendants.stream()).flatMap(one -> ofKey(one, columns));
        List<String> obstacles = Stream.concat(unknown, ofKeys).toList();
        return obstacles.isEmpty() && columns.containsAll(table.publishedColumns())
                ? List.of("at least one column of " + name + " must stay")
                : obstacles;
    }

    private static Stream<String> ofKey(TableShape one, List<String> columns) {
        return Stream.concat(one.key().primaryKey().stream(), one.identityIndex().stream())
                .distinct()
                .filter(columns::contains)
                .map(name -> name + " belongs to the key or the replica identity of "
                        + one.name().text() + ", by which events identify their row");
    }
}

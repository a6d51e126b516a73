package dev.penstock.broker.features.sources;

import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What it takes for a source to stop storing one table with its partitions, and no other table. Pure.
 *
 * @param family the table and the tables below it
 * @param own the source's own list of tables afterwards
 * @param added the added tables of its definition afterwards
 * @param obstacle an entry that would still mean the table, because it also stands for others
 */
record TableRemoval(List<TableName> family, List<String> own, List<String> added, Optional<String> obstacle) {

    /** @param own the list of the source's setup or of the nodes' configuration */
    static TableRemoval of(TableShape table, CatalogView view, CaptureFilter filter, List<String> own) {
        Set<TableName> names = filter.namesOf(table);
        List<TableShape> family = view.tables().values().stream()
                .filter(one -> one.oid() == table.oid()
                        || one.ancestors().stream().anyMatch(above -> above.oid() == table.oid()))
                .toList();
        Set<TableName> removed =
                family.stream().flatMap(one -> filter.namesOf(one).stream()).collect(Collectors.toSet());
        view.tables().values().stream()
                .filter(one -> view.sends(one) && !family.contains(one))
                .forEach(one -> removed.removeAll(filter.namesOf(one)));
        List<String> keptOwn = without(own, removed);
        List<String> keptAdded = without(filter.definition().addedTables(), removed);
        // The tables that stay take the place of the whole publication, and of an added pattern, which no file or
        // configuration has.
        List<String> patterns = keptAdded.stream()
                .filter(entry ->
                        !own.contains(entry) && TablePattern.parse(entry).name().isEmpty() && means(entry, names))
                .toList();
        Stream<String> gained = filter.tables().isEmpty() || !patterns.isEmpty()
                ? filter.topmost(view).stream()
                        .filter(one -> !family.contains(one)
                                && keptOwn.stream().noneMatch(entry -> means(entry, filter.namesOf(one))))
                        .map(one -> one.name().exactText())
                : Stream.empty();
        List<String> added = Stream.concat(keptAdded.stream().filter(entry -> !patterns.contains(entry)), gained)
                .distinct()
                .toList();
        return new TableRemoval(
                family.stream().map(TableShape::name).toList(),
                keptOwn,
                added,
                Stream.concat(keptOwn.stream(), added.stream())
                        .filter(entry -> means(entry, names))
                        .findFirst());
    }

    private static List<String> without(List<String> entries, Set<TableName> names) {
        return entries.stream()
                .filter(entry ->
                        TablePattern.parse(entry).name().filter(names::contains).isEmpty())
                .toList();
    }

    private static boolean means(String entry, Set<TableName> names) {
        return names.stream().anyMatch(new TableFilter(List.of(entry))::wants);
    }

    DefinitionChange changeOf(SourceDefinition stored) {
        return new DefinitionChange(
                SourceDefinition.OF_OLD_SOURCE.plus(SourceDefinition.ofTables(stored.addedTables())),
                SourceDefinition.ofTables(added));
    }
}

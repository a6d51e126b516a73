package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * Tables and columns that a group asks for and its source does not publish: after an ordinary migration the group gets
 * nothing more, and no error.
 *
 * @param hazards the other risks that it runs without having accepted them
 */
public record GroupNeeds(List<String> tables, List<String> columns, List<Hazard> hazards) {

    public static final GroupNeeds MET = new GroupNeeds(List.of(), List.of());

    public GroupNeeds {
        tables = List.copyOf(tables);
        columns = List.copyOf(columns);
        hazards = List.copyOf(hazards);
    }

    public GroupNeeds(List<String> tables, List<String> columns) {
        this(tables, columns, List.of());
    }

    /** Tables, then columns. */
    public List<String> all() {
        List<String> all = new ArrayList<>(tables);
        all.addAll(columns);
        return all;
    }

    public GroupNeeds and(GroupNeeds more) {
        return more.equals(MET)
                ? this
                : new GroupNeeds(
                        union(tables, more.tables),
                        union(columns, more.columns),
                        Stream.concat(hazards.stream(), more.hazards.stream()).toList());
    }

    private static List<String> union(List<String> one, List<String> other) {
        return Stream.concat(one.stream(), other.stream()).distinct().sorted().toList();
    }

    /** Missing tables and columns; none while it is unknown what is published. */
    public static GroupNeeds missing(GroupState group, GroupFilter today, Published ofSource) {
        if (!ofSource.known() || group.config().queue().isPresent()) {
            return MET;
        }
        TableFilter filter = today.tables();
        Published published = ofSource.seenBy(filter);
        Set<String> columns = new TreeSet<>();
        addMissingKeyColumns(
                group.config().keyColumns(),
                (table, name) -> group.followsTables()
                        ? today.namesIn(TableName.parse(table)).column(name)
                        : name,
                published,
                columns);
        BinaryOperator<String> columnIn = (table, name) -> today.columnIn(TableName.parse(table), name);
        addMissing(filter, today.columns(), columnIn, published, columns);
        return new GroupNeeds(unpublished(filter, published), List.copyOf(columns));
    }

    /**
     * Tables that are not published: misspelt, renamed, not there yet, or children that came later; and patterns
     * that match no published table.
     */
    static List<String> unpublished(TableFilter filter, Published published) {
        Set<String> tables = new TreeSet<>();
        if (published.known()) {
            filter.named().stream()
                    .map(TableName::text)
                    .filter(table -> !published.columns().containsKey(table))
                    .forEach(tables::add);
            filter.patterns().stream()
                    .filter(pattern -> published.columns().keySet().stream()
                            .map(TableName::parse)
                            .noneMatch(pattern::matches))
                    .forEach(pattern -> tables.add(pattern.text()));
            published.children().forEach((child, parent) -> {
                if (wants(filter, child) || wants(filter, parent)) {
                    tables.add(child);
                }
            });
        }
        return List.copyOf(tables);
    }

    private static boolean wants(TableFilter filter, String table) {
        return filter.wants(TableName.parse(table));
    }

    /** As in a filter, it is enough if one of the tables that a pattern matches has the column. */
    private static void addMissingKeyColumns(
            Map<String, List<String>> keyColumns,
            BinaryOperator<String> columnIn,
            Published published,
            Set<String> missing) {
        keyColumns.forEach((key, names) -> KeyColumns.pattern(key)
                .ifPresentOrElse(
                        pattern -> addMissing(
                                new TableFilter(List.of(pattern.text())),
                                Set.copyOf(names),
                                columnIn,
                                published,
                                missing),
                        () -> addMissing(key, names, columnIn, published, missing)));
    }

    /** A table that the group names must have all columns. Of the others one is enough: they may differ. */
    private static void addMissing(
            TableFilter filter,
            Set<String> asked,
            BinaryOperator<String> columnIn,
            Published published,
            Set<String> missing) {
        filter.named().forEach(table -> addMissing(table.text(), asked, columnIn, published, missing));
        if (!filter.isOpen()) {
            return;
        }
        for (String column : asked) {
            boolean there = published.columns().entrySet().stream()
                    .filter(table -> wants(filter, table.getKey()))
                    .anyMatch(table -> table.getValue().isEmpty()
                            || table.getValue().contains(columnIn.apply(table.getKey(), column)));
            if (!there) {
                missing.add(column);
            }
        }
    }

    private static void addMissing(
            String table,
            Iterable<String> asked,
            BinaryOperator<String> columnIn,
            Published published,
            Set<String> missing) {
        List<String> there = published.columns().getOrDefault(table, List.of());
        for (String column : asked) {
            if (!there.isEmpty() && !there.contains(columnIn.apply(table, column))) {
                missing.add(table + "." + column);
            }
        }
    }
}

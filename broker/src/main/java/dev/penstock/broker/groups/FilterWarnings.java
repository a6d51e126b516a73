package dev.penstock.broker.groups;

import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.plan.filter.RowMember;
import dev.penstock.broker.ports.SourceView.Published;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which parts of a filter can never match what a source publishes, and what helps. Stateless. */
public final class FilterWarnings {

    /** The limit also bounds the time that is spent on searching for similar names. */
    static final int MAX_WARNINGS = 20;

    private FilterWarnings() {}

    /** Returns no warnings while it is unknown what is published. */
    public static List<String> of(
            EventFilter written, GroupFilter filter, Map<String, List<String>> keyColumns, Published published) {
        if (!published.known() || (written.equals(EventFilter.ALL) && keyColumns.isEmpty())) {
            return List.of();
        }
        Selection selection = new Selection(written, filter, published);
        List<String> warnings = Stream.of(
                        new TableWarnings(selection).all(),
                        new ColumnWarnings(selection).all(),
                        new ActionWarnings(selection).all(),
                        keyColumns.entrySet().stream()
                                .flatMap(entry -> ofKeyColumns(selection, entry.getKey(), entry.getValue())))
                .reduce(Stream.empty(), Stream::concat)
                .limit(MAX_WARNINGS)
                .toList();
        return warnings.isEmpty() && neverMatches(selection)
                ? List.of("the filter can never match, because no event of its tables and actions makes the"
                        + " expression true"
                        + (filter.oldValues().isEmpty() ? "" : "; only an update has changes"))
                : warnings;
    }

    private static boolean neverMatches(Selection selection) {
        return selection.filter.evaluatesValues()
                && !selection.tables.isEmpty()
                && !selection.names(Action.GAP)
                && !selection.mayMatchMessages()
                && selection.tables.stream().noneMatch(selection::mayMatch);
    }

    private static Stream<String> ofKeyColumns(Selection selection, String key, List<String> columns) {
        Optional<TablePattern> pattern = KeyColumns.pattern(key);
        Map<String, List<String>> published = selection.published.columns();
        List<TableName> tables = pattern.isEmpty()
                ? Stream.of(key)
                        .filter(published::containsKey)
                        .map(TableName::parse)
                        .toList()
                : published.keySet().stream()
                        .sorted()
                        .map(TableName::parse)
                        .filter(pattern.get()::matches)
                        .toList();
        if (tables.isEmpty()) {
            TableWarnings warnings = new TableWarnings(selection);
            return Stream.of("in key_columns, "
                    + pattern.map(warnings::unmatched).orElseGet(() -> warnings.unpublished(TableName.parse(key))));
        }
        return columns.stream()
                .map(column -> new RowMember(RowMember.Part.RECORD, column))
                .filter(member -> tables.stream().noneMatch(table -> selection.has(table, member)))
                .map(member ->
                        new ColumnWarnings(selection).missing("in key_columns, " + member.column(), member, tables));
    }
}

package dev.penstock.broker.cli.groups;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.client.GroupInfo;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What a group gets: its filter and its transform. Two selections are compared by their rules and not by today's tables,
 * because the rules also hold for tables that are published later. Pure.
 */
record Selection(List<String> tables, List<String> actions, String where, JsonNode transform) {

    /** No name in Postgres has this character, so only a bare wildcard matches it. */
    private static final String ANY_NAME = "\0";

    private record Column(String table, String name) {}

    static Selection of(GroupInfo group) {
        return new Selection(
                group.tables(),
                group.actions(),
                group.where(),
                group.transform().json());
    }

    String filterText() {
        return (actions.isEmpty() ? "" : String.join(", ", actions) + " of ")
                + (tables.isEmpty() ? "all tables" : String.join(", ", tables))
                + (where.isEmpty() ? "" : " where " + where);
    }

    String transformText() {
        return transform.isEmpty() ? "none" : transform.toString();
    }

    /** Names what this selection may show, and the earlier one did not. */
    List<String> beyond(Selection before) {
        List<String> more = new ArrayList<>();
        if (!before.tables.isEmpty()) {
            if (tables.isEmpty()) {
                more.add("all tables");
            }
            tables.stream().filter(table -> !covers(before.tables, table)).forEach(more::add);
        }
        if (where.isEmpty() && !before.where.isEmpty()) {
            more.add("the rows that the condition left out");
        }
        Stream.concat(before.columns("exclude", "mask"), columns("include").filter(before::mayLeaveOut))
                .filter(column -> !hides(column))
                .distinct()
                .forEach(column -> more.add("the column " + column.name() + " of " + column.table()));
        before.limitedTables().stream()
                .filter(table -> !covers(limitedTables(), table))
                .forEach(table -> more.add("the columns of " + table + " that 'include' left out"));
        if (before.transform.hasNonNull("body")
                && !before.transform.path("body").equals(transform.path("body"))) {
            more.add("columns that the body left out");
        }
        // The node hides the context beside included columns, unless the transform says otherwise.
        boolean impliesNoContext =
                !limitedTables().isEmpty() && !transform.has("context") && !transform.hasNonNull("body");
        if (!impliesNoContext
                && before.contextMembers()
                        .filter(shown ->
                                contextMembers().filter(shown::containsAll).isEmpty())
                        .isPresent()) {
            more.add("more of the context of transactions");
        }
        return more;
    }

    /** True if the column is hidden in every table that its pattern selects. */
    private boolean hides(Column column) {
        return covers(tablesWith(column, "exclude", "mask"), column.table())
                || (covers(limitedTables(), column.table())
                        && !mayOverlap(tablesWith(column, "include"), column.table()));
    }

    private boolean mayLeaveOut(Column column) {
        return mayOverlap(limitedTables(), column.table()) && !covers(tablesWith(column, "include"), column.table());
    }

    private List<String> limitedTables() {
        return transform.path("include").propertyStream().map(Map.Entry::getKey).toList();
    }

    private List<String> tablesWith(Column column, String... rules) {
        return columns(rules)
                .filter(one -> one.name().equals(column.name()))
                .map(Column::table)
                .toList();
    }

    private Stream<Column> columns(String... rules) {
        return Stream.of(rules)
                .flatMap(rule -> transform.path(rule).propertyStream())
                .flatMap(rule -> rule.getValue().valueStream().map(name -> new Column(rule.getKey(), name.asText())));
    }

    /** Empty if the whole context is shown. */
    private Optional<List<JsonNode>> contextMembers() {
        JsonNode rule = transform.path("context");
        return rule.isArray() || !rule.asBoolean(true)
                ? Optional.of(rule.valueStream().toList())
                : Optional.empty();
    }

    private static boolean covers(List<String> patterns, String table) {
        return patterns.contains(table)
                || parsed(table)
                        .anyMatch(inner -> patterns.stream()
                                .flatMap(Selection::parsed)
                                .anyMatch(outer -> outer.matches(
                                        inner.schema().orElse(ANY_NAME),
                                        inner.table().orElse(ANY_NAME))));
    }

    private static boolean mayOverlap(List<String> patterns, String table) {
        return covers(patterns, table)
                || patterns.stream()
                        .anyMatch(one -> covers(List.of(table), one) || (one.contains("*") && table.contains("*")));
    }

    /** Empty for a malformed name, which the node refuses with its own message. */
    private static Stream<TablePattern> parsed(String table) {
        try {
            return Stream.of(TablePattern.parseOrPublic(table));
        } catch (IllegalArgumentException malformed) {
            return Stream.empty();
        }
    }
}

package dev.penstock.replicator.postgres.documents;

import dev.penstock.replicator.feed.DocumentPlan;
import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.replicator.feed.JoinedTable;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.rows.KeyOrderSql;
import dev.penstock.replicator.postgres.rows.PgRowReader;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The queries for the documents of one plan, for a connection with an empty search_path. The table with the index 2 has the alias
 * {@code t2}. Values are literals, because COPY takes no parameters and the best plan depends on them. Pure.
 *
 * @param access one for each table of the plan
 * @param equality the operators that are not in pg_catalog, by the name of their type
 * @param now decides which rows of a timer are due
 */
record DocumentSql(DocumentPlan plan, List<Access> access, Map<String, String> equality, Instant now) {

    /**
     * @param indexed the columns with which an index begins
     * @param condition that of the definition, with the operators of its types
     */
    record Access(KeyOrderSql order, Set<String> indexed, Optional<String> condition) {}

    DocumentSql at(Instant time) {
        return new DocumentSql(plan, access, equality, time);
    }

    /** Returns a row for each key, as {@link DocumentRenderer#render} takes it. */
    String documents(List<List<String>> keys, int maxBytes) {
        JoinedTable root = plan.root();
        String prefetched = plan.tables().stream()
                .filter(this::lacksIndex)
                .map(table -> "rows_of_" + alias(table) + " as materialized (select * from " + rows(table) + " where "
                        + isBelow(table, keys) + ")")
                .collect(Collectors.joining(", "));
        // The CASE keeps the planner from the index of a timer, in which it expects far too few due rows.
        String byKey = equalsGiven(root) + " and case when " + hasDocument() + " then true end";
        String document =
                "(select case when octet_length(body) > %s then '' else body end from (select %s from %s where %s offset 0) d(body))"
                        .formatted(maxBytes, text(root), rows(root), byKey);
        return (prefetched.isEmpty() ? "" : "with " + prefetched + " ") + withKeys(keys, document);
    }

    /** Returns the row of a document that is too large for Postgres itself. */
    String oversized(List<String> key) {
        return withKeys(List.of(key), "''");
    }

    private String withKeys(List<List<String>> keys, String document) {
        JoinedTable root = plan.root();
        String key = list(
                DocumentRenderer.keyColumns(plan),
                column -> "given.v" + root.key().indexOf(column.name()));
        return "select row(" + key + "), " + document + " from " + given(root, keys) + " order by given.place";
    }

    private String text(JoinedTable table) {
        String row = "cast(row(" + list(table.shown(), column -> column(table, column.name())) + ") as text)";
        return plan.joinedTo(table).stream()
                .map(joined -> " || concat(" + textOfRows(joined) + ", ';')")
                .collect(Collectors.joining("", row, ""));
    }

    private String textOfRows(JoinedTable table) {
        String from = lacksIndex(table) ? "rows_of_" + alias(table) + " " + alias(table) : rows(table);
        String query = "select " + text(table) + " from " + from + " where " + join(table);
        if (!table.key().isEmpty() && table.joinColumns().containsAll(table.key())) {
            return "(" + query + ")";
        }
        String ordered = query + " order by " + (table.key().isEmpty() ? "1" : key(table));
        return table.tree().many() ? "array_to_string(array(" + ordered + "), '')" : "(" + ordered + " limit 1)";
    }

    /** The rows of such a table are collected once for all documents of a query, because each document would otherwise scan it. */
    private boolean lacksIndex(JoinedTable table) {
        return !table.isRoot() && Collections.disjoint(access.get(table.index()).indexed, table.joinColumns());
    }

    /** Returns the condition that a row belongs to the document of one of these keys. */
    private String isBelow(JoinedTable table, List<List<String>> keys) {
        if (table.isRoot()) {
            return isAmong(table, keys);
        }
        JoinedTable parent = plan.parentOf(table);
        return exists(rows(parent), join(table) + " and " + isBelow(parent, keys));
    }

    String keys(DocumentSource.Roots roots) {
        JoinedTable table = plan.tables().get(roots.table());
        String keys =
                roots.values().isEmpty() ? keysWhere(hasDocument()) : keysAbove(table, isAmong(table, roots.values()));
        return roots.where().isEmpty() ? keys : keys + " and " + PgRowReader.condition(roots.where());
    }

    private String hasDocument() {
        return plan.timer().isPresent() ? timer().isDueBy(now) : "true";
    }

    private TimerSql timer() {
        return new TimerSql(plan.root(), plan.timer().orElseThrow().settings(), access.get(0).condition);
    }

    /** Selects the key, the timer's column and the due time. */
    String dueBetween(Instant after, Instant until, Optional<DocumentSource.DueRow> cursor, int limit) {
        JoinedTable root = plan.root();
        String time = column(root, timer().timer().column());
        String page = cursor.map(last -> " and %1$s >= %2$s and (%1$s > %2$s or %3$s)"
                        .formatted(
                                time,
                                Queries.literal(last.time()),
                                access.get(0).order.behind(last.key())))
                .orElse("");
        return "select %1$s, %2$s, %3$s from %4$s where %5$s and %6$s%7$s order by %2$s, %1$s limit %8$s"
                .formatted(
                        key(root),
                        time,
                        Timer.DUE_AT,
                        rows(root),
                        timer().isDueBy(until),
                        timer().isDueAfter(after),
                        page,
                        limit);
    }

    /** Selects for each key its due time in microseconds, an empty text if it is not due, or null if there is no such row. */
    String timesOf(List<List<String>> keys) {
        JoinedTable root = plan.root();
        return "select (select concat(case when %s then %s end) from %s where %s) from %s order by given.place"
                .formatted(
                        hasDocument(), TimerSql.micros(Timer.DUE_AT), rows(root), equalsGiven(root), given(root, keys));
    }

    String inOrderOfTime() {
        return keysWhere(timer().isPending()) + " order by " + timer().column();
    }

    /** Returns the numbers, from 1 on, of the values that lead to more than this many documents. */
    String frequentValues(DocumentSource.Roots roots, int documents) {
        JoinedTable table = plan.tables().get(roots.table());
        return "select place from " + given(table, roots.values()) + " where exists ("
                + keysAbove(table, equalsGiven(table)) + " offset " + documents + ")";
    }

    /** Returns whether indexes lead from the rows of a table to the root. */
    boolean hasIndexesAbove(JoinedTable table) {
        return table.isRoot()
                || (table.tree().on().stream()
                                .anyMatch(
                                        on -> access.get(table.parent()).indexed.contains(on.parentColumn()))
                        && hasIndexesAbove(plan.parentOf(table)));
    }

    /** @param ofParent a condition on the table above, so that a row which is gone leads to its documents too */
    private String keysAbove(JoinedTable table, String ofParent) {
        if (table.isRoot()) {
            return keysWhere(ofParent);
        }
        JoinedTable parent = plan.parentOf(table);
        return parent.isRoot()
                ? keysWhere(ofParent)
                : keysAbove(parent, exists(rows(parent), join(parent) + " and " + ofParent));
    }

    private String keysWhere(String condition) {
        return "select " + key(plan.root()) + " from " + rows(plan.root()) + " where " + condition;
    }

    String links(JoinedTable table) {
        String joins = list(table.joinColumns(), name -> column(table, name));
        return "select " + key(table) + ", " + joins + " from " + rows(table) + " where (" + joins + ") is not null";
    }

    /** Returns the end of a query for the rows of a table after a cursor. */
    String page(JoinedTable table, List<String> cursor, int limit) {
        return (cursor.isEmpty()
                        ? ""
                        : " and " + access.get(table.index()).order.behind(cursor)) + " order by " + key(table)
                + " limit " + limit;
    }

    /** Returns the published rows of a table.  */
    private String rows(JoinedTable table) {
        return "(select " + list(table.columns(), column -> TableName.quoted(column.name()))
                + table.tree()
                        .timer()
                        .map(timer -> ", " + timer().dueAt() + " as " + Timer.DUE_AT)
                        .orElse("")
                + " from "
                + (table.partitioned() ? "" : "only ") + table.tree().table().sql()
                + (table.rowFilter().isEmpty() ? "" : " where " + table.rowFilter()) + ") " + alias(table);
    }

    private String join(JoinedTable table) {
        return matches(table, i -> column(table, table.joinColumns().get(i)));
    }

    private String equalsGiven(JoinedTable table) {
        return matches(table, i -> "given.v" + i);
    }

    private String isAmong(JoinedTable table, List<List<String>> values) {
        return table.joinColumns().size() == 1
                ? matches(table, i -> "any (" + array(table, values, i) + ")")
                : exists(given(table, values), equalsGiven(table));
    }

    /** Compares values of a table's join columns with the columns of the table above, or for the root with its own key. */
    private String matches(JoinedTable table, IntFunction<String> value) {
        JoinedTable other = table.isRoot() ? table : plan.parentOf(table);
        List<String> conditions = new ArrayList<>();
        for (int i = 0; i < table.joinColumns().size(); i++) {
            String name = table.isRoot()
                    ? table.key().get(i)
                    : table.tree().on().get(i).parentColumn();
            String type = other.column(name).type().name();
            boolean isSameType =
                    table.column(table.joinColumns().get(i)).type().name().equals(type);
            String equals = isSameType ? equality.getOrDefault(type, "=") : "=";
            conditions.add(column(other, name) + " " + equals + " " + value.apply(i));
        }
        return String.join(" and ", conditions);
    }

    private static String given(JoinedTable table, List<List<String>> values) {
        List<Integer> places =
                IntStream.range(0, table.joinColumns().size()).boxed().toList();
        return "unnest(" + list(places, i -> array(table, values, i)) + ") with ordinality given("
                + list(places, i -> "v" + i) + ", place)";
    }

    private static String array(JoinedTable table, List<List<String>> values, int place) {
        String elements =
                list(values, row -> '"' + row.get(place).replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        String type = JoinedTable.widestType(
                table.column(table.joinColumns().get(place)).type());
        return "cast('{" + elements.replace("'", "''") + "}' as " + type + "[])";
    }

    private static String exists(String from, String condition) {
        return "exists (select from " + from + " where " + condition + ")";
    }

    private static String key(JoinedTable table) {
        return list(table.key(), name -> column(table, name));
    }

    private static String column(JoinedTable table, String name) {
        return alias(table) + "." + TableName.quoted(name);
    }

    private static String alias(JoinedTable table) {
        return "t" + table.index();
    }

    private static <T> String list(List<T> items, Function<T, String> sql) {
        return items.stream().map(sql).collect(Collectors.joining(","));
    }
}

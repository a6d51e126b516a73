package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.TargetTable.Column;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes the statement for a set of changes of one kind, one table and the same columns. Each column is one parameter, an
 * array of text. The statement reads these as the rows of {@code v}, whose column {@code n} counts from 1. Pure.
 */
final class Statements {

    private final List<Change> changes;
    private final TargetTable table;
    private final List<Column> row;
    private final List<Column> match;

    Statements(List<Change> changes) {
        Change first = changes.get(0);
        this.changes = changes;
        this.table = first.table();
        this.row = first.row().keySet().stream().map(table::column).toList();
        this.match = first.match().keySet().stream().map(table::column).toList();
    }

    static String names(Collection<String> names) {
        return names.stream().map(TableName::quoted).collect(Collectors.joining(", "));
    }

    /** Returns the parameters of each statement but that of a truncate. */
    Object[] parameters() {
        List<Object> arrays = new ArrayList<>();
        row.forEach(column -> arrays.add(array(column, Change::row)));
        match.forEach(column -> arrays.add(array(column, Change::match)));
        arrays.add(new long[changes.size()]);
        return arrays.toArray();
    }

    private TextArray array(Column column, Function<Change, Map<String, @Nullable Value>> part) {
        @Nullable Value[] values = new Value[changes.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = part.apply(changes.get(i)).get(column.name());
        }
        return new TextArray(values);
    }

    /** The last array only gives the number of rows, because a table can have no columns. */
    private String values() {
        String names = Stream.concat(
                        IntStream.range(0, row.size()).mapToObj(i -> "r" + i + ", "),
                        IntStream.range(0, match.size()).mapToObj(i -> "m" + i + ", "))
                .collect(Collectors.joining());
        return "rows from (" + "pg_catalog.unnest(cast(? as text[])), ".repeat(row.size() + match.size())
                + "pg_catalog.unnest(cast(? as bigint[]))) with ordinality v(" + names + "unused, n)";
    }

    private String newValue(Column column) {
        return "cast(v.r" + row.indexOf(column) + " as " + column.baseType() + ")";
    }

    private String oldValue(Column column) {
        return "cast(v.m" + match.indexOf(column) + " as " + column.baseType() + ")";
    }

    private static String name(Column column) {
        return TableName.quoted(column.name());
    }

    private static String joined(Stream<Column> columns, String separator, Function<Column, String> text) {
        return columns.map(text).collect(Collectors.joining(separator));
    }

    private Stream<Column> inserted() {
        return row.stream().filter(column -> !column.generated());
    }

    private Stream<Column> updated() {
        return inserted().filter(column -> !column.fixed());
    }

    private String hasKey(String alias, Function<Column, String> value) {
        return joined(match.stream(), " and ", column -> alias + "." + name(column) + " = " + value.apply(column));
    }

    String append() {
        String columns = joined(inserted(), ", ", Statements::name);
        return "insert into " + table.name().sql() + (columns.isEmpty() ? "" : " (" + columns + ")")
                + " overriding system value select " + joined(inserted(), ", ", this::newValue) + " from " + values();
    }

    String upsert() {
        String assignments = joined(updated(), ", ", column -> name(column) + " = excluded." + name(column));
        return append() + " on conflict (" + joined(match.stream(), ", ", Statements::name) + ") do "
                + (assignments.isEmpty() ? "nothing" : "update set " + assignments);
    }

    /** Returns {@code n} of each change whose row exists. */
    String patch() {
        return update(hasKey("t", this::oldValue));
    }

    /** Returns {@code n} of each change whose row exists under the old key, and not under the new one. */
    String move() {
        return update(hasKey("t", this::oldValue) + " and not exists (select from " + table.onlySql() + " o where "
                + hasKey("o", this::newValue) + ")");
    }

    boolean canMove() {
        return match.stream().noneMatch(Column::fixed);
    }

    /** Returns a row if it has found one. */
    String updateOne() {
        return update(isOneEqualRow());
    }

    private String update(String condition) {
        String assignments = joined(updated(), ", ", column -> name(column) + " = " + newValue(column));
        return assignments.isEmpty()
                ? "select v.n from " + table.onlySql() + " t, " + values() + " where " + condition
                : "update " + table.onlySql() + " t set " + assignments + " from " + values() + " where " + condition
                        + " returning v.n";
    }

    String delete() {
        return delete(hasKey("t", this::oldValue));
    }

    /** Returns a row if it has found one. */
    String deleteOne() {
        return delete(isOneEqualRow()) + " returning v.n";
    }

    private String delete(String condition) {
        return "delete from " + table.onlySql() + " t using " + values() + " where " + condition;
    }

    /** Compares texts, because json and other types have no equality, and because 1.0 and 1.00 are two different rows. */
    private String isOneEqualRow() {
        String equal = joined(
                match.stream(),
                "",
                column -> " and cast(o." + name(column) + " as text) collate \"C\" is not distinct from cast(cast("
                        + oldValue(column) + " as " + column.type() + ") as text)");
        return "(t.tableoid, t.ctid) = (select o.tableoid, o.ctid from " + table.onlySql() + " o where true" + equal
                + " limit 1)";
    }

    /** Postgres does not truncate a table that a foreign key refers to. */
    String truncate() {
        return (table.referenced() ? "delete from " : "truncate ") + table.onlySql();
    }
}

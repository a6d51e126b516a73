package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableVersion;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the columns of a query's result. Pure. */
final class ResultColumns {

    /**
     * @param name the one that it has in the last version of each part
     * @param label its name in the result
     */
    record Column(String name, String label, ColumnType type) {

        /** Returns what it is in an earlier version of a part. */
        Optional<TableColumn> in(ArchivedTable.Part part, TableVersion then) {
            return part.last().column(name).flatMap(last -> then.column(last.id()));
        }
    }

    private ResultColumns() {}

    /**
     * DuckDB ignores the case of names, so a column whose name is taken in that sense gets a number.
     *
     * @param reserved the names of the query's own columns, in lower case
     */
    static List<Column> of(ArchivedTable table, Set<String> reserved) {
        Map<String, ColumnType> types = new LinkedHashMap<>();
        table.parts()
                .forEach(part ->
                        part.last().columns().forEach(column -> types.putIfAbsent(column.name(), column.type())));
        Set<String> own = types.keySet().stream().map(ResultColumns::folded).collect(Collectors.toSet());
        Set<String> taken = new HashSet<>(reserved);
        return types.entrySet().stream()
                .map(column -> new Column(column.getKey(), label(column.getKey(), own, taken), column.getValue()))
                .toList();
    }

    private static String label(String name, Set<String> own, Set<String> taken) {
        String label = name;
        for (int number = 2; taken.contains(folded(label)) || (number > 2 && own.contains(folded(label))); number++) {
            label = name + "_" + number;
        }
        taken.add(folded(label));
        return label;
    }

    private static String folded(String name) {
        return name.toLowerCase(Locale.ROOT);
    }

    /** Returns the type that holds the values of all events, which is text if the column's type has changed. */
    static ColumnType typeInAllEras(ArchivedTable table, Column column) {
        boolean hasOneType = table.parts().stream()
                .flatMap(part -> part.eras().stream().flatMap(era -> column.in(part, era.version()).stream()))
                .allMatch(then -> then.type().sql().equals(column.type.sql()));
        return hasOneType ? column.type : ColumnType.TEXT;
    }
}

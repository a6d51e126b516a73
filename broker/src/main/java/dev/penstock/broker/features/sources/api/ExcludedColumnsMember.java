package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.SourceDefinition;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The member {@code excluded_columns} of a source in a resource file. An export also has those that the publication leaves out. Stateless. */
final class ExcludedColumnsMember {

    static final String NAME = "excluded_columns";

    /** What an export has if the database did not respond, because a missing member would say that all columns may be published. */
    static final JsonNode UNKNOWN = TextNode.valueOf("unknown");

    static final Setting<JsonNode> SETTING = Member.of(
                    NAME,
                    Member.json(
                            "type: [object, string], additionalProperties: { type: array, items: { type: string } }",
                            ExcludedColumnsMember::canonical),
                    "The columns whose values the source must not store, by table.")
            .byDefault(Member.object());

    private ExcludedColumnsMember() {}

    private static JsonNode canonical(JsonNode value, String name) {
        if (value.equals(UNKNOWN)) {
            return value;
        }
        ValueType.require(
                value.isObject() && value.size() <= SourceRequests.MAX_TABLES,
                "columns by table, such as {public.users: [password_hash]}, of at most " + SourceRequests.MAX_TABLES
                        + " tables",
                name);
        ObjectNode tables = Member.object();
        value.forEachEntry((table, columns) -> {
            String key = BackfillApi.checkedTable(table).text();
            ValueType.require(!tables.has(key), "each table once", name);
            tables.set(
                    key,
                    Member.set(1, DoctorApi.MAX_COLUMNS, column -> column)
                            .reader()
                            .apply(columns, name));
        });
        return tables;
    }

    static JsonNode json(Map<String, List<String>> columns) {
        ObjectNode tables = Member.object();
        new TreeMap<>(columns).forEach((table, names) -> tables.set(table, Member.array(new TreeSet<>(names))));
        return tables;
    }

    /** Returns the columns of a definition by the last names that it has for them, for the times when Postgres cannot tell. */
    static JsonNode stored(SourceDefinition definition) {
        Map<Object, ExcludedColumn> last = new HashMap<>();
        definition.excluded().forEach(one -> last.put(one.oid() == 0 ? one : List.of(one.oid(), one.number()), one));
        return json(last.values().stream()
                .collect(Collectors.groupingBy(
                        one -> one.table().text(), Collectors.mapping(ExcludedColumn::column, Collectors.toList()))));
    }

    static Map<String, List<String>> of(Resource source) {
        Map<String, List<String>> columns = new TreeMap<>();
        source.members()
                .path(NAME)
                .forEachEntry((table, names) -> columns.put(
                        table, names.valueStream().map(JsonNode::asText).toList()));
        return columns;
    }

    /** A file need not name all excluded columns, because applying it never includes one. It may have their former names. */
    static boolean isMet(Resource wanted, Resource exported, SourceDefinition definition) {
        Map<String, List<String>> excluded = of(exported);
        return of(wanted).entrySet().stream()
                .allMatch(table -> table.getValue().stream()
                        .allMatch(column -> excluded.getOrDefault(table.getKey(), List.of())
                                        .contains(column)
                                || definition.excluded().stream()
                                        .anyMatch(one -> one.table().text().equals(table.getKey())
                                                && one.column().equals(column))));
    }
}

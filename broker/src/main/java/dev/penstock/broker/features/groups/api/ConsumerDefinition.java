package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.KeyColumnsMember;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.KeyColumns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The definition of a resource that is stored as a consumer group: a group, a queue, a webhook or a sink. */
public record ConsumerDefinition(List<Setting<?>> members) implements ResourceDefinition {

    public static final List<Setting<?>> IDENTITY = List.of(
            Member.of(
                            "name",
                            Member.text(GroupNames::checkedGroup),
                            "Groups, queues, webhooks and sinks share their names.")
                    .required(),
            Member.of(
                    "stream",
                    Member.text(name -> GroupNames.checked(name, "stream")),
                    "By default, the stream of the default source."),
            Member.of(
                    "ordering",
                    ValueType.words("none", "key"),
                    "key: the messages of a row or a message group are delivered in order."));

    public static final List<Setting<?>> SELECTION = List.of(
            Member.of(
                            "key_columns",
                            Member.json(
                                    "type: object, additionalProperties: { type: array, items: { type: string } }",
                                    (value, name) -> keyColumns(RecordReader.readPart(
                                                    KeyColumnsMember.class,
                                                    Member.object().set(name, value))
                                            .stored(Set.of()))),
                            "The columns that replace the key of a table's rows in the order.")
                    .byDefault(Member.object()),
            Member.of(
                            "filter",
                            Member.json("$ref: '#/components/schemas/Filter'", ConsumerDefinition::readFilter),
                            "The events that it gets.")
                    .byDefault(Member.object()),
            Member.of(
                            "start",
                            Member.json("$ref: '#/components/schemas/Start'", ConsumerDefinition::readStart),
                            "Where it begins when it is created.")
                    .byDefault(TextNode.valueOf("latest")),
            Member.of("backfill", ValueType.flag(), "Whether its creation copies the existing rows into the stream.")
                    .byDefault(false),
            Member.of("exclusive_backfill", ValueType.flag(), "Like backfill, but no other group gets the rows.")
                    .byDefault(false));

    @Override
    public List<Setting<?>> members(JsonNode resource) {
        return members;
    }

    @Override
    public Map<String, String> defaults(JsonNode resource, String defaultStream) {
        boolean ordered = GroupName.isFifo(resource.path("name").asText())
                || resource.path("mode").asText().equals("rows");
        return Map.of("stream", defaultStream, "ordering", ordered ? "key" : "none");
    }

    static ObjectNode keyColumns(Map<String, List<String>> stored) {
        ObjectNode tables = Member.object();
        stored.forEach((table, columns) -> tables.set(KeyColumns.shown(table), Member.array(columns)));
        return tables;
    }

    static ObjectNode filter(EventFilter filter) {
        ObjectNode json = Member.object();
        if (!filter.tables().isEmpty()) {
            json.set("tables", Member.array(new TreeSet<>(filter.tables())));
        }
        if (!filter.actions().isEmpty()) {
            json.set("actions", Member.array(new TreeSet<>(filter.actions())));
        }
        return filter.where().isEmpty() ? json : json.put("where", filter.where());
    }

    private static JsonNode readFilter(JsonNode value, String name) {
        EventFilter filter = new FilterMembers().read(value, name);
        GroupFilter.compile(filter);
        return filter(filter);
    }

    private static JsonNode readStart(JsonNode value, String name) {
        StartPositions.parse(value, name);
        return value;
    }
}

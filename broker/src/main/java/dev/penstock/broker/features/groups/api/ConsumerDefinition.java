package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.KeyColumnsMember;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.KeyColumns;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The definition of a resource that is stored as a consumer group: a group, a queue, a webhook or a sink. */
public record ConsumerDefinition(List<Setting<?>> members, Kind kind) implements ResourceDefinition {

    public static final List<Setting<?>> IDENTITY = List.of(
            Member.of(
                            "name",
                            Member.text(GroupNames::checkedGroup),
                            "Groups, queues, webhooks and sinks share their names.")
                    .required(),
            SettingMembers.of(NewConsumer.class, "stream"),
            SettingMembers.of(NewConsumer.class, "ordering"));

    public static final List<Setting<?>> SELECTION = List.of(
            SettingMembers.of(NewConsumer.class, "key_columns", ConsumerDefinition::readKeyColumns)
                    .byDefault(Member.object()),
            SettingMembers.of(NewConsumer.class, "filter", ConsumerDefinition::readFilter)
                    .byDefault(Member.object()),
            SettingMembers.of(NewConsumer.class, "start"),
            SettingMembers.of(NewConsumer.class, "backfill"),
            SettingMembers.of(NewConsumer.class, "exclusive_backfill"),
            SettingMembers.of(NewConsumer.class, "paced_backfill"));

    @Override
    public List<Setting<?>> members(JsonNode resource) {
        return members;
    }

    @Override
    public Map<String, String> defaults(JsonNode resource, String defaultStream) {
        String name = resource.path("name").asText();
        boolean ordered = kind == Kind.QUEUE
                ? GroupName.isFifo(name)
                : NewConsumer.usualOrdering(name) == GroupConfig.Ordering.KEY;
        return Map.of("stream", defaultStream, "ordering", ordered ? "key" : "none");
    }

    static ObjectNode keyColumns(Map<String, List<String>> stored) {
        ObjectNode tables = Member.object();
        stored.forEach((table, columns) -> tables.set(KeyColumns.shown(table), Member.array(columns)));
        return tables;
    }

    public static ObjectNode filter(EventFilter filter) {
        ObjectNode json = Member.object();
        if (!filter.tables().isEmpty()) {
            json.set("tables", Member.array(new TreeSet<>(filter.tables())));
        }
        if (!filter.actions().isEmpty()) {
            json.set("actions", Member.array(new TreeSet<>(filter.actions())));
        }
        return filter.where().isEmpty() ? json : json.put("where", filter.where());
    }

    private static JsonNode readFilter(JsonNode value) {
        EventFilter filter = new FilterMembers().read(value, "filter");
        GroupFilter.compile(filter);
        return filter(filter);
    }

    private static JsonNode readKeyColumns(JsonNode value) {
        JsonNode request = Member.object().set("key_columns", value);
        return keyColumns(RecordReader.readPart(KeyColumnsMember.class, request).stored(Set.of()));
    }
}

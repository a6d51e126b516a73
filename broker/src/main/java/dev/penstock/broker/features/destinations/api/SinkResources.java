package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.resources.StoredValues;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.api.ConsumerDefinition;
import dev.penstock.broker.features.groups.api.ConsumerResources;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The section {@code sinks} of a resource file. */
public record SinkResources(SinkService sinks, SinkMembers requests, ConsumerResources consumers, StoredValues values)
        implements ResourceStore {

    /** The members of a sink, which depend on its type. */
    public record Definition(List<SinkType> sinkTypes) implements ResourceDefinition {

        @Override
        public List<Setting<?>> members(JsonNode sink) {
            return Setting.joined(
                    ConsumerDefinition.IDENTITY,
                    ofType(sink),
                    SinkSettings.SHARED,
                    ConsumerDefinition.SELECTION,
                    SinkSettings.OF_GROUP);
        }

        @Override
        public Map<String, String> types() {
            Map<String, String> types = new LinkedHashMap<>();
            sinkTypes.forEach(type -> types.put(type.name(), type.description()));
            return types;
        }

        @Override
        public void normalize(ObjectNode sink) {
            typeOf(sink).ifPresent(type -> type.normalize(sink));
        }

        @Override
        public Map<String, String> defaults(JsonNode sink, String defaultStream) {
            return Map.of("stream", defaultStream, "ordering", "key");
        }

        private List<Setting<?>> ofType(JsonNode sink) {
            List<Setting<?>> settings = new ArrayList<>();
            settings.add(Member.of(
                            "type",
                            ValueType.words(
                                    sinkTypes.stream().map(SinkType::name).toArray(String[]::new)),
                            "The type of the destination.")
                    .required());
            typeOf(sink).ifPresent(type -> settings.addAll(type.settings()));
            return settings;
        }

        Optional<SinkType> typeOf(JsonNode sink) {
            return sinkTypes.stream()
                    .filter(type -> type.name().equals(sink.path("type").asText()))
                    .findFirst();
        }
    }

    @Override
    public List<ObjectNode> read() {
        return consumers.read(Kind.SINK, (members, view, group) -> addDestination(members, group));
    }

    private void addDestination(ObjectNode members, GroupState group) {
        SinkFields fields = SinkFields.of(group.config());
        members.put("type", fields.type());
        values.putSettings(
                members,
                SinkSettings.SHARED,
                GroupSettings.owner(group.name()),
                group.config().settings());
        new Definition(sinks.destinations().types())
                .typeOf(members)
                .ifPresent(type -> values.putSettings(
                        members, type.settings(), SinkFields.owner(group.name()), fields.settings()));
    }

    @Override
    public void check(Change change, Checks checks) {
        GroupConfig config = consumers.config(change.resource());
        consumers.check(change, config, checks);
        SinkService.Wanted sink = wanted(change.resource());
        sinks.check(sink);
        checks.warn(consumers.warnings(change.resource(), config, sink.type().expressions(sink.values()::get)));
    }

    @Override
    public List<String> effects(Change change) {
        return ConsumerResources.effects(change, Map.of());
    }

    @Override
    public void write(Change change, Run run) {
        Resource sink = change.resource();
        if (change.creates()) {
            consumers.create(change, consumers.config(sink), run, start -> sinks.create(wanted(sink), start));
        } else {
            sinks.update(sink.name(), requests.change(change.patch(), sinks.named(sink.name())))
                    .join();
        }
    }

    @Override
    public void delete(Resource sink) {
        sinks.delete(sink.name()).join();
    }

    private SinkService.Wanted wanted(Resource sink) {
        return requests.creation(sink.members(), Optional.empty()).sink();
    }
}

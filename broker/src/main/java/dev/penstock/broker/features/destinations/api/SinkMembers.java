package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.ports.DefaultStream;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.groups.api.GroupMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;

/** Reads the bodies of the requests that create and change sinks. Thread-safe. */
public record SinkMembers(SinkDestinations destinations, DefaultStream defaultStream) {

    /** The request for a new sink. */
    public record Creation(SinkService.Wanted sink, StartPosition start, GroupBackfill.Wanted backfill) {}

    /** @param defaultName empty if the body must have a name */
    public Creation creation(ObjectNode request, Optional<String> defaultName) {
        ObjectNode body = request.deepCopy();
        JsonMembers members = new JsonMembers(body, "");
        String name = GroupNames.checkedGroup(
                members.text("name").or(() -> defaultName).orElseGet(() -> members.requiredText("name")));
        SinkType type = destinations.type(members.requiredText("type"));
        prepare(type, body);
        if (!body.hasNonNull("ordering")) {
            body.put("ordering", "key");
        }
        if (!body.hasNonNull("max_deliveries")) {
            body.put("max_deliveries", SinkSettings.DEFAULT_MAX_DELIVERIES);
        }
        String stream = GroupNames.checked(members.text("stream").orElseGet(defaultStream::required), "stream");
        StartPosition start = members.any("start")
                .map(node -> StartPositions.parse(node, "start"))
                .orElseGet(StartPosition.Latest::new);
        SettingValues values = SettingValues.read(type.settings(), members);
        GroupConfig group = CreateGroup.config(members, destinations.codec(), name);
        group = group.withSettings(group.settings().changedBy(shared(members, name)));
        GroupBackfill.Wanted backfill = GroupBackfill.Wanted.read(members);
        members.end();
        return new Creation(new SinkService.Wanted(name, stream, type, group, values), start, backfill);
    }

    public SinkService.Change change(ObjectNode request, GroupState sink) {
        ObjectNode body = request.deepCopy();
        SinkType type = destinations.type(SinkFields.of(sink.config()).type());
        prepare(type, body);
        for (String fixed : List.of("name", "type", "stream", "ordering", "key_columns")) {
            if (body.has(fixed)) {
                throw HttpFailure.invalid(
                        "the member '" + fixed + "' of a sink cannot be changed; create another sink");
            }
        }
        JsonMembers members = new JsonMembers(body, "");
        SettingValues values = SettingValues.read(type.settings(), members);
        GroupChange group = GroupMembers.read(members, destinations.codec(), sink.name(), Optional.of(sink));
        group = group.withSettings(group.settings().followedBy(shared(members, sink.name())));
        members.end();
        return new SinkService.Change(sink.id(), group, values);
    }

    private TaggedFields shared(JsonMembers members, String name) {
        return destinations
                .codec()
                .change(SettingValues.read(SinkSettings.SHARED, members), GroupSettings.owner(name), TaggedFields.NONE);
    }

    private static void prepare(SinkType type, ObjectNode body) {
        if (body.has("visibility_timeout")) {
            throw HttpFailure.invalid("expected 'timeout', the time for a batch, instead of 'visibility_timeout'");
        }
        try {
            type.normalize(body);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(String.valueOf(e.getMessage()));
        }
    }
}

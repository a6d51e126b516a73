package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.settings.MergePatch;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.destinations.SinkDestinations;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.groups.OrderingChange;
import dev.penstock.broker.features.groups.api.GroupMembers;
import dev.penstock.broker.features.groups.api.NewConsumer;
import dev.penstock.broker.features.groups.api.PartialChange;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.KindSettings;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.sinks.types.webhook.EndpointSettings;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Reads the requests that create and change sinks. Their members depend on the type, so no single record describes them. Thread-safe. */
record SinkRequests(SinkDestinations destinations, DefaultStream defaultStream) {

    /** The members of every new sink beside its settings. */
    record Common(
            @Doc("The name of the sink and of its group. Only a test needs none.") @As(GroupNames.OfGroup.class)
            Optional<String> name,

            @JsonUnwrapped NewConsumer group) {}

    /** The members of every change beside the settings. */
    record CommonChange(
            @Doc(PartialChange.OF_FILTER) @As(FilterMembers.class)
            Optional<EventFilter> filter) {}

    /** The members of a change of a webhook beside the settings. */
    record WebhookMembers(
            @JsonUnwrapped CommonChange common,
            @Doc(GroupMembers.OF_ORDERING) Optional<GroupConfig.Ordering> ordering) {}

    record Typed(String type) {}

    record Creation(SinkService.Wanted sink, NewConsumer group) {}

    /** @param defaultName empty if the request must have a name */
    Creation creation(ObjectNode request, Optional<String> defaultName) {
        SinkType type =
                destinations.type(RecordReader.readPart(Typed.class, request).type());
        ObjectNode body = normalized(type, request).without("type");
        if (!body.hasNonNull("start")) {
            body.put("start", type.defaultStart());
        }
        for (Setting<?> setting : type.groupSettings()) {
            if (!body.hasNonNull(setting.name())) {
                setting.defaultJson().ifPresent(value -> body.set(setting.name(), value));
            }
        }
        Common common = RecordReader.readBeside(Common.class, body, names(settingsOf(type)));
        String name = common.name
                .or(() -> defaultName)
                .orElseThrow(() -> HttpFailure.invalid("the member 'name' is missing"));
        GroupConfig group = common.group.config(
                SettingValues.read(GroupSettings.ALL, body),
                destinations.codec(),
                name,
                Optional.empty(),
                type.isOrderedByDefault() ? NewConsumer.usualOrdering(name) : GroupConfig.Ordering.NONE);
        KindSettings.check(type.kind(), name, group);
        String stream = common.group.stream().orElseGet(defaultStream::required);
        return new Creation(
                new SinkService.Wanted(name, stream, type, group, SettingValues.read(type.allSettings(), body)),
                common.group);
    }

    /** Reads only the settings of a type, for a test that needs no stream. */
    static SinkService.Wanted withoutGroup(SinkType type, ObjectNode request) {
        ObjectNode body = normalized(type, request);
        RecordReader.readBeside(None.class, body, names(type.allSettings()));
        return new SinkService.Wanted(
                "", "", type, GroupConfig.defaults(), SettingValues.read(type.allSettings(), body));
    }

    /** Reads a change that keeps the parts of the filter, the transform and the header fields that it does not name. */
    SinkService.Change partialChange(ObjectNode request, StoredSink sink) {
        ObjectNode whole = PartialChange.completed(request, sink.group().config());
        String name = EndpointSettings.EVENT_HEADERS.name();
        if (sink.row().isPresent() && request.get(name) instanceof ObjectNode given) {
            ObjectNode headers = request.objectNode();
            given.forEachEntry((header, value) -> {
                // A form that changes the case of a name also removes the stored spelling.
                String lower = header.toLowerCase(Locale.ROOT);
                if (!value.isNull() || !headers.has(lower)) {
                    headers.set(lower, value);
                }
            });
            JsonNode present = EndpointSettings.EVENT_HEADERS
                    .shownIn(sink.group().config().settings())
                    .orElseThrow();
            whole.set(name, MergePatch.applied(present, headers));
        }
        return change(whole, sink);
    }

    SinkService.Change change(ObjectNode request, StoredSink sink) {
        SinkType type = destinations.type(sink.type());
        ObjectNode body = normalized(type, request);
        for (String fixed : List.of("name", "type", "stream", "ordering", "key_columns")) {
            if (body.has(fixed) && !(fixed.equals("ordering") && sink.kind() == ConsumerKind.WEBHOOK)) {
                throw HttpFailure.invalid(
                        "the member '" + fixed + "' of a sink cannot be changed; create another sink");
            }
        }
        WebhookMembers members = RecordReader.readBeside(WebhookMembers.class, body, names(settingsOf(type)));
        GroupChange ofSettings = GroupMembers.change(
                SettingValues.read(GroupSettings.ALL, body),
                members.common.filter,
                destinations.codec(),
                sink.name(),
                Optional.of(sink.group()));
        GroupChange group = members.ordering
                .map(ordering -> OrderingChange.of(ofSettings, ordering))
                .orElse(ofSettings);
        GroupConfig stored = sink.group().config();
        KindSettings.checkChange(sink.kind(), sink.name(), stored, group.applyTo(stored));
        // A change of no part of a secret must not replace one that is unreadable.
        SettingValues values = SettingValues.read(type.allSettings(), body)
                .only(setting ->
                        !setting.isSecret() || !body.path(setting.name()).equals(body.objectNode()));
        return new SinkService.Change(sink.group().id(), group, values);
    }

    static List<Setting<?>> settingsOf(SinkType type) {
        return Setting.joined(type.allSettings(), type.groupSettings());
    }

    private static List<String> names(List<Setting<?>> settings) {
        return settings.stream().map(Setting::name).toList();
    }

    private static ObjectNode normalized(SinkType type, ObjectNode request) {
        if (request.has("visibility_timeout")) {
            throw HttpFailure.invalid("expected 'timeout', the time for a batch, instead of 'visibility_timeout'");
        }
        ObjectNode body = request.deepCopy();
        try {
            type.normalize(body);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(String.valueOf(e.getMessage()));
        }
        return body;
    }
}

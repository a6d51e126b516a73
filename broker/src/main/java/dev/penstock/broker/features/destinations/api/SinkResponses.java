package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.events.Offsets;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.destinations.SinkStatus;
import dev.penstock.broker.features.destinations.SinkTester;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.api.GroupResponses;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.streams.api.TransformMembers;
import dev.penstock.broker.http.Durations;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.Response;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Writes sinks, their types and the results of their tests as JSON. Stateless. */
final class SinkResponses {

    private SinkResponses() {}

    /** Writes the members of a sink. */
    static void write(
            JsonGenerator out, GroupDescription described, SinkStatus status, List<SinkType> types, FilterCheck check)
            throws IOException {
        GroupState group = described.group();
        SinkFields fields = SinkFields.of(group.config());
        out.writeStringField("name", group.name());
        out.writeStringField("type", fields.type());
        out.writeStringField("destination", status.address());
        out.writeObjectFieldStart("settings");
        for (SinkType type : types) {
            if (type.name().equals(fields.type())) {
                writeValues(out, type.settings(), fields.settings());
            }
        }
        writeValues(out, SinkSettings.SHARED, group.config().settings());
        out.writeEndObject();
        writeHealth(out, group.paused(), fields, status);
        out.writeStringField("stream", described.stream());
        out.writeStringField("ordering", GroupResponses.word(group.config().ordering()));
        TransformMembers.write(out, group.config());
        out.writeNumberField("backlog", described.backlog());
        out.writeNumberField("in_flight", group.leased());
        out.writeNumberField("delayed", group.delayed());
        out.writeNumberField("dead_letters", group.deadLetters());
        GroupResponses.writeWarnings(out, check, group, described.stream());
    }

    private static void writeValues(JsonGenerator out, List<Setting<?>> settings, TaggedFields stored)
            throws IOException {
        for (Setting<?> setting : settings) {
            Optional<JsonNode> value = setting.shownIn(stored);
            if (value.isPresent()) {
                out.writeObjectField(setting.name(), value.get());
            }
        }
    }

    private static void writeHealth(JsonGenerator out, boolean paused, SinkFields fields, SinkStatus status)
            throws IOException {
        boolean disabled = paused && !fields.disabled().isEmpty();
        out.writeStringField("state", disabled ? "disabled" : paused ? "paused" : "active");
        out.writeStringField("reason", unlessEmpty(disabled ? fields.disabled() : status.fault()));
        out.writeStringField("failure", unlessEmpty(status.hangs() ? SinkStatus.HANGS : status.failure()));
        out.writeStringField("failing_since", time(fields.failingSinceWallMillis()));
        out.writeStringField("paused_until", time(status.pausedUntilWallMillis()));
        if (fields.gap().isEmpty()) {
            out.writeNullField("gap");
            return;
        }
        out.writeObjectFieldStart("gap");
        out.writeStringField("offset", Offsets.format(fields.gap().get().offset()));
        out.writeStringField(
                "at", Instant.ofEpochMilli(fields.gap().get().wallMillis()).toString());
        out.writeEndObject();
    }

    static Response tested(SinkTester.Tested tested) {
        return Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeBooleanField("ok", tested.outcome().isAccepted());
            out.writeStringField("failure", unlessEmpty(tested.outcome().reason()));
            out.writeStringField("took", Durations.format(tested.millis()));
            out.writeStringField("destination", tested.address());
            out.writeEndObject();
        }));
    }

    static Response types(List<SinkType> types) {
        return Response.of(200, Response.JSON, Json.bytes(out -> {
            out.writeStartObject();
            out.writeArrayFieldStart("types");
            for (SinkType type : types) {
                out.writeStartObject();
                out.writeStringField("name", type.name());
                out.writeStringField("description", type.description());
                writeDefinitions(out, type.settings());
                out.writeEndObject();
            }
            out.writeEndArray();
            writeDefinitions(out, SinkSettings.SHARED);
            out.writeEndObject();
        }));
    }

    private static void writeDefinitions(JsonGenerator out, List<Setting<?>> settings) throws IOException {
        out.writeArrayFieldStart("settings");
        for (Setting<?> setting : settings) {
            ValueType<?> type = setting.type();
            out.writeStartObject();
            out.writeStringField("name", setting.name());
            out.writeStringField("description", setting.description());
            out.writeStringField("kind", type.argument().name().toLowerCase(Locale.ROOT));
            out.writeStringField("label", type.label());
            if (type.argument() == ValueType.Argument.WORD) {
                GroupResponses.writeTexts(out, "words", List.of(type.label().split("\\|", -1)));
            }
            if (setting.defaultJson().isPresent()) {
                out.writeObjectField("default", setting.defaultJson().get());
            }
            if (!setting.defaultMeaning().isEmpty()) {
                out.writeStringField("default_meaning", setting.defaultMeaning());
            }
            out.writeBooleanField("required", setting.isRequired());
            out.writeBooleanField("secret", setting.isSecret());
            out.writeEndObject();
        }
        out.writeEndArray();
    }

    private static @Nullable String unlessEmpty(String text) {
        return text.isEmpty() ? null : text;
    }

    private static @Nullable String time(long wallMillis) {
        return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis).toString();
    }
}

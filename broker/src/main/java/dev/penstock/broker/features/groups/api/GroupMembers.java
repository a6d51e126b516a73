package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.SettingCodec;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/**
 * The settings of a group that can be changed, as members of a request and of a response. A new group has the defaults,
 * changed by its request. Stateless.
 */
public final class GroupMembers {

    private GroupMembers() {}

    public static GroupChange read(JsonMembers members, SettingCodec codec, String name, Optional<GroupState> known) {
        return change(
                SettingValues.read(GroupSettings.ALL, members),
                members.any("filter").map(json -> FilterMembers.of(members)),
                codec,
                name,
                known);
    }

    /** @param known the group as it is now, if it exists */
    public static GroupChange change(
            SettingValues values,
            Optional<EventFilter> filter,
            SettingCodec codec,
            String name,
            Optional<GroupState> known) {
        GroupChange.Builder change = GroupSettings.releasedChange(values);
        filter.ifPresent(change::filter);
        TaggedFields stored = known.map(group -> group.config().settings()).orElse(TaggedFields.NONE);
        return change.build().withSettings(codec.change(values, GroupSettings.owner(name), stored));
    }

    static void write(JsonGenerator out, GroupConfig config) throws IOException {
        for (Map.Entry<String, JsonNode> setting : GroupSettings.shown(config).entrySet()) {
            out.writeObjectField(setting.getKey(), setting.getValue());
        }
        out.writeObjectFieldStart("filter");
        GroupResponses.writeTexts(out, "tables", config.filter().tables());
        GroupResponses.writeTexts(out, "actions", config.filter().actions());
        if (!config.filter().where().isEmpty()) {
            out.writeStringField("where", config.filter().where());
        }
        out.writeEndObject();
    }
}

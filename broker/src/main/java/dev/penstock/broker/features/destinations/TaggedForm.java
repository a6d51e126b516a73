package dev.penstock.broker.features.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Stores a sink among the tagged fields of its group, as {@link SinkFields} describes.
 *
 * @param cluster the id of the cluster
 */
record TaggedForm(SettingCodec codec, AppliedState state, String cluster) implements StoredForm {

    @Override
    public List<Setting<?>> settings(SinkType type) {
        return type.allSettings();
    }

    @Override
    public Optional<JsonNode> read(StoredSink sink, Setting<?> setting) {
        return SinkSettings.SHARED.contains(setting)
                ? codec.json(
                        setting,
                        GroupSettings.owner(sink.name()),
                        sink.group().config().settings())
                : codec.json(
                        setting, SinkFields.owner(sink.name()), sink.fields().settings());
    }

    /** A repeated request gives the same bytes, so that the state machine finds the same group. */
    @Override
    public Write create(SinkType type, SinkConfig sink, Optional<StoredSink> known) {
        GroupConfig stored = known.map(same -> same.group().config()).orElseGet(GroupConfig::defaults);
        TaggedFields own = TaggedFields.NONE.changedBy(own(sink.name(), sink.values(), stored));
        TaggedFields recorded = known.isPresent()
                ? SinkFields.recordedIn(stored)
                : SinkFields.originating(origin(sink.stream()))
                        .changedBy(SinkFields.belongingTo(cluster))
                        .changedBy(SinkFields.GUARD)
                        .changedBy(SinkFields.STRICT);
        TaggedFields fields =
                shared(sink.name(), sink.values(), stored).followedBy(SinkFields.storing(type.name(), own));
        return new Write(fields.followedBy(recorded), GroupParts.NONE, false);
    }

    @Override
    public Write change(StoredSink sink, SettingValues given) {
        TaggedFields before = sink.fields().settings();
        TaggedFields own = before.changedBy(own(sink.name(), given, sink.group().config()));
        TaggedFields fields = shared(sink.name(), given, sink.group().config());
        if (!own.equals(before)) {
            fields = fields.followedBy(SinkFields.storing(sink.type(), own)).followedBy(SinkFields.failingSince(0));
            if (given.all().keySet().stream()
                    .anyMatch(
                            setting -> setting.role() == Setting.Role.SERVER || setting.role() == Setting.Role.PLACE)) {
                fields = fields.followedBy(SinkFields.GUARD);
            }
        }
        return new Write(fields, GroupParts.NONE, true);
    }

    private TaggedFields own(String name, SettingValues values, GroupConfig stored) {
        return codec.change(
                values.only(setting -> !SinkSettings.SHARED.contains(setting)),
                SinkFields.owner(name),
                SinkFields.of(stored).settings());
    }

    private TaggedFields shared(String name, SettingValues values, GroupConfig stored) {
        return codec.change(values.only(SinkSettings.SHARED::contains), GroupSettings.owner(name), stored.settings());
    }

    /** A cluster that is set up again can have the same id and the same streams, but it reads from another slot. */
    private String origin(String stream) {
        try (MachineView view = state.openView()) {
            return view.stream(stream)
                    .flatMap(found -> view.source(found.id()))
                    .filter(source -> !source.systemId().isEmpty())
                    .map(source -> cluster + "/" + source.streamId() + "/" + source.systemId() + "/"
                            + source.consistentPoint())
                    .map(text -> UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)))
                    .orElseGet(UUID::randomUUID)
                    .toString();
        }
    }
}

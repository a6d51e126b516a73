package dev.penstock.broker.features.destinations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.settings.SecretUrl;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.sinks.types.settings.SealedFields;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.DestinationId;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.StoredForm;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.json.JsonSlice;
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
record TaggedForm(SinkType type, SettingCodec codec, AppliedState state, String cluster) implements StoredForm {

    /** The settings of the type and the sealed fields, which have a secret URL between them. */
    private record Split(TaggedFields own, SealedFields sealed) {}

    @Override
    public List<Setting<?>> settings(SinkType type) {
        return type.allSettings();
    }

    @Override
    public Optional<JsonNode> read(StoredSink sink, Setting<?> setting) {
        Optional<String> url = SecretUrl.canBeIn(setting)
                ? sealed(sink.name(), sink.group().config()).url(setting)
                : Optional.empty();
        return url.<JsonNode>map(TextNode::valueOf).or(() -> readUnsealed(sink, setting));
    }

    @Override
    public Optional<JsonNode> readUnsealed(StoredSink sink, Setting<?> setting) {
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
        Split split = split(
                TaggedFields.NONE.changedBy(own(sink.name(), sink.values(), stored)), sealed(sink.name(), stored));
        TaggedFields recorded = known.isPresent()
                ? SinkFields.recordedIn(stored)
                : SinkFields.originating(origin(sink.stream()))
                        .changedBy(SinkFields.belongingTo(cluster))
                        .changedBy(SinkFields.GUARD)
                        .changedBy(SinkFields.STRICT);
        TaggedFields fields = shared(sink.name(), sink.values(), stored)
                .followedBy(SinkFields.storing(type.name(), split.own))
                .followedBy(split.sealed.stored());
        return new Write(fields.followedBy(recorded), GroupParts.NONE, false);
    }

    @Override
    public Write change(StoredSink sink, SettingValues given) {
        TaggedFields before = sink.fields().settings();
        TaggedFields own = before.changedBy(own(sink.name(), given, sink.group().config()));
        SealedFields sealed = sealed(sink.name(), sink.group().config());
        // A password can be given again while the URL cannot be read.
        boolean concernsUrl = given.all().keySet().stream()
                .anyMatch(setting -> type.settings().contains(setting)
                        && (setting.role() != Setting.Role.HARMLESS || SecretUrl.canBeIn(setting)));
        Split after = concernsUrl ? split(withWholeUrl(own, sealed, given), sealed) : new Split(own, sealed);
        TaggedFields fields = shared(sink.name(), given, sink.group().config())
                .followedBy(SinkFields.storing(sink.type(), after.own)
                        .followedBy(after.sealed.stored())
                        .differingFrom(sink.group().config().settings()));
        // It is no change that a URL of an earlier release gets encrypted.
        if (!(sealed.hasUrl() ? after.own : own).equals(before)) {
            fields = fields.followedBy(SinkFields.failingSince(0));
            if (given.all().keySet().stream()
                    .anyMatch(
                            setting -> setting.role() == Setting.Role.SERVER || setting.role() == Setting.Role.PLACE)) {
                fields = fields.followedBy(SinkFields.GUARD);
            }
        }
        return new Write(fields, GroupParts.NONE, true);
    }

    private SealedFields sealed(String name, GroupConfig stored) {
        return SealedFields.of(codec, name, stored.settings());
    }

    /** No type has two. */
    private Optional<Setting<?>> urlSetting() {
        return type.settings().stream().filter(SecretUrl::canBeIn).findFirst();
    }

    private TaggedFields withWholeUrl(TaggedFields own, SealedFields sealed, SettingValues given) {
        TaggedFields url = urlSetting()
                .filter(setting -> !given.all().containsKey(setting))
                .flatMap(setting -> sealed.url(setting).map(whole -> field(setting, whole)))
                .orElse(TaggedFields.NONE);
        return own.changedBy(url.removing(DestinationId.TAG));
    }

    /** The digests of the whole settings are kept, so that the destination is the same one with and without encryption. */
    private Split split(TaggedFields whole, SealedFields before) {
        Optional<Setting<?>> setting = urlSetting().filter(one -> whole.has(one.tag()));
        String url =
                setting.map(one -> JsonSlice.of(whole.get(one.tag())).text()).orElse("");
        SealedFields sealed = before.withUrl(url);
        return sealed.hasUrl()
                ? new Split(
                        whole.changedBy(field(setting.orElseThrow(), SecretUrl.origin(url)))
                                .changedBy(DestinationId.of(type, whole).stored()),
                        sealed)
                : new Split(whole, sealed);
    }

    private static TaggedFields field(Setting<?> setting, String text) {
        return TaggedFields.NONE.with(
                setting.tag(), TextNode.valueOf(text).toString().getBytes(StandardCharsets.UTF_8));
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

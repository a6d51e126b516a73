package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.ValueType;
import dev.penstock.broker.features.groups.api.KindMembers;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.sinks.types.settings.SinkSettings;
import dev.penstock.sinks.types.spi.SinkType;
import java.util.List;
import java.util.Optional;

@JsonTypeName("SinkTypes")
@Doc("The types of sinks. Each also has those of these `settings` that its `shared_settings` names.")
record TypeList(@Safe List<Type> types, @Safe List<SinkSetting> settings) {

    @JsonTypeName("SinkType")
    record Type(
            @Safe String name,
            @Safe String description,
            @JsonUnwrapped KindMembers kind,
            @Safe List<SinkSetting> settings,
            @Safe List<String> sharedSettings) {}

    record SinkSetting(
            @Safe String name,
            @Safe String description,
            @Safe ValueType.Argument kind,
            @Safe String label,
            @Safe Optional<List<String>> words,
            @Safe @JsonProperty("default") Optional<JsonNode> defaultValue,
            @Safe Optional<String> defaultMeaning,
            @Safe boolean required,
            @Safe boolean secret) {}

    static TypeList of(List<SinkType> types) {
        return new TypeList(types.stream().map(TypeList::described).toList(), described(SinkSettings.SHARED));
    }

    private static Type described(SinkType type) {
        List<String> shared = type.allSettings().stream()
                .filter(setting -> !type.settings().contains(setting))
                .map(Setting::name)
                .toList();
        return new Type(
                type.name(), type.description(), KindMembers.of(type.kind()), described(type.settings()), shared);
    }

    private static List<SinkSetting> described(List<Setting<?>> settings) {
        return settings.stream().map(TypeList::described).toList();
    }

    private static SinkSetting described(Setting<?> setting) {
        ValueType<?> type = setting.type();
        Optional<List<String>> words = Optional.of(List.of(type.label().split("\\|", -1)))
                .filter(all -> type.argument() == ValueType.Argument.WORD);
        return new SinkSetting(
                setting.name(),
                setting.description(),
                type.argument(),
                type.label(),
                words,
                setting.defaultJson(),
                Optional.of(setting.defaultMeaning()).filter(text -> !text.isEmpty()),
                setting.isRequired(),
                setting.isSecret());
    }
}

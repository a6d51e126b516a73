package dev.penstock.base.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.model.TaggedFields;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The valid values that a request gives to settings. The value null stands for the default. Immutable. */
public final class SettingValues {

    public static final SettingValues NONE = new SettingValues(Map.of());

    private final Map<Setting<?>, JsonNode> given;

    /** @param given values that the readers of their settings accept */
    public SettingValues(Map<Setting<?>, JsonNode> given) {
        this.given = Collections.unmodifiableMap(given);
    }

    /** Ignores the members that are no settings. Throws {@link Refused} at the first invalid value. */
    public static SettingValues read(List<Setting<?>> settings, JsonNode object) {
        Map<Setting<?>, JsonNode> given = new LinkedHashMap<>();
        for (Setting<?> setting : settings) {
            if (object.has(setting.name())) {
                JsonNode value = object.get(setting.name());
                try {
                    given.put(setting, value.isNull() ? value : setting.canonical(value));
                } catch (IllegalArgumentException e) {
                    throw new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
                }
            }
        }
        return new SettingValues(given);
    }

    /** Reads plain Java values by their names, as {@link #read} does. */
    public static SettingValues of(List<Setting<?>> settings, Map<String, ?> values) {
        return read(settings, new ObjectMapper().valueToTree(values));
    }

    /** Returns the stored values or else the defaults, of settings that are no secrets. */
    public static SettingValues stored(List<Setting<?>> settings, TaggedFields fields) {
        Map<Setting<?>, JsonNode> values = new LinkedHashMap<>();
        settings.forEach(setting -> setting.shownIn(fields).ifPresent(value -> values.put(setting, value)));
        return new SettingValues(values);
    }

    /** Returns the value unless it is missing or null. */
    public <T> Optional<T> get(Setting<T> setting) {
        return Optional.ofNullable(given.get(setting))
                .filter(value -> !value.isNull())
                .map(setting::read);
    }

    /** Returns the value, or the default if the value is missing or null. The setting must have a default. */
    public <T> T getOrDefault(Setting<T> setting) {
        return get(setting).or(setting::defaultValue).orElseThrow();
    }

    public <T> SettingValues with(Setting<T> setting, T value) {
        Map<Setting<?>, JsonNode> more = new LinkedHashMap<>(given);
        more.put(setting, setting.type().writer().apply(value));
        return new SettingValues(more);
    }

    /** Returns a value as it is held, without checking it again. */
    public JsonNode json(Setting<?> setting) {
        return given.getOrDefault(setting, MissingNode.getInstance());
    }

    /** Returns the values of these settings in their order, with the default for each that is missing or null. */
    public SettingValues withDefaults(List<Setting<?>> settings) {
        Map<Setting<?>, JsonNode> all = new LinkedHashMap<>();
        for (Setting<?> setting : settings) {
            Optional.ofNullable(given.get(setting))
                    .filter(value -> !value.isNull())
                    .or(setting::defaultJson)
                    .ifPresent(value -> all.put(setting, value));
        }
        return new SettingValues(all);
    }

    /** Null restores the default of a tagged setting, and leaves any other as it is. */
    public SettingValues changedBy(SettingValues change) {
        Map<Setting<?>, JsonNode> both = new LinkedHashMap<>(given);
        both.putAll(change.only(
                        setting -> setting.isTagged() || !change.json(setting).isNull())
                .given);
        return new SettingValues(both);
    }

    public SettingValues only(Predicate<Setting<?>> wanted) {
        Map<Setting<?>, JsonNode> some = new LinkedHashMap<>(given);
        some.keySet().removeIf(wanted.negate());
        return new SettingValues(some);
    }

    public SettingValues withoutNulls() {
        Map<Setting<?>, JsonNode> named = new LinkedHashMap<>(given);
        named.values().removeIf(JsonNode::isNull);
        return new SettingValues(named);
    }

    /** Returns the JSON of each value, also of the secrets. */
    public Map<Setting<?>, JsonNode> all() {
        return given;
    }

    /** Returns the same by the names of the settings. */
    public Map<String, JsonNode> byName() {
        Map<String, JsonNode> named = new LinkedHashMap<>();
        given.forEach((setting, value) -> named.put(setting.name(), value));
        return named;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SettingValues that && given.equals(that.given);
    }

    @Override
    public int hashCode() {
        return given.hashCode();
    }
}

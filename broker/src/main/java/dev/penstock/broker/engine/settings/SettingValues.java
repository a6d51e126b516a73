package dev.penstock.broker.engine.settings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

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

    /** Returns the value unless it is missing or null. */
    public <T> Optional<T> get(Setting<T> setting) {
        return Optional.ofNullable(given.get(setting))
                .filter(value -> !value.isNull())
                .map(setting::read);
    }

    public <T> SettingValues with(Setting<T> setting, T value) {
        Map<Setting<?>, JsonNode> more = new LinkedHashMap<>(given);
        more.put(setting, setting.type().writer().apply(value));
        return new SettingValues(more);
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
}

package dev.penstock.broker.engine.settings;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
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

    /** The members of a JSON object. */
    public interface Members {
        /** Returns whether the member is there, also as null. */
        boolean has(String name);

        /** Returns the member unless it is missing or null. */
        Optional<JsonNode> any(String name);
    }

    public static final SettingValues NONE = new SettingValues(Map.of());

    private final Map<Setting<?>, JsonNode> given;

    /** @param given values that the readers of their settings accept */
    public SettingValues(Map<Setting<?>, JsonNode> given) {
        this.given = Collections.unmodifiableMap(given);
    }

    /** Throws {@link Refused} at the first invalid value. */
    public static SettingValues read(List<Setting<?>> settings, Members members) {
        Map<Setting<?>, JsonNode> given = new LinkedHashMap<>();
        for (Setting<?> setting : settings) {
            if (members.has(setting.name())) {
                try {
                    given.put(
                            setting,
                            members.any(setting.name()).map(setting::canonical).orElse(NullNode.getInstance()));
                } catch (IllegalArgumentException e) {
                    throw new Refused(ErrorCode.INVALID_REQUEST, String.valueOf(e.getMessage()));
                }
            }
        }
        return new SettingValues(given);
    }

    /** Reads the members of an object, and ignores those that are no settings. */
    public static SettingValues read(List<Setting<?>> settings, JsonNode object) {
        return read(settings, new Members() {
            @Override
            public boolean has(String name) {
                return object.has(name);
            }

            @Override
            public Optional<JsonNode> any(String name) {
                return Optional.ofNullable(object.get(name)).filter(value -> !value.isNull());
            }
        });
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

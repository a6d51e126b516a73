package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.ValueType.Argument;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Lets a list of settings stand among the members of a record: subclass a codec, and use it with {@code @JsonUnwrapped}. */
public final class SettingMembers {

    /** These types have no room for a text, so the scope {@code view} gets their values. */
    private static final Set<Argument> SAFE = Set.of(Argument.FLAG, Argument.INTEGER, Argument.DURATION, Argument.WORD);

    private SettingMembers() {}

    /** Returns the schema of a setting's values, without a description. */
    public static ObjectNode schemaOf(Setting<?> setting, Schemas schemas) {
        if (setting.equals(GroupSettings.TRANSFORM)) {
            return new TransformCodec().schema(schemas);
        }
        return switch (setting.type().argument()) {
            case DURATION -> schemas.of(Duration.class);
            case WORD -> Schemas.parse("type: string, " + setting.type().requestSchema());
            default -> Schemas.parse(setting.type().requestSchema());
        };
    }

    /** The settings of a request. */
    public static class Given implements Codec<SettingValues> {

        private final List<Setting<?>> settings;
        private final boolean isChange;

        /** @param isChange true if a missing setting keeps its value, and false if it gets its default */
        public Given(List<Setting<?>> settings, boolean isChange) {
            this.settings = settings;
            this.isChange = isChange;
        }

        @Override
        public ObjectNode schema(Schemas schemas) {
            ObjectNode object = Schemas.type("object");
            for (Setting<?> setting : settings) {
                ObjectNode schema = schemaOf(setting, schemas);
                String more = "";
                if (isChange && setting.isTagged() && !setting.isRequired()) {
                    schema = Schemas.nullable(schema);
                    more = " Null restores the default.";
                } else if (!isChange && setting.isRequired()) {
                    object.withArrayProperty("required").add(setting.name());
                } else if (!isChange && setting.defaultValue().isPresent()) {
                    more = " Default: " + setting.defaultInWords() + ".";
                }
                object.withObjectProperty("properties")
                        .set(setting.name(), schema.put("description", setting.description() + more));
            }
            return object;
        }

        @Override
        public SettingValues read(JsonNode object, String name) {
            return SettingValues.read(settings, object);
        }

        @Override
        public Collection<String> names(JsonNode object) {
            return settings.stream().map(Setting::name).toList();
        }
    }

    /** The settings of a response, by their names. */
    public static class Shown implements Codec<Map<String, JsonNode>> {

        private final List<Setting<?>> settings;
        private final Set<String> always;
        private final Set<String> safe;

        /**
         * @param always the settings that every response has
         * @param safe the settings that the scope {@code view} gets although they have text
         */
        public Shown(List<Setting<?>> settings, Set<String> always, Set<String> safe) {
            this.settings = settings;
            this.always = always;
            this.safe = safe;
        }

        @Override
        public ObjectNode schema(Schemas schemas) {
            ObjectNode object = Schemas.type("object");
            for (Setting<?> setting : settings) {
                ObjectNode schema = setting.isSecret()
                        ? Schemas.type("boolean").put("description", "True if this secret is set.")
                        : schemaOf(setting, schemas).put("description", setting.description());
                boolean isSafe = SAFE.contains(setting.type().argument()) || safe.contains(setting.name());
                object.withObjectProperty("properties").set(setting.name(), isSafe ? schemas.safe(schema) : schema);
                if (always.contains(setting.name())) {
                    object.withArrayProperty("required").add(setting.name());
                }
            }
            return object;
        }

        @Override
        public void write(Map<String, JsonNode> values, JsonGenerator out) throws IOException {
            for (Map.Entry<String, JsonNode> value : values.entrySet()) {
                out.writeFieldName(value.getKey());
                RecordWriter.write(out, value.getValue());
            }
        }
    }
}

package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.engine.settings.ValueType.Argument;
import dev.penstock.broker.expressions.transforms.Transform;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Lets a list of settings stand among the members of a record: subclass a codec, and use it with {@code @JsonUnwrapped}. */
public final class SettingMembers {

    /** These types have no room for a text, so the scope {@code view} gets their values. */
    private static final Set<Argument> SAFE =
            Set.of(Argument.FLAG, Argument.INTEGER, Argument.NUMBER, Argument.DURATION, Argument.WORD);

    private SettingMembers() {}

    /** Returns the schema of a setting's values. */
    public static ObjectNode schemaOf(Setting<?> setting, Schemas schemas) {
        ValueType.Schema schema = setting.type().schema();
        if (schema instanceof ValueType.OfType of) {
            // A transform lies below this package, so it cannot name its codec.
            return of.type() == Transform.class ? new TransformCodec().schema(schemas) : schemas.of(of.type());
        } else if (schema instanceof ValueType.OfMember of) {
            return schemas.object(of.record()).withObjectProperty("properties").withObjectProperty(of.name());
        }
        return Schemas.parse(((ValueType.Keywords) schema).yaml());
    }

    /** Returns a member of a request as a member of a resource file, with the same checks, description, default and schema. */
    public static Setting<JsonNode> of(Class<?> record, String name) {
        return of(record, name, UnaryOperator.identity());
    }

    /** @param canonical returns a valid value in the form in which it is compared */
    public static Setting<JsonNode> of(Class<?> record, String name, UnaryOperator<JsonNode> canonical) {
        RecordMember member = RecordMember.flattened(record).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
        ValueForm form = member.form();
        boolean isText = form.type() == String.class || form.type().isEnum();
        ValueType<JsonNode> type = new ValueType<>(
                (value, path) -> {
                    RecordReader.component(member, value, path);
                    return canonical.apply(value);
                },
                value -> value,
                new ValueType.OfMember(record, name),
                form.isFlag() ? Argument.FLAG : isText ? Argument.TEXT : Argument.JSON,
                "");
        Setting<JsonNode> setting = Member.of(
                name, type, member.annotation(Doc.class).map(Doc::value).orElse(""));
        return member.annotation(Default.class)
                .map(text -> setting.byDefault(RecordReader.fromText(member, form, text.value())))
                .orElse(setting);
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

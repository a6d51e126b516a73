package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.deser.DeserializationProblemHandler;
import tools.jackson.databind.deser.Deserializers;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.NopAnnotationIntrospector;
import tools.jackson.databind.jsontype.TypeDeserializer;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.type.ArrayType;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.AccessPattern;

/** Gives a copy of a mapper of Jackson 3 the rules for rows. {@link Jackson2Binding} does the same, so change both. Thread-safe. */
final class Jackson3Binding implements EventMapper.Binding {

    private final ObjectMapper mapper;

    private Jackson3Binding(ObjectMapper original) {
        // What suits the application's requests must not refuse a row, round a value or turn one into null.
        mapper = original.rebuild()
                .addModule(new Rules())
                .deactivateDefaultTyping()
                .withCoercionConfigDefaults(all -> all.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail))
                .enable(
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_INVALID_SUBTYPE,
                        DeserializationFeature.WRAP_EXCEPTIONS)
                .disable(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.UNWRAP_ROOT_VALUE,
                        DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT,
                        DeserializationFeature.ACCEPT_EMPTY_ARRAY_AS_NULL_OBJECT)
                .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS, JsonNodeFeature.READ_NULL_PROPERTIES)
                .disable(
                        EnumFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
                        EnumFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE,
                        JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .disable(MapperFeature.USE_GETTERS_AS_SETTERS)
                .build();
    }

    /** Takes an {@code Object}, so that the caller can be loaded without Jackson 3. */
    static EventMapper.Binding of(Object original) {
        return new Jackson3Binding((ObjectMapper) original);
    }

    @Override
    public Function<JsonNode, Object> reader(Type type) {
        JavaType target = mapper.constructType(type);
        try {
            LogicalType form = mapper._deserializationContext()
                    .findRootValueDeserializer(target)
                    .logicalType();
            if (form != null && form != LogicalType.POJO && form != LogicalType.Map) {
                throw RowMappingException.unusable(type, "expected a record, a class with properties or a Map");
            }
        } catch (JacksonException e) {
            throw RowMappingException.unusable(type, e.getOriginalMessage());
        }
        ObjectReader reader = mapper.readerFor(target);
        return columns -> {
            try {
                return reader.readValue(Jackson3.fromJackson2(columns));
            } catch (JacksonException e) {
                throw Jackson3Guard.misfit(e, Map.of());
            }
        };
    }

    private static final class Rules extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(SetupContext context) {
            context.addDeserializers(new OurTypes());
            context.addDeserializerModifier(new Jackson3Guard.Modifier());
            context.insertAnnotationIntrospector(new ReadOnlyIsRead());
            context.addHandler(new DeserializationProblemHandler() {
                @Override
                public Object handleWeirdStringValue(
                        DeserializationContext ignored, Class<?> type, String label, String message) {
                    return Scalars.constant(type, label).orElse(NOT_HANDLED);
                }
            });
        }
    }

    /** An id that the application's clients may not set is still a column, and would else stay null. */
    private static final class ReadOnlyIsRead extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonProperty.@Nullable Access findPropertyAccess(MapperConfig<?> config, Annotated member) {
            JsonProperty annotation = member.getAnnotation(JsonProperty.class);
            return annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY
                    ? JsonProperty.Access.READ_WRITE
                    : null;
        }
    }

    private static final class OurTypes extends Deserializers.Base {
        @Override
        public boolean hasDeserializerFor(DeserializationConfig config, Class<?> type) {
            return type == Column.class
                    || type == JsonNode.class
                    || Scalars.reader(type).isPresent();
        }

        @Override
        public @Nullable ValueDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription.Supplier description) {
            Class<?> raw = type.getRawClass();
            if (raw == Column.class) {
                return new Wrapper(type, null);
            }
            if (raw == JsonNode.class) {
                return new Value(raw, tree -> tree);
            }
            return Scalars.reader(raw).map(read -> new Value(raw, read)).orElse(null);
        }

        @Override
        public @Nullable ValueDeserializer<?> findArrayDeserializer(
                ArrayType type,
                DeserializationConfig config,
                BeanDescription.Supplier description,
                @Nullable TypeDeserializer elementTypes,
                @Nullable ValueDeserializer<?> elements) {
            return findBeanDeserializer(type, config, description);
        }
    }

    private static final class Value extends ValueDeserializer<Object> {
        private final Class<?> type;
        private final Function<JsonNode, @Nullable Object> read;

        Value(Class<?> type, Function<JsonNode, @Nullable Object> read) {
            this.type = type;
            this.read = read;
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) {
            return read.apply(Jackson3.toJackson2(context.readTree(parser)));
        }

        @Override
        public @Nullable Object getNullValue(DeserializationContext context) {
            return read.apply(NullNode.getInstance());
        }

        @Override
        public AccessPattern getNullAccessPattern() {
            return AccessPattern.DYNAMIC;
        }

        @Override
        public @Nullable Object getAbsentValue(DeserializationContext context) {
            return Scalars.unset(type);
        }

        @Override
        public LogicalType logicalType() {
            return LogicalType.OtherScalar;
        }
    }

    /** Reads a {@link Column}. */
    private static final class Wrapper extends ValueDeserializer<Object> {
        private final JavaType type;
        private final @Nullable ValueDeserializer<Object> content;

        Wrapper(JavaType type, @Nullable ValueDeserializer<Object> content) {
            this.type = type;
            this.content = content;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            return new Wrapper(type, context.findRootValueDeserializer(type.containedTypeOrUnknown(0)));
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) {
            if (parser.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)) {
                return getAbsentValue(context);
            }
            Object value = Objects.requireNonNull(content).deserialize(parser, context);
            return new Column<>(true, value);
        }

        @Override
        public Object getNullValue(DeserializationContext context) {
            return new Column<>(true, Objects.requireNonNull(content).getNullValue(context));
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            return new Column<>(false, null);
        }

        @Override
        public LogicalType logicalType() {
            return LogicalType.OtherScalar;
        }
    }
}

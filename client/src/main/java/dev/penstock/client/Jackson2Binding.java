package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.cfg.CoercionAction;
import com.fasterxml.jackson.databind.cfg.CoercionInputShape;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.Deserializers;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.type.ArrayType;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.AccessPattern;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Gives a copy of a mapper of Jackson 2 the rules for rows. {@link Jackson3Binding} does the same, so change both. Thread-safe. */
final class Jackson2Binding implements EventMapper.Binding {

    private final Copy mapper;

    Jackson2Binding(ObjectMapper original) {
        mapper = new Copy(original);
        mapper.registerModule(new Rules()).deactivateDefaultTyping().setNodeFactory(new TreeFactory());
        mapper.coercionConfigDefaults().setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail);
        // What suits the application's requests must not refuse a row, round a value or turn one into null.
        mapper.setConfig(mapper.getDeserializationConfig()
                .withFeatures(
                        DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS,
                        DeserializationFeature.FAIL_ON_INVALID_SUBTYPE,
                        DeserializationFeature.WRAP_EXCEPTIONS)
                .withoutFeatures(
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                        DeserializationFeature.FAIL_ON_IGNORED_PROPERTIES,
                        DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                        DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
                        DeserializationFeature.UNWRAP_ROOT_VALUE,
                        DeserializationFeature.ACCEPT_FLOAT_AS_INT,
                        DeserializationFeature.ACCEPT_EMPTY_STRING_AS_NULL_OBJECT,
                        DeserializationFeature.ACCEPT_EMPTY_ARRAY_AS_NULL_OBJECT,
                        DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_AS_NULL,
                        DeserializationFeature.READ_UNKNOWN_ENUM_VALUES_USING_DEFAULT_VALUE)
                .without(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                .with(JsonNodeFeature.READ_NULL_PROPERTIES)
                // Without the last two, a type that lacks its module is refused at once, and not with the first value.
                .without(
                        MapperFeature.USE_GETTERS_AS_SETTERS,
                        MapperFeature.REQUIRE_HANDLERS_FOR_JAVA8_TIMES,
                        MapperFeature.REQUIRE_HANDLERS_FOR_JAVA8_OPTIONALS));
    }

    @Override
    public Function<JsonNode, Object> reader(Type type) {
        JavaType target = mapper.constructType(type);
        try {
            LogicalType form = mapper.deserializer(target).logicalType();
            if (form != null && form != LogicalType.POJO && form != LogicalType.Map) {
                throw RowMappingException.unusable(type, "expected a record, a class with properties or a Map");
            }
        } catch (JsonMappingException e) {
            throw RowMappingException.unusable(type, e.getOriginalMessage());
        }
        ObjectReader reader = mapper.readerFor(target);
        return columns -> {
            try {
                return reader.readValue(columns);
            } catch (IOException e) {
                throw Jackson2Guard.misfit(e, Map.of());
            }
        };
    }

    /** The method {@code copy} refuses a subclass that does not override it, as an application may have. */
    private static final class Copy extends ObjectMapper {
        private static final long serialVersionUID = 1L;

        Copy(ObjectMapper original) {
            super(original);
        }

        JsonDeserializer<Object> deserializer(JavaType type) throws JsonMappingException {
            return createDeserializationContext(null, getDeserializationConfig())
                    .findRootValueDeserializer(type);
        }
    }

    private static final class Rules extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(SetupContext context) {
            context.addDeserializers(new OurTypes());
            context.addBeanDeserializerModifier(new Jackson2Guard.Modifier());
            context.insertAnnotationIntrospector(new ReadOnlyIsRead());
            context.addDeserializationProblemHandler(new DeserializationProblemHandler() {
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
        public JsonProperty.@Nullable Access findPropertyAccess(Annotated member) {
            JsonProperty annotation = member.getAnnotation(JsonProperty.class);
            return annotation != null && annotation.access() == JsonProperty.Access.READ_ONLY
                    ? JsonProperty.Access.READ_WRITE
                    : null;
        }
    }

    private static final class OurTypes extends Deserializers.Base {
        @Override
        public @Nullable JsonDeserializer<?> findBeanDeserializer(
                JavaType type, DeserializationConfig config, BeanDescription description) {
            Class<?> raw = type.getRawClass();
            if (raw == Column.class || raw == Optional.class) {
                return new Wrapper(type, null);
            }
            if (raw.getName().equals("tools.jackson.databind.JsonNode")) {
                return new Value(raw, Jackson3::fromJackson2);
            }
            return Scalars.reader(raw).map(read -> new Value(raw, read)).orElse(null);
        }

        @Override
        public @Nullable JsonDeserializer<?> findArrayDeserializer(
                ArrayType type,
                DeserializationConfig config,
                BeanDescription description,
                @Nullable TypeDeserializer elementTypes,
                @Nullable JsonDeserializer<?> elements) {
            return findBeanDeserializer(type, config, description);
        }
    }

    private static final class Value extends JsonDeserializer<Object> {
        private final Class<?> type;
        private final Function<JsonNode, @Nullable Object> read;

        Value(Class<?> type, Function<JsonNode, @Nullable Object> read) {
            this.type = type;
            this.read = read;
        }

        @Override
        public @Nullable Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            return read.apply(context.readTree(parser));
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

    /** Reads a {@link Column}, or an {@link Optional}, for which Jackson 2 would need a module. */
    private static final class Wrapper extends JsonDeserializer<Object> implements ContextualDeserializer {
        private final JavaType type;
        private final @Nullable JsonDeserializer<Object> content;

        Wrapper(JavaType type, @Nullable JsonDeserializer<Object> content) {
            this.type = type;
            this.content = content;
        }

        @Override
        public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
                throws JsonMappingException {
            return new Wrapper(type, context.findRootValueDeserializer(type.containedTypeOrUnknown(0)));
        }

        @Override
        public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
            if (parser.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)) {
                return getAbsentValue(context);
            }
            Object value = Objects.requireNonNull(content).deserialize(parser, context);
            return type.hasRawClass(Column.class) ? new Column<>(true, value) : Optional.ofNullable(value);
        }

        @Override
        public Object getNullValue(DeserializationContext context) throws JsonMappingException {
            return type.hasRawClass(Column.class)
                    ? new Column<>(true, Objects.requireNonNull(content).getNullValue(context))
                    : Optional.empty();
        }

        @Override
        public Object getAbsentValue(DeserializationContext context) {
            return type.hasRawClass(Column.class) ? new Column<>(false, null) : Optional.empty();
        }

        @Override
        public LogicalType logicalType() {
            return LogicalType.OtherScalar;
        }
    }
}

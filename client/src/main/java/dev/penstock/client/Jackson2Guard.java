package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.exc.ValueInstantiationException;
import com.fasterxml.jackson.databind.introspect.AnnotatedMember;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.type.LogicalType;
import com.fasterxml.jackson.databind.util.NameTransformer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Stands before the deserializer of one of the user's types, and gives it an object only if that has a column for each property. {@link Jackson3Guard}
 * does the same, so change both. Immutable.
 */
final class Jackson2Guard extends DelegatingDeserializer {
    private static final long serialVersionUID = 1L;

    private final transient Shape shape;

    private Jackson2Guard(JsonDeserializer<?> bean, Shape shape) {
        super(bean);
        this.shape = shape;
    }

    @Override
    protected JsonDeserializer<?> newDelegatingInstance(JsonDeserializer<?> bean) {
        return new Jackson2Guard(bean, shape);
    }

    /** Jackson itself would report a type that it cannot make only with the first value. */
    @Override
    public JsonDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property)
            throws JsonMappingException {
        Optional<String> defect = shape.defect();
        if (defect.isPresent() && (property == null || property.getAnnotation(JsonTypeInfo.class) == null)) {
            context.reportBadDefinition(shape.type(), defect.get());
        }
        return super.createContextual(context, property);
    }

    @Override
    @SuppressWarnings("unchecked") // the signature is Jackson's
    public JsonDeserializer<Object> unwrappingDeserializer(NameTransformer names) {
        return new Jackson2Guard(
                ((JsonDeserializer<Object>) _delegatee).unwrappingDeserializer(names), shape.renamed(names::transform));
    }

    @Override
    public LogicalType logicalType() {
        return shape.creation() == Shape.Creation.FROM_SINGLE_VALUE ? LogicalType.OtherScalar : LogicalType.POJO;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        // A subtype gets its object after the name of the type was read from it.
        if (!parser.isExpectedStartObjectToken()
                && !parser.hasToken(JsonToken.FIELD_NAME)
                && !parser.hasToken(JsonToken.END_OBJECT)) {
            return super.deserialize(parser, context);
        }
        ObjectNode object = context.getNodeFactory().objectNode();
        JsonNode given = parser.hasToken(JsonToken.END_OBJECT) ? object : context.readTree(parser);
        Map<String, String> columns = shape.columns(given::has);
        object.setAll((ObjectNode) given);
        object.remove(columns.values());
        for (Shape.Member member : shape.members()) {
            String column = columns.get(member.property());
            object.set(member.property(), column == null ? object.pojoNode(Shape.Marker.ABSENT) : given.get(column));
        }
        try (JsonParser complete = object.traverse(parser.getCodec())) {
            complete.nextToken();
            return super.deserialize(complete, context);
        } catch (JsonMappingException e) {
            throw misfit(e, columns);
        }
    }

    /** @param columns the column of each property of the object that was read */
    static Misfit misfit(IOException failure, Map<String, String> columns) {
        StringBuilder steps = new StringBuilder();
        if (failure instanceof JsonMappingException located) {
            for (JsonMappingException.Reference step : located.getPath()) {
                steps.append(Misfit.step(step.getFieldName(), step.getIndex(), steps.isEmpty() ? columns : Map.of()));
            }
        }
        Class<?> target = failure instanceof MismatchedInputException input ? input.getTargetType() : null;
        return Misfit.of(failure, target, failure instanceof ValueInstantiationException)
                .below(steps.toString());
    }

    /** Puts a guard before each deserializer that Jackson makes from the properties of a type. */
    static final class Modifier extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription type, JsonDeserializer<?> deserializer) {
            boolean hasSubtypes = type.getClassAnnotations().has(JsonTypeInfo.class);
            if (deserializer instanceof BeanDeserializerBase bean) {
                Shape.Creation creation = creation(bean.getValueInstantiator());
                boolean isOpen = hasSubtypes
                        || type.findAnySetterAccessor() != null
                        || type.findProperties().stream().anyMatch(one -> isUnwrapped(config, one.getPrimaryMember()));
                return new Jackson2Guard(
                        bean, new Shape(bean.handledType(), creation, isOpen, members(config, type, bean)));
            }
            return deserializer instanceof AbstractDeserializer && !hasSubtypes
                    ? new Jackson2Guard(
                            deserializer, new Shape(type.getBeanClass(), Shape.Creation.IMPOSSIBLE, false, List.of()))
                    : deserializer;
        }

        /** The members of such a property are columns of the same object, and its own guard checks them. */
        private static boolean isUnwrapped(DeserializationConfig config, @Nullable AnnotatedMember member) {
            return member != null && config.getAnnotationIntrospector().findUnwrappingNameTransformer(member) != null;
        }

        private static Shape.Creation creation(ValueInstantiator maker) {
            if (maker.canCreateUsingDelegate()) {
                return Shape.Creation.DELEGATED;
            }
            if (maker.canCreateFromObjectWith() || maker.canCreateUsingDefault()) {
                return Shape.Creation.FROM_MEMBERS;
            }
            return maker.canInstantiate() ? Shape.Creation.FROM_SINGLE_VALUE : Shape.Creation.IMPOSSIBLE;
        }

        private static List<Shape.Member> members(
                DeserializationConfig config, BeanDescription type, BeanDeserializerBase bean) {
            Set<String> ignored = type.getIgnoredPropertyNames();
            List<Shape.Member> members = new ArrayList<>();
            bean.properties().forEachRemaining(property -> {
                Optional<String> inJava = type.findProperties().stream()
                        .filter(found -> found.getName().equals(property.getName()) && !found.isExplicitlyNamed())
                        .map(BeanPropertyDefinition::getInternalName)
                        .findFirst();
                if (!ignored.contains(inJava.orElse(property.getName()))
                        && !property.isIgnorable()
                        && property.getInjectableValueId() == null
                        && !isUnwrapped(config, property.getMember())) {
                    Stream<String> aliases =
                            property.findAliases(config).stream().map(PropertyName::getSimpleName);
                    members.add(Shape.Member.of(
                            property.getName(),
                            inJava,
                            aliases,
                            property.getType().getRawClass()));
                }
            });
            return members;
        }
    }
}

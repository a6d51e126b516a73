package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.PropertyName;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.AbstractDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.ValueInstantiator;
import tools.jackson.databind.deser.bean.BeanDeserializerBase;
import tools.jackson.databind.deser.std.DelegatingDeserializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.ValueInstantiationException;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.BeanPropertyDefinition;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.type.LogicalType;
import tools.jackson.databind.util.NameTransformer;

/**
 * Stands before the deserializer of one of the user's types, and gives it an object only if that has a column for each property. {@link Jackson2Guard}
 * does the same, so change both. Immutable.
 */
final class Jackson3Guard extends DelegatingDeserializer {
    private final Shape shape;

    private Jackson3Guard(ValueDeserializer<?> bean, Shape shape) {
        super(bean);
        this.shape = shape;
    }

    @Override
    protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> bean) {
        return new Jackson3Guard(bean, shape);
    }

    /** Jackson itself would report a type that it cannot make only with the first value. */
    @Override
    public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
        Optional<String> defect = shape.defect();
        if (defect.isPresent() && (property == null || property.getAnnotation(JsonTypeInfo.class) == null)) {
            context.reportBadDefinition(shape.type(), defect.get());
        }
        return super.createContextual(context, property);
    }

    @Override
    public ValueDeserializer<Object> unwrappingDeserializer(DeserializationContext context, NameTransformer names) {
        return new Jackson3Guard(_delegatee.unwrappingDeserializer(context, names), shape.renamed(names::transform));
    }

    /** Jackson would else give an unwrapped value only the columns that have the very names of its properties. */
    @Override
    public boolean hasAnySetter() {
        return true;
    }

    @Override
    public LogicalType logicalType() {
        return shape.creation() == Shape.Creation.FROM_SINGLE_VALUE ? LogicalType.OtherScalar : LogicalType.POJO;
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context) {
        // A subtype gets its object after the name of the type was read from it.
        if (!parser.isExpectedStartObjectToken()
                && !parser.hasToken(JsonToken.PROPERTY_NAME)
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
        try (JsonParser complete = object.traverse(context)) {
            complete.nextToken();
            return super.deserialize(complete, context);
        } catch (JacksonException e) {
            throw misfit(e, columns);
        }
    }

    /** @param columns the column of each property of the object that was read */
    static Misfit misfit(JacksonException failure, Map<String, String> columns) {
        StringBuilder steps = new StringBuilder();
        for (JacksonException.Reference step : failure.getPath()) {
            steps.append(Misfit.step(step.getPropertyName(), step.getIndex(), steps.isEmpty() ? columns : Map.of()));
        }
        Class<?> target = failure instanceof MismatchedInputException input ? input.getTargetType() : null;
        return Misfit.of(failure, target, failure instanceof ValueInstantiationException)
                .below(steps.toString());
    }

    /** Puts a guard before each deserializer that Jackson makes from the properties of a type. */
    static final class Modifier extends ValueDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public ValueDeserializer<?> modifyDeserializer(
                DeserializationConfig config, BeanDescription.Supplier description, ValueDeserializer<?> deserializer) {
            BeanDescription type = description.get();
            boolean hasSubtypes = type.getClassAnnotations().has(JsonTypeInfo.class);
            if (deserializer instanceof BeanDeserializerBase bean) {
                Shape.Creation creation = creation(bean.getValueInstantiator());
                boolean isOpen = hasSubtypes
                        || type.findAnySetterAccessor() != null
                        || type.findProperties().stream().anyMatch(one -> isUnwrapped(config, one.getPrimaryMember()));
                return new Jackson3Guard(
                        bean, new Shape(bean.handledType(), creation, isOpen, members(config, type, bean)));
            }
            return deserializer instanceof AbstractDeserializer && !hasSubtypes
                    ? new Jackson3Guard(
                            deserializer, new Shape(type.getBeanClass(), Shape.Creation.IMPOSSIBLE, false, List.of()))
                    : deserializer;
        }

        /** The members of such a property are columns of the same object, and its own guard checks them. */
        private static boolean isUnwrapped(DeserializationConfig config, @Nullable AnnotatedMember member) {
            return member != null
                    && config.getAnnotationIntrospector().findUnwrappingNameTransformer(config, member) != null;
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

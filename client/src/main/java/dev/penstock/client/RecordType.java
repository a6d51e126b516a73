package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** What reflection says about one of the user's records. Immutable. */
record RecordType(Constructor<?> constructor, List<Component> components) {

    /** @param columns the names that its column may have; the first that a row has counts */
    record Component(List<String> columns, Type type) {}

    private static final ClassValue<RecordType> KNOWN = new ClassValue<>() {
        @Override
        protected RecordType computeValue(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return new RecordType(
                        constructor,
                        Arrays.stream(components).map(RecordType::component).toList());
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("expected a canonical constructor in " + type.getName(), e);
            }
        }
    };

    static RecordType of(Class<?> type) {
        return KNOWN.get(type);
    }

    /** Throws what the constructor throws. */
    Object create(List<?> values) {
        try {
            return constructor.newInstance(values.toArray());
        } catch (ReflectiveOperationException e) {
            if (e instanceof InvocationTargetException && e.getCause() instanceof RuntimeException refusal) {
                throw refusal;
            }
            throw new IllegalStateException("cannot call " + constructor, e);
        }
    }

    private static Component component(RecordComponent component) {
        JsonProperty named = component.getAccessor().getAnnotation(JsonProperty.class);
        String snakeCase =
                component.getName().replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
        List<String> columns = named == null || named.value().isEmpty()
                ? Stream.of(component.getName(), snakeCase).distinct().toList()
                : List.of(named.value());
        return new Component(columns, component.getGenericType());
    }
}

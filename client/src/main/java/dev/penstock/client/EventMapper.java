package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Maps the parts of an event to your types with Jackson. Jackson makes the objects, so its annotations and modules apply. This class adds two things:
 * it reads the values of Postgres exactly, and it throws a {@link RowMappingException} where Jackson would make null or 0 of an absent column.
 * Thread-safe.
 */
public final class EventMapper {

    /** A copy of a mapper that has our rules. Jackson 2 and 3 share no types but their annotations. */
    interface Binding {
        /**
         * Returns a reader that throws only {@link Misfit}.
         *
         * @throws RowMappingException if no object can become this type
         */
        Function<JsonNode, Object> reader(Type type);
    }

    /** Most programs never map a row, so the mapper is made at its first use. */
    private static final class Standard {
        static final EventMapper MAPPER =
                using(JsonMapper.builder().findAndAddModules().build());
    }

    private final Binding binding;
    private final Map<Type, Function<JsonNode, Object>> readers = new ConcurrentHashMap<>();

    private EventMapper(Binding binding) {
        this.binding = binding;
    }

    /** Returns the mapper of {@link Event#row(Class)}, which is Jackson 2 with the modules that are on the class path. */
    public static EventMapper standard() {
        return Standard.MAPPER;
    }

    /** @param jackson an {@code ObjectMapper} of Jackson 2 or 3. It is copied, and stays as it is. */
    public static EventMapper using(Object jackson) {
        if (jackson instanceof ObjectMapper second) {
            return new EventMapper(new Jackson2Binding(second));
        }
        for (Class<?> type = jackson.getClass(); type != null; type = type.getSuperclass()) {
            if (type.getName().equals("tools.jackson.databind.ObjectMapper")) {
                return new EventMapper(Jackson3Binding.of(jackson));
            }
        }
        throw new IllegalArgumentException("expected an ObjectMapper of Jackson 2 or 3, but got a "
                + jackson.getClass().getName());
    }

    /**
     * Returns a function that maps the row of an event to this type, which may be generic. Call it when your program starts.
     *
     * @throws RowMappingException if no row can become this type
     */
    public Function<Event, Object> rows(Type type) {
        Function<JsonNode, Object> reader = reader(type);
        return event -> new RowMapping(event, RowMapping.Part.ROW).map(reader);
    }

    /** Maps the row, as {@link Event#row(Class)} does. */
    public <T> T row(Event event, Class<T> type, Class<?>... typeArguments) {
        return map(event, RowMapping.Part.ROW, type, typeArguments);
    }

    /** Maps the old values, as {@link Event#changes(Class)} does. */
    public <T> T changes(Event event, Class<T> type, Class<?>... typeArguments) {
        return map(event, RowMapping.Part.CHANGES, type, typeArguments);
    }

    /** Maps the key, as {@link Event#key(Class)} does. */
    public <T> T key(Event event, Class<T> type, Class<?>... typeArguments) {
        return map(event, RowMapping.Part.KEY, type, typeArguments);
    }

    /** Maps the message of a format or a body, as {@link Event#body(Class)} does. */
    public <T> T body(Event event, Class<T> type, Class<?>... typeArguments) {
        return map(event, RowMapping.Part.BODY, type, typeArguments);
    }

    private <T> T map(Event event, RowMapping.Part part, Class<T> type, Class<?>[] arguments) {
        Type whole = arguments.length == 0 ? type : new Generic(type, List.of(arguments));
        return type.cast(new RowMapping(event, part).map(reader(whole)));
    }

    private Function<JsonNode, Object> reader(Type type) {
        return readers.computeIfAbsent(type, binding::reader);
    }

    private record Generic(Class<?> type, List<Class<?>> arguments) implements ParameterizedType {
        @Override
        public Type[] getActualTypeArguments() {
            return arguments.toArray(Type[]::new);
        }

        @Override
        public Type getRawType() {
            return type;
        }

        @Override
        public @Nullable Type getOwnerType() {
            return type.getDeclaringClass();
        }

        @Override
        public String getTypeName() {
            return type.getTypeName();
        }
    }
}

package dev.penstock.broker.http.bind;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A component of a record as a member of a JSON object. Reading, writing and schemas all follow it. */
record RecordMember(String name, RecordComponent component, ValueForm form, Optional<Codec<Object>> codec) {

    private static final ClassValue<List<RecordMember>> MEMBERS = new ClassValue<>() {
        @Override
        protected List<RecordMember> computeValue(Class<?> type) {
            if (!type.isRecord()) {
                throw new IllegalArgumentException("expected a record or a codec for " + type);
            }
            return Stream.of(type.getRecordComponents()).map(RecordMember::of).toList();
        }
    };

    /** Every receive and acknowledgement creates two records, so their constructors are looked up once. */
    private static final ClassValue<Constructor<?>> CONSTRUCTORS = new ClassValue<>() {
        @Override
        protected Constructor<?> computeValue(Class<?> type) {
            Stream<RecordComponent> components = type.isRecord() ? Stream.of(type.getRecordComponents()) : Stream.of();
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        components.map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                return constructor;
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException("expected a constructor without parameters in " + type, e);
            }
        }
    };

    /** Returns the members with those of the unwrapped records in their places. */
    static List<RecordMember> flattened(Class<?> type) {
        List<RecordMember> all = new ArrayList<>();
        for (RecordMember member : allOf(type)) {
            all.addAll(
                    member.codec.isEmpty() && member.isUnwrapped() ? flattened(member.form.type()) : List.of(member));
        }
        return all;
    }

    static List<RecordMember> allOf(Class<?> type) {
        return MEMBERS.get(type);
    }

    private static RecordMember of(RecordComponent component) {
        JsonProperty named = component.getAccessor().getAnnotation(JsonProperty.class);
        String name = named == null
                ? component.getName().replaceAll("([A-Z])", "_$1").toLowerCase(Locale.ROOT)
                : named.value();
        ValueForm form = ValueForm.of(component.getAnnotatedType());
        Class<?> value = form.isList() ? form.item().orElseThrow().type() : form.type();
        return new RecordMember(name, component, form, codecOf(component).or(() -> codecOf(value)));
    }

    @SuppressWarnings("unchecked") // An annotation cannot tie the type of its codec to that of its component.
    static Optional<Codec<Object>> codecOf(AnnotatedElement element) {
        return Optional.ofNullable(element.getAnnotation(As.class)).map(as -> (Codec<Object>) create(as.value()));
    }

    /** Calls the canonical constructor of a record, or else the one without parameters. What it throws is thrown as it is. */
    static <T> T create(Class<T> type, @Nullable Object... values) {
        try {
            return type.cast(CONSTRUCTORS.get(type).newInstance(values));
        } catch (ReflectiveOperationException e) {
            throw e.getCause() instanceof RuntimeException refusal
                    ? refusal
                    : new IllegalStateException("cannot create " + type, e);
        }
    }

    <A extends Annotation> Optional<A> annotation(Class<A> type) {
        // Jackson's annotations are older than records, so the compiler puts them on the accessor.
        return Optional.ofNullable(component.getAnnotation(type))
                .or(() -> Optional.ofNullable(component.getAccessor().getAnnotation(type)));
    }

    boolean isUnwrapped() {
        return annotation(JsonUnwrapped.class).isPresent();
    }

    boolean isAlwaysWritten() {
        return component.getType() != Optional.class
                && component.getType() != Patch.class
                && annotation(JsonInclude.class).isEmpty();
    }

    boolean isRequired() {
        return isAlwaysWritten()
                && !form.isNullable()
                && annotation(Default.class).isEmpty();
    }
}

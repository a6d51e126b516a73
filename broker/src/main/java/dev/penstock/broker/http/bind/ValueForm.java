package dev.penstock.broker.http.bind;

import java.lang.reflect.AnnotatedParameterizedType;
import java.lang.reflect.AnnotatedType;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The type of a value, with the annotations that stand on it.
 *
 * @param item the form of the values in an {@code Optional}, a {@link Patch}, a list or a map
 * @param words empty unless the value is one of some words
 */
record ValueForm(
        Class<?> type, Optional<ValueForm> item, Optional<Range> range, List<String> words, boolean isNullable) {

    static ValueForm of(Class<?> type) {
        List<String> words = type.isEnum()
                ? Stream.of(type.getEnumConstants()).map(ValueForm::word).toList()
                : List.of();
        return new ValueForm(type, Optional.empty(), Optional.empty(), words, false);
    }

    /** The annotations of an {@code Optional} or a {@link Patch} apply to its value, whose form this returns. */
    static ValueForm of(AnnotatedType declared) {
        Class<?> type = (Class<?>)
                (declared.getType() instanceof ParameterizedType generic ? generic.getRawType() : declared.getType());
        ValueForm form = of(type);
        if (declared instanceof AnnotatedParameterizedType generic) {
            AnnotatedType[] arguments = generic.getAnnotatedActualTypeArguments();
            if (type == Optional.class || type == Patch.class) {
                form = of(arguments[0]);
            } else if (type == List.class || Map.class.isAssignableFrom(type)) {
                form = new ValueForm(
                        type, Optional.of(of(arguments[arguments.length - 1])), Optional.empty(), List.of(), false);
            }
        }
        Words words = declared.getAnnotation(Words.class);
        return new ValueForm(
                form.type,
                form.item,
                Optional.ofNullable(declared.getAnnotation(Range.class)).or(form::range),
                words == null ? form.words : List.of(words.value()),
                type == Patch.class || declared.isAnnotationPresent(Nullable.class));
    }

    static String word(Object constant) {
        return ((Enum<?>) constant).name().toLowerCase(Locale.ROOT);
    }

    boolean isList() {
        return type == List.class;
    }

    boolean isInt() {
        return type == int.class || type == Integer.class;
    }

    boolean isWholeNumber() {
        return isInt() || type == long.class || type == Long.class;
    }

    boolean isFlag() {
        return type == boolean.class || type == Boolean.class;
    }

    long min() {
        return range.map(Range::min).orElse(0L);
    }

    long max() {
        return Math.min(range.map(Range::max).orElse(Long.MAX_VALUE), isInt() ? Integer.MAX_VALUE : Long.MAX_VALUE);
    }

    boolean admits(long amount) {
        return amount >= min() && amount <= max();
    }

    /** Returns the limits of a length for a message, such as "at most 5 "; empty if there are none. */
    String lengthInWords() {
        if (max() == Long.MAX_VALUE) {
            return min() == 0 ? "" : "at least " + min() + " ";
        }
        return (min() == 0 ? "at most " : min() + " to ") + max() + " ";
    }
}

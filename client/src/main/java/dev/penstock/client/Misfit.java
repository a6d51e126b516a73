package dev.penstock.client;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Says why a value cannot be mapped, while the failure passes from the value up to its row. It takes the place of Jackson's exceptions, because
 * their messages quote values. Immutable.
 */
final class Misfit extends RuntimeException {
    private static final long serialVersionUID = 1L;

    sealed interface Reason {}

    /** @param problem continues a sentence that begins with the path of the value */
    record Unfit(String problem) implements Reason {}

    /** An object has none of the columns from which a member of the type could come. */
    record Absent(Class<?> type, List<String> columns) implements Reason {}

    /** The constructor of the user's type has thrown this. */
    record Thrown(RuntimeException exception) implements Reason {}

    private final String path;
    private final transient Reason reason;

    Misfit(Reason reason) {
        this("", reason);
    }

    private Misfit(String path, Reason reason) {
        super(null, null, false, false);
        this.path = path;
        this.reason = reason;
    }

    static Misfit unfit(String problem) {
        return new Misfit(new Unfit(problem));
    }

    /**
     * Explains an exception of Jackson.
     *
     * @param target the type for which the input had the wrong form, if that is the failure
     * @param inConstructor whether a constructor or a factory has thrown the cause
     */
    static Misfit of(Exception failure, @Nullable Class<?> target, boolean inConstructor) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
            if (cause instanceof Misfit ours) {
                return ours;
            }
            if (inConstructor && cause instanceof RuntimeException thrown) {
                return new Misfit(new Thrown(thrown));
            }
        }
        return unfit(problem(failure, cause, target));
    }

    private static String problem(Exception failure, Throwable cause, @Nullable Class<?> target) {
        if (failure.getClass().getSimpleName().matches(".*InvalidNullException|MissingKotlinParameterException")) {
            return "is NULL, which its type does not allow";
        }
        if (target == null) {
            return "was refused with a " + cause.getClass().getName();
        }
        if (target.isArray() || Collection.class.isAssignableFrom(target)) {
            return "is no array";
        }
        String unfit = "does not fit " + target.getSimpleName();
        if (target.isEnum()) {
            return unfit + ", which takes the label of one of " + Arrays.toString(target.getEnumConstants());
        }
        return target.isRecord() || Map.class.isAssignableFrom(target) ? unfit + ", which takes an object" : unfit;
    }

    /** Returns a step of Jackson's path. A name that is no property of {@code columns} is the key of a map, which is a value and so stays hidden. */
    static String step(@Nullable String name, int index, Map<String, String> columns) {
        return name == null ? "[" + index + "]" : "." + columns.getOrDefault(name, "*");
    }

    /** Returns the same failure, as seen from the object or array that has the value. A step is {@code .name} or {@code [1]}. */
    Misfit below(String steps) {
        return new Misfit(steps + path, reason);
    }

    /** Returns a path such as {@code items[1].id}, which is empty for the row itself. */
    String path() {
        return path.startsWith(".") ? path.substring(1) : path;
    }

    Reason reason() {
        return reason;
    }
}

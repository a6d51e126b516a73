package dev.penstock.broker.http.bind;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A member that is missing, null or has a value. */
public record Patch<T>(boolean isGiven, Optional<T> value) {

    public static <T> Patch<T> missing() {
        return new Patch<>(false, Optional.empty());
    }

    public static <T> Patch<T> of(@Nullable T value) {
        return new Patch<>(true, Optional.ofNullable(value));
    }
}

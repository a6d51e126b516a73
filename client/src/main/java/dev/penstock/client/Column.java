package dev.penstock.client;

import org.jspecify.annotations.Nullable;

/**
 * The type for a component of a record whose column an event may lack, such as a large value that an update did not change.
 * A column that is NULL is present.
 */
public record Column<T>(boolean isPresent, @Nullable T value) {

    /** Returns null for NULL. Throws {@link RowMappingException} if the event lacks the column. */
    @Override
    public @Nullable T value() {
        if (!isPresent) {
            throw new RowMappingException("the event lacks this column; test isPresent() first");
        }
        return value;
    }

    /** Returns the value, or {@code ifAbsent} if the event lacks the column. */
    public @Nullable T orElse(@Nullable T ifAbsent) {
        return isPresent ? value : ifAbsent;
    }
}

package dev.penstock.client;

import java.lang.reflect.Type;

/** A row does not fit the type that it should become. The message names the column, but never has its value. */
public final class RowMappingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RowMappingException(String message) {
        super(message);
    }

    /** @param reason has no value, because it is found before any row is read */
    static RowMappingException unusable(Type type, String reason) {
        return new RowMappingException("no row can become a " + type.getTypeName() + ": " + reason);
    }
}

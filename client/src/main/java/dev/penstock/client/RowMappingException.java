package dev.penstock.client;

/** A row does not fit the record that it should become. The message names the column, but never has its value. */
public final class RowMappingException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    RowMappingException(String message) {
        super(message);
    }
}

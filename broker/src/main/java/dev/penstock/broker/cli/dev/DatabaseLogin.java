package dev.penstock.broker.cli.dev;

import dev.penstock.base.config.ConnectionString;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

/**
 * The database of {@code penstock dev}, read as a source reads it.
 *
 * @param text as it was given, with the password
 */
public record DatabaseLogin(String text, ConnectionString parsed) {

    /** Throws {@link IllegalArgumentException} with the cause, which never quotes the password. */
    static DatabaseLogin parse(String text) {
        try {
            return new DatabaseLogin(text, ConnectionString.parse(text));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "the Postgres URL must have the form postgresql://user:password@host:port/database, but "
                            + e.getMessage(),
                    e);
        }
    }

    Connection connect() throws SQLException {
        return DriverManager.getConnection(
                parsed.url().jdbcUrl(), parsed.url().user(), parsed.password().isEmpty() ? null : parsed.password());
    }

    /** Without the password. */
    @Override
    public String toString() {
        return parsed.toString();
    }
}

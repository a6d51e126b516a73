package dev.penstock.replicator.postgres.connection;

import java.sql.Array;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Runs the small queries of the catalog. Stateless. */
public final class Queries {

    public interface RowMapper<T> {
        T of(ResultSet row) throws SQLException;
    }

    private Queries() {}

    public static <T> List<T> list(Connection connection, String sql, RowMapper<T> mapper, Object... parameters)
            throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setObject(i + 1, parameters[i]);
            }
            List<T> all = new ArrayList<>();
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    all.add(mapper.of(row));
                }
            }
            return all;
        }
    }

    /** Sends statements in one round trip, and returns the values of all their rows, one after the other. */
    public static List<String> script(Connection connection, String statements) throws SQLException {
        List<String> values = new ArrayList<>();
        try (Statement statement = connection.createStatement()) {
            statement.setEscapeProcessing(false);
            for (boolean hasRows = statement.execute(statements);
                    hasRows || statement.getUpdateCount() >= 0;
                    hasRows = statement.getMoreResults()) {
                ResultSet row = statement.getResultSet();
                while (hasRows && row.next()) {
                    for (int i = 1; i <= row.getMetaData().getColumnCount(); i++) {
                        values.add(row.getString(i));
                    }
                }
            }
        }
        return values;
    }

    /** Returns a text as SQL, for a connection with {@code standard_conforming_strings}. */
    public static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    public static List<String> texts(ResultSet row, int column) throws SQLException {
        Array array = row.getArray(column);
        return array == null ? List.of() : List.of((String[]) array.getArray());
    }

    /** Returns the text of an {@code oid[]}. */
    public static String array(Collection<Integer> oids) {
        return oids.stream().map(Integer::toUnsignedString).collect(Collectors.joining(",", "{", "}"));
    }
}

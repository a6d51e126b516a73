package dev.penstock.replicator.postgres.catalog;

import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/** Reads text of the catalog as bytes, because in a database without an encoding one invalid name would fail the whole query. */
final class CatalogText {

    private static final String ENCODING =
            "case when getdatabaseencoding() = 'SQL_ASCII' then 'SQL_ASCII' else 'UTF8' end";

    private CatalogText() {}

    /** Replaces each <code>bytes{expression}</code> in a query. */
    static String expand(String sql) {
        return sql.replaceAll("bytes\\{([^}]*)}", "convert_to($1, cast(" + ENCODING + " as name))");
    }

    static String text(ResultSet row, String column) throws SQLException {
        return new String(row.getBytes(column), StandardCharsets.UTF_8);
    }

    static List<String> texts(ResultSet row, String column) throws SQLException {
        return Arrays.stream((byte[][]) row.getArray(column).getArray())
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                .toList();
    }
}

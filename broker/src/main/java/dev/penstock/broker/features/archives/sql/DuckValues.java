package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import java.util.Map;
import java.util.Optional;

/** Writes DuckDB's expressions for the values of columns, which pass through the query as the text of their JSON. Pure. */
final class DuckValues {

    private static final Map<String, String> PLAIN = Map.of(
            "bool", "BOOLEAN",
            "int2", "SMALLINT",
            "int4", "INTEGER",
            "int8", "BIGINT",
            "float4", "FLOAT",
            "float8", "DOUBLE",
            "time", "TIME",
            "uuid", "UUID");

    private static final Map<String, String> DATED =
            Map.of("date", "DATE", "timestamp", "TIMESTAMP", "timestamptz", "TIMESTAMPTZ");

    private static final int MAX_DECIMAL_DIGITS = 38;

    /** DuckDB reads a JSON number with a fraction as a double, which keeps this many. */
    private static final int EXACT_DIGITS = 15;

    private DuckValues() {}

    static String literal(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    static String pointer(String parent, String column) {
        return literal(parent + "/" + column.replace("~", "~0").replace("/", "~1"));
    }

    /** Returns whether the null of JSON is a value of the type, beside that of SQL. */
    static boolean hasJsonNull(ColumnType type) {
        return !type.array()
                && type.kind() == ColumnType.Kind.BUILT_IN
                && type.name().matches("jsonb?");
    }

    private static boolean isJson(ColumnType type) {
        return hasJsonNull(type) || !type.substitute().equals("text");
    }

    /** Returns the value that a column has in the rows which are older than it, if that is known. */
    static Optional<String> ofOldRows(TableColumn column) {
        String text = column.oldRows().value();
        Optional<String> json = switch (column.oldRows().kind()) {
            case NULL -> Optional.of("null");
            case UNKNOWN -> Optional.empty();
            case VALUE -> {
                if (hasJsonNull(column.type())) {
                    yield Optional.of(" " + text);
                }
                // Postgres' text of an array or of a composite value is no JSON.
                yield isJson(column.type())
                        ? Optional.of("[]").filter(empty -> column.type().array() && text.equals("{}"))
                        : Optional.of(JsonOutput.quoted(text).written());
            }
        };
        return json.map(DuckValues::literal);
    }

    /** Returns the value in the type of DuckDB that holds it without a loss, or else as text. */
    static String typed(String json, ColumnType type) {
        String text = "(" + json + "::JSON ->> '$')";
        if (isJson(type)) {
            return "ltrim(nullif(" + json + ", 'null'))::JSON";
        }
        String name = type.kind() == ColumnType.Kind.BUILT_IN ? type.name() : "";
        if (DATED.containsKey(name)) {
            return "regexp_replace(" + text + ", '^(\\d+-\\d\\d-\\d\\d)T?(.*) BC$', '\\1 (BC) \\2')::"
                    + DATED.get(name);
        }
        return switch (name) {
            case "bytea" -> "unhex(substr(" + text + ", 3))";
            case "numeric" -> numeric(json, text, type.modifier());
            default -> PLAIN.containsKey(name) ? text + "::" + PLAIN.get(name) : text;
        };
    }

    /** @param modifier Postgres' {@code atttypmod} */
    private static String numeric(String json, String text, int modifier) {
        int digits = modifier < 0 ? Integer.MAX_VALUE : (modifier - 4) >>> 16;
        int scale = (modifier - 4) & 0xffff;
        String exact = digits <= EXACT_DIGITS
                ? text
                : "(CASE WHEN json_type(" + json + "::JSON) = 'DOUBLE'"
                        + " THEN error('DuckDB would round a numeric that the source has written as a number') ELSE "
                        + text + " END)";
        return digits <= MAX_DECIMAL_DIGITS && scale <= digits
                ? exact + "::DECIMAL(" + digits + ", " + scale + ")"
                : exact;
    }
}

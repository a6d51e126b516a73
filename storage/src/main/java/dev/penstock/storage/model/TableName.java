package dev.penstock.storage.model;

/**
 * Name of a table, written {@code schema.table}: each part as it is in the catalog, or in double quotes as in SQL. Only
 * ambiguous names need quotes: a schema with a dot, a part that begins with a double quote, a table that ends with
 * {@code *}.
 */
public record TableName(String schema, String table) {

    public static final String RULE = "schema.table, such as public.orders; a name with a dot in double quotes, as in"
            + " \"my.schema\".\"orders\"";

    private static final char QUOTE = '"';

    /** Parses a name. Throws {@link IllegalArgumentException} on any other text. */
    public static TableName parse(String text) {
        int dot = endOfSchema(text);
        if (dot < 0) {
            throw unreadable(text);
        }
        return new TableName(part(text, 0, dot), part(text, dot + 1, text.length()));
    }

    /** Parses a name whose schema defaults to public. Throws {@link IllegalArgumentException} on any other text. */
    public static TableName parseOrPublic(String text) {
        return endOfSchema(text) < 0 ? new TableName("public", part(text, 0, text.length())) : parse(text);
    }

    /** Index of the dot behind the schema; -1 if there is none. */
    static int endOfSchema(String text) {
        return text.indexOf('.', isQuoted(text, 0) ? endOfQuotes(text) : 0);
    }

    private static boolean isQuoted(String text, int from) {
        return from < text.length() && text.charAt(from) == QUOTE;
    }

    /** Index behind the closing double quote of a text that begins with one. */
    private static int endOfQuotes(String text) {
        int at = 1;
        while (at < text.length() && (text.charAt(at) != QUOTE || isQuoted(text, at + 1))) {
            at += text.charAt(at) == QUOTE ? 2 : 1;
        }
        return at + 1;
    }

    static String part(String text, int from, int to) {
        String part = text.substring(from, to);
        if (isQuoted(part, 0)) {
            if (part.length() < 2 || endOfQuotes(part) != part.length()) {
                throw unreadable(text);
            }
            part = part.substring(1, part.length() - 1).replace("\"\"", "\"");
        }
        if (part.isEmpty()) {
            throw unreadable(text);
        }
        return part;
    }

    static IllegalArgumentException unreadable(String text) {
        return new IllegalArgumentException("expected a table as " + RULE + ", but got '" + text + "'");
    }

    /** Text that {@link #parse} reads as this name. */
    public String text() {
        return text(schema, table);
    }

    public static String text(String schema, String table) {
        return (schema.indexOf('.') >= 0 || isQuoted(schema, 0) ? quoted(schema) : schema)
                + "."
                + (table.endsWith("*") || isQuoted(table, 0) ? quoted(table) : table);
    }

    /** Text that selects only this table where {@linkplain TablePattern patterns} are read. */
    public String exactText() {
        return schema.contains("*") || table.contains("*") ? sql() : text();
    }

    /** The name for a statement in SQL. */
    public String sql() {
        return quoted(schema) + "." + quoted(table);
    }

    /** Quotes any identifier for SQL. */
    public static String quoted(String name) {
        return QUOTE + name.replace("\"", "\"\"") + QUOTE;
    }
}

package dev.penstock.storage.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A table's name as {@link TableName} defines it, in which each {@code *} outside of double quotes stands for any
 * characters of that part, or for none. Immutable.
 */
public final class TablePattern {

    /** The pattern that selects all tables, also later ones. */
    public static final String ALL = "*.*";

    private static final String EVERY_TABLE = ".*";

    private final String text;
    private final Part schema;
    private final Part table;

    /** @param pieces the texts before, between and after the wildcards */
    private record Part(List<String> pieces) {
        static Part parse(String text, int from, int to) {
            String name = TableName.part(text, from, to);
            return new Part(text.charAt(from) == '"' ? List.of(name) : List.of(name.split("\\*", -1)));
        }

        Optional<String> name() {
            return pieces.size() == 1 ? Optional.of(pieces.get(0)) : Optional.empty();
        }

        int characters() {
            return pieces.stream().mapToInt(String::length).sum();
        }

        boolean mayOverlap(Part other) {
            return name().map(other::matches)
                    .or(() -> other.name().map(this::matches))
                    .orElse(true);
        }

        String like() {
            return pieces.stream()
                    .map(piece -> piece.replaceAll("[\\\\%_]", "\\\\$0"))
                    .collect(Collectors.joining("%"));
        }

        boolean matches(String name) {
            String first = pieces.get(0);
            if (pieces.size() == 1) {
                return first.equals(name);
            }
            if (!name.startsWith(first)) {
                return false;
            }
            int at = first.length();
            for (String piece : pieces.subList(1, pieces.size() - 1)) {
                int found = name.indexOf(piece, at);
                if (found < 0) {
                    return false;
                }
                at = found + piece.length();
            }
            String last = pieces.get(pieces.size() - 1);
            return name.length() - at >= last.length() && name.endsWith(last);
        }
    }

    private TablePattern(String text, Part schema, Part table) {
        this.text = text;
        this.schema = schema;
        this.table = table;
    }

    /** Parses a name or a pattern. Throws {@link IllegalArgumentException} on any other text. */
    public static TablePattern parse(String text) {
        // Before .* a schema with a dot is not ambiguous, and needs no quotes.
        int dot = text.endsWith(EVERY_TABLE) ? text.length() - EVERY_TABLE.length() : TableName.endOfSchema(text);
        if (dot < 0) {
            throw TableName.unreadable(text);
        }
        return new TablePattern(text, Part.parse(text, 0, dot), Part.parse(text, dot + 1, text.length()));
    }

    /** Parses a name or a pattern whose schema defaults to public. Throws as {@link #parse} does. */
    public static TablePattern parseOrPublic(String text) {
        return parse(TableName.endOfSchema(text) < 0 ? "public." + text : text);
    }

    /** Returns the text with its schema, and a name in the one form that {@link TableName#exactText} has for it. */
    public static String normalized(String text) {
        TablePattern pattern = parseOrPublic(text);
        return pattern.name().map(TableName::exactText).orElse(pattern.text());
    }

    /** Returns the pattern that selects every table of this schema. */
    public static String ofSchema(String schema) {
        return (schema.matches("\\w+") ? schema : TableName.quoted(schema)) + EVERY_TABLE;
    }

    /** The text as it was written. */
    public String text() {
        return text;
    }

    public boolean matches(String schemaName, String tableName) {
        return schema.matches(schemaName) && table.matches(tableName);
    }

    public boolean matches(TableName name) {
        return matches(name.schema(), name.table());
    }

    public boolean matchesSchema(String schemaName) {
        return schema.matches(schemaName);
    }

    /** Returns false if no table can match both. Two parts that both have a wildcard count as overlapping. */
    public boolean mayOverlap(TablePattern other) {
        return schema.mayOverlap(other.schema) && table.mayOverlap(other.table);
    }

    /** The one table that it stands for; empty if it has a wildcard. */
    public Optional<TableName> name() {
        return schema.name().flatMap(in -> table.name().map(name -> new TableName(in, name)));
    }

    /** The schema; empty if that part has a wildcard. */
    public Optional<String> schema() {
        return schema.name();
    }

    /** The table without its schema; empty if that part has a wildcard. */
    public Optional<String> table() {
        return table.name();
    }

    /** The part for the schema, as a pattern of SQL's {@code LIKE}. */
    public String schemaLike() {
        return schema.like();
    }

    /** The part for the table, as a pattern of SQL's {@code LIKE}. */
    public String tableLike() {
        return table.like();
    }

    /** True if the table is {@code *}. */
    public boolean hasAnyTable() {
        return table.characters() == 0;
    }

    /** True if the schema is {@code *}. */
    public boolean hasAnySchema() {
        return schema.characters() == 0;
    }

    /** Returns the number of characters that a name must have. The more there are, the more specific is the pattern. */
    int characters() {
        return schema.characters() + table.characters();
    }
}

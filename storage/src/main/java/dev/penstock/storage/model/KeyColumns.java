package dev.penstock.storage.model;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads and makes the keys of {@link GroupConfig#keyColumns()}. A key is a {@linkplain TableName#text() table's name},
 * or a dot followed by a {@link TablePattern}. No name begins with a dot, so a {@code *} in a key that an earlier
 * release stored remains a part of a name: the order of a group must not change while it has blocked keys. Stateless.
 */
public final class KeyColumns {
    private static final String PATTERN = ".";

    private static final Comparator<TablePattern> MOST_SPECIFIC_FIRST =
            Comparator.comparingInt(TablePattern::characters).reversed().thenComparing(TablePattern::text);

    private KeyColumns() {}

    /** The key under which the columns of these tables are stored. */
    public static String key(TablePattern tables) {
        return tables.name().map(TableName::text).orElseGet(() -> PATTERN + tables.text());
    }

    /** The pattern of a key; empty if the key is a name. */
    public static Optional<TablePattern> pattern(String key) {
        return key.startsWith(PATTERN) ? Optional.of(TablePattern.parse(shown(key))) : Optional.empty();
    }

    /** A key as its user wrote it. */
    public static String shown(String key) {
        return key.startsWith(PATTERN) ? key.substring(PATTERN.length()) : key;
    }

    /** The columns of a table: those under its name, or else those of the most specific pattern that matches it. */
    public static Optional<List<String>> of(Map<String, List<String>> keyColumns, TableName table) {
        return Optional.ofNullable(keyColumns.get(table.text()))
                .or(() -> keyColumns.keySet().stream()
                        .flatMap(key -> pattern(key).stream())
                        .filter(pattern -> pattern.matches(table))
                        .min(MOST_SPECIFIC_FIRST)
                        .map(pattern -> keyColumns.get(key(pattern))));
    }
}

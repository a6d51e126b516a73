package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.RowCursor;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.postgres.connection.SqlFaults;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Order of a table's key in SQL, for a connection with an empty search_path. Pure.
 *
 * @param columns key columns in key order
 */
public record KeyOrderSql(List<Column> columns) {

    /** Encoding of a database without one. */
    static final String NO_ENCODING = "SQL_ASCII";

    private static final int AT_MOST = 0;
    private static final int AT_LEAST = 1;
    private static final List<String> BUILT_IN = List.of("<=", ">=");

    /**
     * @param type type as SQL writes it
     * @param collation collation as SQL writes it; empty = none
     * @param operators operators for "at most" and "at least", as SQL writes them
     */
    record Column(String name, String type, String collation, List<String> operators) {

        private String typed(String text) {
            return "cast(" + text + " as " + type + ")" + (collation.isEmpty() ? "" : " collate " + collation);
        }

        private static String text(String value) {
            if (value.startsWith(RowCursor.BYTES)) {
                return "pg_catalog.convert_from(cast('\\x" + value.substring(RowCursor.BYTES.length())
                        + "' as bytea), '" + NO_ENCODING + "')";
            }
            return Queries.literal(value);
        }
    }

    List<String> names() {
        return columns.stream().map(Column::name).toList();
    }

    public String sql() {
        return columns.stream().map(column -> SqlFaults.quoted(column.name())).collect(Collectors.joining(", "));
    }

    /** Condition for the rows behind these key values. */
    public String behind(List<String> values) {
        return compared(">", AT_LEAST, texts(values));
    }

    /** Condition for the row with these key values. */
    String at(List<String> values) {
        return atTexts(texts(values));
    }

    /** Condition for the row whose key has the values of these expressions of the type text. */
    String atTexts(List<String> texts) {
        return Stream.of(AT_LEAST, AT_MOST)
                .map(first -> compared("=", first, texts))
                .distinct()
                .collect(Collectors.joining(" and "));
    }

    /** Condition for the rows with any of these keys. */
    String atAny(List<List<String>> keys) {
        return keys.stream().map(this::at).collect(Collectors.joining(" or ", "(", ")"));
    }

    /** Puts the values of these keys, which are given by column, in the order of the key. */
    List<List<String>> ordered(List<Map<String, String>> keys) throws BackfillRefused {
        if (!keys.stream().allMatch(key -> key.keySet().equals(Set.copyOf(names())))) {
            throw new BackfillRefused(
                    "an update has given a row a new key by which it cannot be found, such as an array: start another backfill");
        }
        return keys.stream().map(key -> names().stream().map(key::get).toList()).toList();
    }

    /** Condition for the rows up to these key values. */
    String upTo(List<String> values) {
        return compared("<=", AT_MOST, texts(values));
    }

    private static List<String> texts(List<String> values) {
        return values.stream().map(Column::text).toList();
    }

    /**
     * Compares records. A plain {@code >} between values of an extension's type finds no operator, or, as for citext,
     * that of another type with another order, which would omit rows. Records compare by the order of their columns'
     * types, which is that of the index; but only the first column can use the index then.
     *
     * @param first index of the first column's operator that holds for all of these rows
     */
    private String compared(String operator, int first, List<String> texts) {
        StringBuilder literals = new StringBuilder();
        for (int k = 0; k < columns.size(); k++) {
            literals.append(k == 0 ? "" : ", ").append(columns.get(k).typed(texts.get(k)));
        }
        if (columns.stream().allMatch(column -> column.operators().equals(BUILT_IN))) {
            return "(" + sql() + ") " + operator + " (" + literals + ")";
        }
        Column leading = columns.get(0);
        return SqlFaults.quoted(leading.name()) + " " + leading.operators().get(first) + " "
                + leading.typed(texts.get(0)) + " and cast(row(" + sql() + ") as record) " + operator
                + " cast(row(" + literals + ") as record)";
    }
}

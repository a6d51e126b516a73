package dev.penstock.spring;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.postgresql.core.Parser;

/**
 * What the words of one or more SQL statements say about their effect. Immutable.
 *
 * @param writes whether a statement changes rows or writes a logical message, or runs code that may do so
 * @param functions the names of the functions and procedures that a statement may call, without their schemas
 * @param fitsTransaction whether the statements do the same in a transaction as in autocommit, which a procedure that commits does not
 * @param undoes whether a statement ends the transaction or returns to a savepoint
 */
record SqlText(boolean writes, Set<String> functions, boolean fitsTransaction, boolean undoes) {

    static final SqlText EMPTY = new SqlText(false, Set.of(), true, false);

    private static final Set<String> CHANGES = Set.of("insert", "update", "delete", "merge", "truncate");

    /** The words that usually stand before a parenthesis. Postgres is not asked whether they are functions that write. */
    private static final Set<String> COMMON = Set.of(
            "all",
            "and",
            "any",
            "array",
            "as",
            "avg",
            "by",
            "cast",
            "coalesce",
            "count",
            "distinct",
            "else",
            "exists",
            "extract",
            "filter",
            "from",
            "in",
            "join",
            "lateral",
            "like",
            "lower",
            "max",
            "min",
            "nextval",
            "not",
            "now",
            "nullif",
            "on",
            "or",
            "over",
            "select",
            "sum",
            "then",
            "union",
            "upper",
            "using",
            "values",
            "when",
            "where");

    static SqlText of(String sql) {
        SqlText all = EMPTY;
        List<String> statement = new ArrayList<>();
        for (String token : tokens((sql + "\n;").toCharArray())) {
            if (token.equals(";")) {
                all = statement.isEmpty() ? all : all.and(ofStatement(statement));
                statement.clear();
            } else if (!statement.isEmpty() || !"(?=".contains(token)) {
                statement.add(token);
            }
        }
        return all;
    }

    SqlText and(SqlText next) {
        Set<String> both = new HashSet<>(functions);
        both.addAll(next.functions);
        return new SqlText(writes || next.writes, both, fitsTransaction && next.fitsTransaction, undoes || next.undoes);
    }

    private static SqlText ofStatement(List<String> tokens) {
        String first = tokens.getFirst();
        return switch (first) {
            // The brace begins JDBC's {call f()}.
            case "select", "with", "values", "call", "{" -> ofQuery(tokens);
            case "do", "execute" -> new SqlText(true, Set.of(), false, false);
            case "commit", "end", "rollback", "abort" -> new SqlText(false, Set.of(), false, true);
            default ->
                new SqlText(CHANGES.contains(first), Set.of(), CHANGES.contains(first) || first.equals("set"), false);
        };
    }

    private static SqlText ofQuery(List<String> tokens) {
        boolean hasWith = tokens.getFirst().equals("with");
        boolean writes = false;
        Set<String> functions = new HashSet<>();
        for (int i = 1; i < tokens.size(); i++) {
            String before = tokens.get(i - 1);
            String token = tokens.get(i);
            writes |= hasWith && CHANGES.contains(token) && (before.equals("(") || before.equals(")"));
            String name = token.equals("(") ? before : before.equals("call") ? token : "";
            if (name.startsWith("\"")) {
                functions.add(name.substring(1));
            } else if (!name.isEmpty() && Parser.isIdentifierStartChar(name.charAt(0)) && !COMMON.contains(name)) {
                functions.add(name);
            }
        }
        return new SqlText(
                writes || functions.contains("pg_logical_emit_message"),
                functions,
                !tokens.getFirst().equals("call"),
                false);
    }

    /** Returns words in lower case, quoted names with only their first quote, and other signs. It drops comments and strings. */
    private static List<String> tokens(char[] sql) {
        List<String> tokens = new ArrayList<>();
        for (int start = 0, last; start < sql.length; start = last + 1) {
            char first = sql[start];
            last = switch (first) {
                case '\'' -> Parser.parseSingleQuotes(sql, start, true);
                case '"' -> Parser.parseDoubleQuotes(sql, start);
                case '$' -> Parser.parseDollarQuotes(sql, start);
                case '-' -> Parser.parseLineComment(sql, start);
                case '/' -> Parser.parseBlockComment(sql, start);
                default -> start;
            };
            if (first == '"') {
                tokens.add(new String(sql, start, last - start));
            } else if (Parser.isIdentifierStartChar(first)) {
                while (last + 1 < sql.length && Parser.isIdentifierContChar(sql[last + 1])) {
                    last++;
                }
                tokens.add(new String(sql, start, last + 1 - start).toLowerCase(Locale.ROOT));
            } else if (last == start && !Character.isWhitespace(first)) {
                tokens.add(String.valueOf(first));
            }
        }
        return tokens;
    }
}

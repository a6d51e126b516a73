package dev.penstock.broker.expressions;

import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import java.math.BigDecimal;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Translates a filter on the columns of one row into SQL. Only quoted names and literals of the user's text get into the result. Pure. */
public final class SqlCondition {
    /** A condition has only one row, so a bare name is a column. Group 1 has such a name, and the rest skips strings. */
    private static final Pattern WORD = Pattern.compile(
            "(?i)'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|(?<![\\w.])(?!(?:and|or|not|is|null|in|like|between|true|false)\\b)([a-z_]\\w*+)(?!\\s*[.(\\[])");

    private SqlCondition() {}

    /** Throws {@link IllegalArgumentException} for a text that is no filter, or that has more than Postgres can be asked. */
    public static DocumentTree.Condition of(String text) {
        Set<String> columns = new TreeSet<>();
        String sql = sql(Where.compile(asFilter(text)).expression(), columns);
        return new DocumentTree.Condition(sql, List.copyOf(columns));
    }

    /** Returns the text of a condition with other names for its columns. */
    public static String renamed(String text, UnaryOperator<String> today) {
        return RenamedText.of(asFilter(text), today);
    }

    private static String asFilter(String text) {
        return WORD.matcher(text).replaceAll(word -> word.group(1) == null ? "$0" : "record.$0");
    }

    private static String sql(Expression part, Set<String> columns) {
        if (part instanceof Expression.Literal literal) {
            return literal(literal.value());
        }
        if (part instanceof Expression.Member member
                && member.fragment() == Fragment.RECORD
                && member.path().size() == 1) {
            String column = member.column().orElseThrow(SqlCondition::refusal);
            columns.add(column);
            return TableName.quoted(column);
        }
        return "("
                + operation(
                        part,
                        ShapeEvaluation.operands(part).stream()
                                .map(operand -> sql(operand, columns))
                                .toList())
                + ")";
    }

    private static String operation(Expression part, List<String> of) {
        if (part instanceof Expression.Joined joined) {
            return String.join(joined.decisive() == Value.Bool.TRUE ? " or " : " and ", of);
        } else if (part instanceof Expression.Not) {
            return "not " + of.get(0);
        } else if (part instanceof Expression.Truth) {
            return of.get(0);
        } else if (part instanceof Expression.Compared compared) {
            return of.get(0) + " " + compared.op().sign().replace("==", "=") + " " + of.get(1);
        } else if (part instanceof Expression.NullTest test) {
            return of.get(0) + (test.wantsNull() ? " is null" : " is not null");
        } else if (part instanceof Expression.In in && !in.values().isEmpty()) {
            return of.get(0)
                    + in.values().stream().map(SqlCondition::literal).collect(Collectors.joining(", ", " in (", ")"));
        } else if (part instanceof Expression.Like like) {
            return "cast(" + of.get(0) + " as text) like " + literal(new Value.Text(like.pattern().text));
        }
        throw refusal();
    }

    private static String literal(Value value) {
        if (value instanceof Value.Text text && text.text().indexOf('\0') < 0) {
            return "E'" + text.text().replace("\\", "\\\\").replace("'", "''") + "'";
        } else if (value instanceof Value.Time time) {
            return "'" + time.moment() + "'";
        } else if (value instanceof Value.Numeric number) {
            return "(" + new BigDecimal(number.text()) + ")";
        } else if (value instanceof Value.Bool) {
            return Boolean.toString(value == Value.Bool.TRUE);
        }
        throw refusal();
    }

    private static IllegalArgumentException refusal() {
        return new IllegalArgumentException(
                "expected only columns of the table, constants, comparisons, and, or, not, is null, in and like");
    }
}

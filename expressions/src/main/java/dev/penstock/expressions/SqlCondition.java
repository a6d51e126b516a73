package dev.penstock.expressions;

import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Translates a condition on the columns of one row into SQL. A text that is SQL for its table means what it means in Postgres, except where it has
 * {@link #warnings}, and any other is read as a filter.
 * Only quoted names and literals of the user's text get into the result, whose form is stored and must not change. Pure.
 */
public final class SqlCondition {

    /** A condition has only one row, so a bare name is a column. Group 1 has such a name, and the rest skips strings. */
    private static final Pattern WORD = Pattern.compile(
            "(?i)'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"|(?<![\\w.])(?!(?:and|or|not|is|null|in|like|between|true|false)\\b)([a-z_]\\w*+)(?!\\s*[.(\\[])");

    private static final String TEXT = "E(?:'[^']*+')++";

    /** A stored test has its column on the left. The last alternative skips other texts. */
    private static final Pattern WITH_TEXTS =
            Pattern.compile("((?:\"[^\"]*+\")++)(?: (?:[<>!=]++ |in \\()((?:" + TEXT + "|, )++))?|" + TEXT);

    private SqlCondition() {}

    /** Reads a text without knowing its table, which checks only its form. Throws {@link IllegalArgumentException}. */
    public static DocumentTree.Condition of(String text) {
        Where.requireShort(text);
        return attempt(() -> read(text, any -> true)).or(() -> ofFilter(text)).orElseGet(() -> read(text, any -> true));
    }

    /** Reads a new condition for a table with these columns. Throws {@link IllegalArgumentException}. */
    public static DocumentTree.Condition of(String text, Predicate<String> isColumn) {
        Where.requireShort(text);
        for (String word : SqlWords.of(text).map(SqlWords::bareFunctions).orElse(List.of())) {
            if (!isColumn.test(word)) {
                throw new IllegalArgumentException("expected no function such as " + word);
            }
        }
        return read(text, isColumn);
    }

    /** Returns a sentence for each way in which an accepted text means something else than it does in Postgres. They quote no constant. */
    public static List<String> warnings(String text) {
        List<String> warnings = new ArrayList<>();
        SqlWords.of(text).ifPresent(words -> {
            if (words.comparesWithNull()) {
                warnings.add(
                        "the condition's '= null' is read as 'is null', and '!= null' as 'is not null'. Write these instead, because in Postgres no comparison with null is true");
            }
            for (String word : words.bareFunctions()) {
                warnings.add("the condition's " + word + " is read as the column. Write " + TableName.quoted(word)
                        + " instead, because in Postgres it is a function without the quotes");
            }
        });
        return warnings;
    }

    /** Returns each column of a stored condition with each text that it is compared with. The texts keep their escapes. */
    public static List<Map.Entry<String, String>> comparedTexts(DocumentTree.Condition stored) {
        return WITH_TEXTS
                .matcher(stored.sql())
                .results()
                .filter(test -> test.group(2) != null)
                .flatMap(test -> Pattern.compile(TEXT)
                        .matcher(test.group(2))
                        .results()
                        .map(text -> Map.entry(
                                inner(test.group(1)).replace("\"\"", "\""),
                                inner(text.group().substring(1)))))
                .toList();
    }

    private static String inner(String quoted) {
        return quoted.substring(1, quoted.length() - 1);
    }

    /** Returns whether the condition can have been stored for this text. */
    public static boolean isTextOf(DocumentTree.Condition stored, String text) {
        return isFilterOf(stored, text)
                || attempt(() -> read(text, stored.columns()::contains)).equals(Optional.of(stored));
    }

    /** Returns whether the condition is what was stored for this text below feature level 9. */
    private static boolean isFilterOf(DocumentTree.Condition stored, String text) {
        return ofFilter(text).equals(Optional.of(stored));
    }

    /** Returns whether a text was stored as a filter, although it means something else for a table with these columns. */
    public static boolean isMisread(
            DocumentTree.Condition stored, String text, Predicate<String> isColumn, UnaryOperator<String> today) {
        return isFilterOf(stored, text)
                && attempt(() -> read(text, isColumn.or(stored.columns()::contains)))
                        .filter(meant -> meant.renamed(today)
                                .sql()
                                .equals(stored.renamed(today).sql()))
                        .isEmpty();
    }

    /** Returns the text of a stored condition with other names for its columns. */
    public static String renamed(DocumentTree.Condition stored, String text, UnaryOperator<String> today) {
        return isFilterOf(stored, text)
                ? RenamedText.of(asFilter(text), today)
                : SqlWords.of(text).orElseThrow().renamed(stored.columns()::contains, today);
    }

    private static DocumentTree.Condition read(String text, Predicate<String> isColumn) {
        Optional<SqlWords> sql = SqlWords.of(text)
                .filter(words -> words.quotedNames().isEmpty()
                        || words.quotedNames().stream().anyMatch(isColumn)
                        || attempt(() -> plainFilter(text)).isEmpty());
        if (sql.filter(SqlWords::callsFunction).isPresent()) {
            throw refusal();
        }
        return translated(sql.map(words -> parsed(words.asFilter(isColumn))).orElseGet(() -> plainFilter(text)));
    }

    /** Refuses a filter whose double quotes can only be meant for a column. */
    private static Expression plainFilter(String text) {
        Expression filter = parsed(asFilter(text));
        if (text.contains("\"") && testsText(filter)) {
            throw new IllegalArgumentException(
                    "expected a column in each test; double quotes name one only if the whole condition is SQL, without record., ==, && or [ ]");
        }
        return filter;
    }

    /** A comparison has a literal as its first operand only if both are. */
    private static boolean testsText(Expression part) {
        List<Expression> operands = ShapeEvaluation.operands(part);
        return (!operands.isEmpty()
                        && operands.get(0) instanceof Expression.Literal
                        && operands.stream().anyMatch(one -> one.kind() == ValueType.TEXT))
                || operands.stream().anyMatch(SqlCondition::testsText);
    }

    private static Optional<DocumentTree.Condition> ofFilter(String text) {
        return attempt(() -> translated(Where.compile(asFilter(text)).expression()));
    }

    private static <T> Optional<T> attempt(Supplier<T> reading) {
        try {
            return Optional.of(reading.get());
        } catch (IllegalArgumentException refused) {
            return Optional.empty();
        }
    }

    private static Expression parsed(String filter) {
        return new Parser(filter, Purpose.FILTER).condition();
    }

    private static DocumentTree.Condition translated(Expression expression) {
        Set<String> columns = new TreeSet<>();
        String sql = sql(expression, columns);
        return new DocumentTree.Condition(sql, List.copyOf(columns));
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

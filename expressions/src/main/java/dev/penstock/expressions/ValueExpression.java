package dev.penstock.expressions;

import dev.penstock.base.text.DidYouMean;
import dev.penstock.expressions.Computed.Operand;
import dev.penstock.expressions.Parser.Part;
import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An expression that makes a value of an event's native JSON: a body, a path, a topic, a key or an index. Immutable and
 * thread-safe, and equal to another of the same text. An evaluation does a bounded amount of work, and throws {@link
 * ExpressionFailed} if it has no result.
 */
public final class ValueExpression {

    public static final int MAX_CHARACTERS = 16_384;

    private final SourceText source;
    private final Operand whole;
    private final Map<Fragment, MemberTree> members;
    private final int slots;

    /** The first place that names each column. */
    private final Map<String, Part> columns;

    private ValueExpression(String text, ValueType wanted) {
        if (text.length() > MAX_CHARACTERS) {
            throw new ExpressionRefused(
                    "expected at most " + MAX_CHARACTERS + " characters, but got " + text.length(), 1, 1);
        }
        Parser parser = new Parser(text, Purpose.VALUE);
        Part part = parser.whole();
        this.source = new SourceText(text);
        new Computations(source, Purpose.VALUE).check(part, wanted);
        this.whole = new Operand(part.expression(), source.place(part.from(), part.to()));
        this.members = parser.members();
        this.slots = parser.slots();
        this.columns = parser.requiredColumns();
    }

    /** Throws {@link ExpressionRefused} saying what is wrong with the text, and where. */
    public static ValueExpression compile(String text) {
        return new ValueExpression(text, ValueType.ANY);
    }

    /** Also refuses an expression whose value can never be written as text. */
    public static ValueExpression compileText(String text) {
        return new ValueExpression(text, ValueType.TEXT);
    }

    /** Returns one JSON value in UTF-8. */
    public byte[] json(byte[] event) {
        return json(event, ColumnNames.AS_WRITTEN);
    }

    public byte[] json(byte[] event, ColumnNames names) {
        return evaluated(event, names, evaluation -> {
            Value value = whole.on(evaluation);
            if (value instanceof Value.Failed failed) {
                throw new ExpressionFailed(failed.reason());
            }
            if (value == Value.Missing.ABSENT) {
                throw new ExpressionFailed(whole.place() + ": expected a value, but the event does not have it");
            }
            JsonSlice json = Output.json(value, evaluation);
            return json.length() == json.bytes().length ? json.bytes() : json.copy();
        });
    }

    /** Returns text as it is, and a number, a boolean or a time as its text. Any other value fails, null too. */
    public String text(byte[] event) {
        return text(event, ColumnNames.AS_WRITTEN);
    }

    public String text(byte[] event, ColumnNames names) {
        return evaluated(event, names, evaluation -> Output.textOf(whole, evaluation));
    }

    /** Returns a path for a URL, maybe with a query, in which the event's values are percent-encoded. */
    public String path(byte[] event) {
        return path(event, ColumnNames.AS_WRITTEN);
    }

    public String path(byte[] event, ColumnNames names) {
        return evaluated(event, names, evaluation -> UrlPath.of(whole, evaluation));
    }

    private <T> T evaluated(byte[] event, ColumnNames names, Function<Evaluation, T> result) {
        try {
            return result.apply(new Evaluation(new EventValues.Delivered(event, names), members, slots));
        } catch (Steps.Exceeded exceeded) {
            throw new ExpressionFailed("the evaluation took " + exceeded.getMessage());
        }
    }

    /** Whether the expression names the context of a transaction. */
    public boolean readsContext() {
        return members.keySet().stream().anyMatch(Fragment::isOfContext);
    }

    /** Returns whether it has the same value for a row, whichever event brings it. */
    public boolean isOfRow() {
        return RowDependence.isOfRow(whole.expression());
    }

    /** Returns whether it reads {@code unchanged}, by itself or as a part of {@code event}. */
    public boolean readsUnchanged() {
        return members.containsKey(Fragment.UNCHANGED) || members.containsKey(Fragment.EVENT);
    }

    public String source() {
        return source.text();
    }

    /** Returns the columns that the expression names, except those that it tests with {@code has}. */
    public Set<String> columns() {
        return Collections.unmodifiableSet(columns.keySet());
    }

    /** Returns the column at each path of the result at which the expression puts one unchanged. The whole row stands for all of these. */
    public Map<List<String>, String> copiedColumns(List<String> all) {
        Map<List<String>, String> copied = new LinkedHashMap<>();
        addCopied(whole.expression(), List.of(), all, copied);
        return copied;
    }

    /** Returns whether the result has the whole row somewhere. No column has the empty name. */
    public boolean copiesRow() {
        return copiedColumns(List.of("")).containsValue("");
    }

    private static void addCopied(
            Expression part, List<String> path, List<String> all, Map<List<String>, String> copied) {
        Function<String, List<String>> below =
                name -> Stream.concat(path.stream(), Stream.of(name)).toList();
        if (part instanceof Computed.ObjectOf object) {
            for (int i = 0; i < object.names().size(); i++) {
                addCopied(
                        object.operands().get(i).expression(),
                        below.apply(object.names().get(i)),
                        all,
                        copied);
            }
        } else if (part instanceof Expression.Member member && member.fragment() == Fragment.RECORD) {
            if (member.isWhole()) {
                all.forEach(column -> copied.put(below.apply(column), column));
            } else if (member.path().size() == 1) {
                member.column().ifPresent(column -> copied.put(path, column));
            }
        }
    }

    /** Returns those of the {@link #columns()} that it reads from the changes of this table. */
    public List<String> columnsOf(TableName table) {
        return EventShape.columnsRead(table, columns(), this::members);
    }

    /** Returns the members that the value depends on for events of this shape. */
    public Set<RowMember> members(EventShape shape) {
        Set<RowMember> read = new LinkedHashSet<>();
        new ShapeEvaluation(shape).addMembers(whole.expression(), read);
        return read;
    }

    /** Returns the columns that it reads as documents, arrays or long texts. */
    public Set<String> searchedColumns() {
        return SearchedColumns.of(whole.expression());
    }

    /** Returns an error with the caret and the nearest name for the first of the {@link #columns} that is not known. */
    public Optional<ExpressionRefused> unknownColumn(Collection<String> known) {
        return columns.keySet().stream()
                .filter(column -> !known.contains(column))
                .findFirst()
                .flatMap(column -> Optional.ofNullable(columns.get(column))
                        .map(part -> source.refused(part.from(), part.to(), unknown(column, known))));
    }

    private static String unknown(String column, Collection<String> known) {
        return "unknown column '" + column + "'"
                + DidYouMean.nearest(column, known, name -> name)
                        .map(name -> ", did you mean '" + name + "'?")
                        .orElse("");
    }

    /** Returns those of delete, truncate and message that its value tells from a new or changed row. */
    public Set<Action> shownActions() {
        return ShownActions.of(whole.expression());
    }

    /** Whether the expression compares {@code action} with this word. */
    public boolean namesAction(String word) {
        return names(whole.expression(), new Value.Text(word));
    }

    private static boolean names(Expression part, Value action) {
        List<Expression> operands = ShapeEvaluation.operands(part);
        Stream<Value> literals = part instanceof Expression.In in
                ? in.values().stream()
                : part instanceof Expression.Compared compared && compared.right() instanceof Expression.Literal literal
                        ? Stream.of(literal.value())
                        : Stream.empty();
        return (operands.contains(new Expression.Metadata(MetadataMember.ACTION)) && literals.anyMatch(action::equals))
                || operands.stream().anyMatch(operand -> names(operand, action));
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof ValueExpression that && source.equals(that.source);
    }

    @Override
    public int hashCode() {
        return source.hashCode();
    }

    @Override
    public String toString() {
        return source.text();
    }
}

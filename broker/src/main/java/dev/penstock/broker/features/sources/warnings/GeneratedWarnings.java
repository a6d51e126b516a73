package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.EventShape;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Finds the generated columns that a reader names and Postgres does not send. Unlike a column that a table lacks, such a one has values, so it
 * is no excuse that another table sends one of this name, or that the reader tests for it with {@code has}.
 *
 * @param expressions that read the transformed event, apart from the body
 */
record GeneratedWarnings(
        Selection selection,
        Transform transform,
        Map<String, List<String>> keyColumns,
        Collection<ValueExpression> expressions) {

    Stream<Warning> all() {
        return selection.tables.stream().flatMap(this::of);
    }

    private Stream<Warning> of(TableName table) {
        PublicationFacts.Table facts = selection.published.facts().tables().get(table.text());
        return facts == null
                ? Stream.empty()
                : facts.generated().stream()
                        .filter(column -> named(table).anyMatch(column::equals))
                        .map(column -> Warning.of(Hazard.of(
                                        Risk.UNKNOWN_NAMES,
                                        column
                                                + " is always missing, because Postgres does not publish this generated column of "
                                                + table.text(),
                                        "Use the columns from which " + column + " is computed")
                                .about(List.of(selection.id("generated", table, column)))));
    }

    private Stream<String> named(TableName table) {
        List<EventShape> events = Selection.TABLE_ACTIONS.stream()
                .filter(action -> selection.aimsAt(table, action))
                .map(action -> Selection.ideal(table, action))
                .toList();
        if (events.isEmpty()) {
            return Stream.empty();
        }
        Stream<String> ofFilter = selection.filter.where().stream()
                .flatMap(where -> events.stream().flatMap(event -> where.members(event).stream()))
                .map(RowMember::column);
        Stream<String> ofExpressions = Stream.concat(
                        expressions.stream(),
                        transform.shape() instanceof MessageShape.Body body
                                ? Stream.of(body.expression())
                                : Stream.empty())
                .flatMap(expression -> events.stream().flatMap(event -> expression.members(event).stream()))
                .map(RowMember::column)
                .filter(name -> !isNewName(table, name));
        Stream<String> ofRules = transform.columns().rules().stream()
                .filter(rule -> rule.kind() == ColumnRules.Kind.INCLUDE || rule.kind() == ColumnRules.Kind.RENAME)
                .filter(rule -> rule.tables().matches(table))
                .flatMap(rule -> rule.columns().keySet().stream());
        return Stream.of(ofFilter, ofExpressions, ofRules, KeyColumns.of(keyColumns, table).orElse(List.of()).stream())
                .flatMap(names -> names);
    }

    /** The transform may give another column the name of the generated one. */
    private boolean isNewName(TableName table, String name) {
        return transform.columns().of(table).stream()
                .flatMap(rules -> selection.columns(table).stream().flatMap(column -> rules.shownName(column).stream()))
                .anyMatch(name::equals);
    }
}

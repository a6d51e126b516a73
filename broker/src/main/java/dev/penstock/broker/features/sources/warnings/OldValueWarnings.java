package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.EventShape;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.transforms.TableRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Warnings about settings that need the old and the unchanged values which a table has only with REPLICA IDENTITY FULL. Immutable. */
final class OldValueWarnings {

    private static final String ONLY_IDENTITY = ", because Postgres sends only the old values of the replica identity";

    private static final String BODY = "transform.body";

    private final Selection selection;
    private final Transform transform;
    private final GroupConfig config;
    private final boolean wantsRows;

    OldValueWarnings(Selection selection, Transform transform, GroupConfig config) {
        this.config = config;
        this.wantsRows = ActionAdvice.wantsRows(config, transform);
        this.selection = selection;
        this.transform = transform;
    }

    /** @param expressions that read the transformed event, by the name of their setting */
    Stream<Warning> all(Map<String, ValueExpression> expressions) {
        Map<String, ValueExpression> all = new TreeMap<>(expressions);
        if (transform.shape() instanceof MessageShape.Body body) {
            all.put(BODY, body.expression());
        }
        // A sink that keeps rows removes one by its key, and needs no body for that.
        boolean keepsRows = RemovalField.of(config).keepsRows();
        return Stream.concat(
                        Stream.of(
                                ofDroppedDeletes(),
                                ofDoubtfulDeletes(),
                                ofLargeValues(),
                                ofKeyColumns(config.keyColumns()),
                                ofUnnamedValues()),
                        all.entrySet().stream()
                                .flatMap(one -> Stream.of(
                                        ofExpression(one.getKey(), one.getValue(), Action.UPDATE),
                                        ofExpression(one.getKey(), one.getValue(), Action.DELETE)
                                                .filter(found -> !(keepsRows
                                                        && one.getKey().equals(BODY))),
                                        ofLargeValues(one.getKey(), one.getValue()))))
                .flatMap(Optional::stream)
                .map(Warning::of);
    }

    private Optional<Hazard> ofDroppedDeletes() {
        return affected(Action.DELETE, table -> !selection.removesRows && !selection.mayMatch(table, Action.DELETE))
                .map(tables -> ofDeletes(
                        "dropped deletes",
                        "the filter cannot decide the deletes of " + NameHints.listed(tables)
                                + ", because a delete has only the columns of the replica identity ("
                                + String.join(
                                        ", ", selection.identity(tables.get(0)).orElseThrow()) + ")",
                        tables));
    }

    private Hazard ofDeletes(String kind, String cause, List<TableName> tables) {
        return selection
                .lackingOldValues(
                        Risk.MISSING_OLD_VALUES,
                        cause,
                        "A group, a webhook or a sink that keeps rows should set remove_unmatched (--remove-unmatched),"
                                + " which also removes the rows that leave the filter",
                        tables)
                .about(selection.ids(kind, tables, table -> List.of("")))
                .fixedBy(selection.without(wantsRows, Action.DELETE));
    }

    /** A filter that is true of a row without any columns loses no deletes. */
    private Optional<Hazard> ofDoubtfulDeletes() {
        return selection
                .filter
                .where()
                .flatMap(where -> affected(
                        Action.DELETE,
                        table -> !selection.removesRows
                                && selection.mayMatch(table, Action.DELETE)
                                && !where.isAlwaysTrue(
                                        new EventShape(Optional.of(table), Action.DELETE, member -> false))
                                && where.members(Selection.ideal(table, Action.DELETE)).stream()
                                        .anyMatch(member -> member.part() != RowMember.Part.CHANGES
                                                && withoutOldValue(table).contains(member.column()))))
                .map(tables -> ofDeletes(
                        "doubtful deletes",
                        "the filter reads columns that the deletes of " + NameHints.listed(tables) + " lack"
                                + ONLY_IDENTITY + ", so it cannot decide them",
                        tables));
    }

    /** A sink that removes rows reads such values from the source. */
    private Optional<Hazard> ofLargeValues() {
        return selection
                .filter
                .where()
                .filter(where -> ConsumerKind.ofConfig(config).can(Ability.LEASE) || !selection.removesRows)
                .flatMap(where -> ofLargeValues(
                        "the filter",
                        table -> where.members(Selection.ideal(table, Action.UPDATE)).stream()
                                .filter(member -> where.searchedColumns().contains(member.column())
                                        && selection.has(table, member)
                                        && !selection.hasOldValue(table, member.column())),
                        ", so the filter cannot decide it"));
    }

    private Optional<Hazard> ofLargeValues(String setting, ValueExpression expression) {
        return ofLargeValues(
                setting,
                table -> expression.members(Selection.ideal(table, Action.UPDATE)).stream()
                        .filter(member -> expression.searchedColumns().contains(member.column())
                                && shownWithoutOldValue(table).contains(member.column())),
                "");
    }

    private Optional<Hazard> ofLargeValues(
            String reader, Function<TableName, Stream<RowMember>> searched, String effect) {
        Function<TableName, List<String>> names =
                searched.andThen(members -> members.filter(member -> member.part() == RowMember.Part.RECORD)
                        .map(RowMember::text)
                        .toList());
        return ofUnchanged(
                "searched by " + reader,
                names,
                tables -> reader + " reads " + String.join(", ", names.apply(tables.get(0))) + ", which an update of "
                        + NameHints.listed(tables) + " lacks if the value is large (from about 2 kB) and unchanged"
                        + effect);
    }

    private Optional<Hazard> ofKeyColumns(Map<String, List<String>> keyColumns) {
        Predicate<TableName> lacks = table -> KeyColumns.of(keyColumns, table)
                .filter(columns -> !Collections.disjoint(columns, withoutOldValue(table)))
                .isPresent();
        return affected(Action.UPDATE, lacks)
                .or(() -> affected(Action.DELETE, lacks))
                .map(tables -> selection
                        .lackingOldValues(
                                Risk.MISSING_OLD_VALUES,
                                "with these key_columns, a delete of " + NameHints.listed(tables)
                                        + " waits for all earlier messages of its table, and an update that changes them is ordered only by the new values"
                                        + ONLY_IDENTITY,
                                selection
                                        .without(wantsRows, Action.UPDATE, Action.DELETE)
                                        .sentence(),
                                tables)
                        .about(selection.ids("key columns", tables, table -> List.of(""))));
    }

    /** Other formats name such a value or have a placeholder for it. A sink that replaces whole rows reads it from the source. */
    private Optional<Hazard> ofUnnamedValues() {
        if (!ConsumerKind.ofConfig(config).can(Ability.LEASE)
                || !(transform.shape() == Format.ROW || transform.hasBody())) {
            return Optional.empty();
        }
        return ofUnchanged(
                "unnamed",
                this::unnamed,
                tables -> "an update lacks a large value (from about 2 kB) that it does not change, and "
                        + (transform.hasBody() ? "transform.body" : "the format row")
                        + " does not say so, so a consumer may take it for null. This can happen to "
                        + NameHints.listed(
                                tables, table -> table.text() + " (" + String.join(", ", unnamed(table)) + ")"));
    }

    private List<String> unnamed(TableName table) {
        return shown(table, selection.mayBeUnchanged(table)).stream()
                .filter(column -> !(transform.shape() instanceof MessageShape.Body body)
                        || reliesOn(body.expression(), table, column))
                .toList();
    }

    /** A column that it searches has a warning of its own, and one that it tests with {@code has} is expected to be missing. */
    private static boolean reliesOn(ValueExpression body, TableName table, String column) {
        Set<RowMember> read = body.members(Selection.ideal(table, Action.UPDATE));
        boolean byName = read.contains(new RowMember(RowMember.Part.RECORD, column))
                && body.columns().contains(column)
                && !body.searchedColumns().contains(column);
        return !body.readsUnchanged() && (byName || read.contains(new RowMember(RowMember.Part.RECORD, "")));
    }

    private Optional<Hazard> ofExpression(String setting, ValueExpression expression, Action action) {
        return affected(action, table -> !missing(expression, table, action).isEmpty())
                .map(tables -> selection
                        .lackingOldValues(
                                Risk.MISSING_OLD_VALUES,
                                setting + " needs " + String.join(", ", missing(expression, tables.get(0), action))
                                        + ", which the " + action.word() + "s of " + NameHints.listed(tables) + " lack"
                                        + ONLY_IDENTITY,
                                "",
                                tables)
                        .about(selection.ids(
                                action.word() + " in " + setting, tables, table -> missing(expression, table, action)))
                        // An expression that reads changes is about updates, so nobody means to leave these out.
                        .fixedBy(action == Action.DELETE ? selection.without(wantsRows, action) : Hazard.Fix.NONE));
    }

    /** An expression that tests a column of a delete with {@code has} expects it to be missing. */
    private List<String> missing(ValueExpression expression, TableName table, Action action) {
        List<String> shown = shownWithoutOldValue(table);
        return expression.members(Selection.ideal(table, action)).stream()
                .filter(member -> action == Action.UPDATE
                        ? member.part() == RowMember.Part.CHANGES
                        : member.part() == RowMember.Part.RECORD
                                && expression.columns().contains(member.column()))
                .filter(member -> member.column().isEmpty() || shown.contains(member.column()))
                .map(RowMember::text)
                .toList();
    }

    private List<String> shownWithoutOldValue(TableName table) {
        return shown(table, withoutOldValue(table));
    }

    /** Returns the names that the transform gives those of the columns that it shows. */
    private List<String> shown(TableName table, List<String> columns) {
        Optional<TableRules> rules = transform.columns().of(table);
        return columns.stream()
                .flatMap(column -> rules.isEmpty() ? Stream.of(column) : rules.get().shownName(column).stream())
                .toList();
    }

    private List<String> withoutOldValue(TableName table) {
        return selection.columns(table).stream()
                .filter(column -> !selection.hasOldValue(table, column))
                .toList();
    }

    /** @param columns returns those that the reader would lack in a table */
    private Optional<Hazard> ofUnchanged(
            String kind, Function<TableName, List<String>> columns, Function<List<TableName>, String> text) {
        boolean reads = selection.published.wholeRows();
        Map<String, String> unreadable = selection.published.facts().capture().unreadable();
        return affected(
                        Action.UPDATE,
                        table -> (!reads || unreadable.containsKey(table.text()))
                                && !columns.apply(table).isEmpty())
                .map(
                        tables -> selection
                                .lackingOldValues(
                                        Risk.MISSING_LARGE_VALUES,
                                        text.apply(tables),
                                        reads
                                                ? "The source cannot read such values from "
                                                        + tables.getFirst().text() + ", because "
                                                        + unreadable.get(tables.getFirst()
                                                                .text())
                                                : "",
                                        tables)
                                .about(selection.ids(kind, tables, columns))
                                .fixedBy(
                                        reads
                                                ? Hazard.Fix.NONE
                                                : Hazard.Fix.of(
                                                        "With `penstock sources update --whole-rows` the source reads such values from the table")));
    }

    /** Considers the tables whose events of this action the filter could select if they had all old values. */
    private Optional<List<TableName>> affected(Action action, Predicate<TableName> isAffected) {
        if (selection.published.facts().leftOut().contains(action.word())) {
            return Optional.empty();
        }
        List<TableName> tables = selection.tables.stream()
                .filter(table -> selection
                        .identity(table)
                        .filter(columns -> !columns.isEmpty())
                        .isPresent())
                .filter(isAffected)
                .filter(table -> selection.filter.mayMatch(new EventShape(
                        Optional.of(table),
                        action,
                        member -> Selection.carries(action, member) && selection.has(table, member))))
                .toList();
        return tables.isEmpty() ? Optional.empty() : Optional.of(tables);
    }
}

package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Says which parts of a filter can never match what a source publishes, and what helps. Stateless. */
public final class FilterWarnings {

    /** The limit for each kind of warning also bounds the time that is spent on searching for similar names. */
    public static final int MAX_WARNINGS = 20;

    private FilterWarnings() {}

    /**
     * Returns no warnings about tables while it is unknown what is published.
     *
     * @param expressions of a webhook or a sink, by the name of their setting
     */
    public static List<Warning> of(
            GroupConfig config,
            GroupFilter filter,
            Transform transform,
            Map<String, ValueExpression> expressions,
            Published published) {
        List<Warning> warnings = new ArrayList<>();
        boolean isPlain = config.filter().equals(EventFilter.ALL)
                && config.keyColumns().isEmpty()
                && !transform.isShaped()
                && expressions.isEmpty();
        if (published.known() && !isPlain) {
            Selection selection = new Selection(config.filter(), filter, published, RemovalField.isOn(config));
            Stream.of(
                            ofQuotedNames(filter),
                            new TableWarnings(selection).all(),
                            new ColumnWarnings(selection).all(),
                            filter.where().stream().flatMap(where -> new LiteralWarnings(selection, where).all()),
                            new ActionWarnings(selection, ActionAdvice.wantsRows(config, transform)).all(),
                            config.keyColumns().entrySet().stream()
                                    .flatMap(entry -> ofKeyColumns(selection, entry.getKey(), entry.getValue())),
                            new OldValueWarnings(selection, transform, config).all(expressions))
                    .flatMap(some -> some.limit(MAX_WARNINGS))
                    .forEach(warnings::add);
            if (selection.cannotMatch()) {
                if (warnings.isEmpty()
                        && neverMatches(selection, config.filter().where())) {
                    warnings.add(Warning.of(Hazard.of(
                            Risk.MISSED_EVENTS,
                            "the filter can never match, because no event of its tables and actions makes the"
                                    + " expression true"
                                    + (filter.oldValues().isEmpty() ? "" : "; only an update has changes"),
                            "Change the expression, or name the actions that it is about")));
                }
                warnings.replaceAll(warning -> warning.map(hazard ->
                        hazard.acceptable() == Hazard.Acceptable.YES ? selection.asNeverMatching(hazard) : hazard));
            }
        }
        // Another unknown name is refused as the same risk, and may be this one.
        if (published.known()
                && !(isPlain && transform.isNone())
                && warnings.stream()
                        .flatMap(warning -> warning.hazard().stream())
                        .noneMatch(hazard -> hazard.risk() == Risk.UNKNOWN_NAMES)) {
            Selection selection = new Selection(config.filter(), filter, published);
            new GeneratedWarnings(selection, transform, config.keyColumns(), expressions.values())
                    .all()
                    .limit(MAX_WARNINGS)
                    .forEach(warnings::add);
        }
        UnloggedWarnings.of(new TableFilter(config.filter().tables()), published.facts())
                .forEach(warnings::add);
        if (namesSeveralTables(config) && ConsumerKind.ofConfig(config).can(Ability.LEASE)) {
            warnings.add(Warning.of(Hazard.of(
                    Risk.UNORDERED_TABLES,
                    "key_columns orders each table by itself, so changes of two tables do not wait for each other even if their values are equal",
                    "To handle a row together with its related rows, consume documents that join them")));
        }
        return List.copyOf(warnings);
    }

    private static Stream<Warning> ofQuotedNames(GroupFilter filter) {
        return filter.where().stream()
                .flatMap(where -> where.quotedNames().stream())
                .map(name -> Warning.of(
                        Hazard.of(Risk.MISSED_EVENTS, name + " is a text, so its test is the same for all events", "")
                                .fixedBy(Hazard.Fix.of("For a column write record[" + name + "]"))
                                .about("quoted name", "", name)
                                .with(Hazard.Acceptable.NO)));
    }

    /** The same table in several schemas is that of tenants, of which nobody expects one order. */
    private static boolean namesSeveralTables(GroupConfig config) {
        return config.keyColumns().keySet().stream()
                        .map(key -> key.substring(key.lastIndexOf('.')))
                        .distinct()
                        .count()
                > 1;
    }

    /** The expression {@code false} says that this is meant. */
    private static boolean neverMatches(Selection selection, String where) {
        return selection.filter.evaluatesValues()
                && !where.strip().equalsIgnoreCase("false")
                && selection.tables.stream().noneMatch(selection::mayMatch);
    }

    private static Stream<Warning> ofKeyColumns(Selection selection, String key, List<String> columns) {
        Optional<TablePattern> pattern = KeyColumns.pattern(key);
        Map<String, List<String>> published = selection.published.columns();
        List<TableName> tables = pattern.isEmpty()
                ? Stream.of(key)
                        .filter(published::containsKey)
                        .map(TableName::parse)
                        .toList()
                : published.keySet().stream()
                        .sorted()
                        .map(TableName::parse)
                        .filter(pattern.get()::matches)
                        .toList();
        if (tables.isEmpty()) {
            TableWarnings warnings = new TableWarnings(selection);
            return Stream.of(pattern.map(warnings::unmatched)
                    .orElseGet(() -> warnings.unpublished(TableName.parse(key)))
                    .after("in key_columns, ")
                    .map(hazard -> hazard.fixedBy(Hazard.Fix.of(hazard.fix().sentence()))));
        }
        boolean follows = selection.filter.followsTables();
        return columns.stream()
                .map(column -> new RowMember(RowMember.Part.RECORD, column))
                .filter(member -> tables.stream()
                        .noneMatch(table -> selection.has(
                                table,
                                follows
                                        ? new RowMember(
                                                RowMember.Part.RECORD,
                                                selection.filter.namesIn(table).column(member.column()))
                                        : member)))
                .map(member ->
                        new ColumnWarnings(selection).missing("in key_columns, " + member.column(), member, tables));
    }
}

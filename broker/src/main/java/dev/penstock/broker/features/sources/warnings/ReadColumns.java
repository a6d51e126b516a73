package dev.penstock.broker.features.sources.warnings;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.TableRules;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The columns without which a consumer would stop working.
 *
 * @param expressions all that read the transformed event
 */
public record ReadColumns(GroupConfig config, GroupFilter today, List<ValueExpression> expressions) {

    public boolean has(TableName table, String column) {
        return today.tables().wants(table) && (isOfStoredEvents(table, column) || isOfTransformedEvents(table, column));
    }

    private boolean isOfStoredEvents(TableName table, String column) {
        Stream<String> ofFilter = Selection.TABLE_ACTIONS.stream()
                .map(action -> Selection.ideal(table, action))
                .filter(today::mayMatch)
                .flatMap(shape -> today.where().stream().flatMap(where -> where.members(shape).stream()))
                .map(RowMember::column);
        return Stream.concat(
                        ofFilter,
                        KeyColumns.of(config.keyColumns(), table).stream().flatMap(List::stream))
                .anyMatch(name -> today.namesIn(table).column(name).equals(column));
    }

    private boolean isOfTransformedEvents(TableName table, String column) {
        Optional<TableRules> rules = GroupSettings.transformOf(config).columns().of(table);
        Optional<String> shown =
                rules.isEmpty() ? Optional.of(column) : rules.get().shownName(column);
        return expressions.stream()
                .flatMap(expression -> expression.columnsOf(table).stream())
                .anyMatch(name -> shown.equals(Optional.of(today.namesIn(table).column(name))));
    }
}

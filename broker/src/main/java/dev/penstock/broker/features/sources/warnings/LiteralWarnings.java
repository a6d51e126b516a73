package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.ComparedLiteral;
import dev.penstock.expressions.Where;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings about literals that an expression compares with columns of another type. Immutable. */
final class LiteralWarnings {

    private final Selection selection;
    private final Where where;

    LiteralWarnings(Selection selection, Where where) {
        this.selection = selection;
        this.where = where;
    }

    Stream<Warning> all() {
        Map<ComparedLiteral, List<TableName>> comparedIn = new LinkedHashMap<>();
        for (TableName table : selection.tables) {
            Selection.TABLE_ACTIONS.stream()
                    .filter(action -> selection.aimsAt(table, action))
                    .flatMap(action -> ComparedLiteral.in(where, Selection.ideal(table, action)).stream())
                    .filter(literal -> selection.has(table, literal.member()))
                    .distinct()
                    .forEach(literal -> comparedIn
                            .computeIfAbsent(literal, first -> new ArrayList<>())
                            .add(table));
        }
        return comparedIn.entrySet().stream().flatMap(one -> of(one.getKey(), one.getValue()).stream());
    }

    /** Tables that the filter does not name may have a column of that name with another type. */
    private Optional<Warning> of(ComparedLiteral literal, List<TableName> tables) {
        List<TableName> failing = tables.stream()
                .filter(table -> misfit(literal, table).isPresent())
                .toList();
        return selection.worthAWarning(failing, tables.size()).stream()
                .findFirst()
                .flatMap(table -> misfit(literal, table))
                .map(cause -> Warning.of(Risk.MISSED_EVENTS, cause));
    }

    private Optional<String> misfit(ComparedLiteral literal, TableName table) {
        String column = selection.filter.columnIn(table, literal.member().column());
        return Optional.ofNullable(selection.published.facts().tables().get(table.text()))
                .map(facts -> facts.types().get(column))
                .flatMap(type -> literal.misfit(type)
                        .map(why -> literal.member().text() + " has the type " + type.declared() + " in " + table.text()
                                + ", " + why));
    }
}

package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.expressions.ComparedColumn;
import dev.penstock.expressions.Misfits;
import dev.penstock.expressions.RowMember;
import dev.penstock.expressions.Where;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings about comparisons that a filter would not decide as Postgres does. Immutable. */
final class LiteralWarnings {

    private final Selection selection;
    private final Where where;

    LiteralWarnings(Selection selection, Where where) {
        this.selection = selection;
        this.where = where;
    }

    Stream<Warning> all() {
        Map<ComparedColumn, List<TableName>> comparedIn = new LinkedHashMap<>();
        for (TableName table : selection.tables) {
            Selection.TABLE_ACTIONS.stream()
                    .filter(action -> selection.aimsAt(table, action))
                    .flatMap(action -> ComparedColumn.in(where, Selection.ideal(table, action)).stream())
                    .filter(compared -> selection.has(table, compared.member()))
                    .distinct()
                    .forEach(compared -> comparedIn
                            .computeIfAbsent(compared, first -> new ArrayList<>())
                            .add(table));
        }
        return comparedIn.entrySet().stream().flatMap(one -> of(one.getKey(), one.getValue()).stream());
    }

    /** Tables that the filter does not name may have a column of that name with another type. */
    private Optional<Warning> of(ComparedColumn compared, List<TableName> tables) {
        List<TableName> failing = tables.stream()
                .filter(table -> misfit(compared, table).isPresent())
                .toList();
        List<TableName> worth = selection.worthAWarning(failing, tables.size());
        List<Hazard> hazards = worth.stream()
                .flatMap(table -> misfit(compared, table).stream())
                .toList();
        return hazards.stream()
                .findFirst()
                .map(first -> Warning.of(first.about(
                        hazards.stream().flatMap(one -> one.ids().stream()).toList())));
    }

    private Optional<Hazard> misfit(ComparedColumn compared, TableName table) {
        RowMember member = compared.member();
        return column(table, member)
                .flatMap(column -> Misfits.of(
                                compared,
                                other -> column(table, other),
                                selection.published.facts().locale())
                        .map(misfit -> corrected(misfit)
                                .withCause(member.text() + " has the type "
                                        + column.type().declared() + " in " + table.text() + ", "
                                        + misfit.hazard().cause())
                                .about(List.of(selection.id(
                                        misfit.kind(), table, (member.text() + " " + misfit.literal()).strip())))));
    }

    private Hazard corrected(Misfits.Misfit misfit) {
        Hazard hazard = misfit.hazard();
        return misfit.meant()
                .filter(meant -> meant.matches("'[^'\\\\]*'"))
                .map(meant -> hazard.fixedBy(selection.inWhere(hazard.fix().sentence(), misfit.literal(), meant)))
                .orElse(hazard);
    }

    /** Documents and the firings of a timer have the columns of their root. */
    private Optional<Misfits.Column> column(TableName table, RowMember member) {
        String name = selection.filter.columnIn(table, member.column());
        String stored = selection.published.documents().stream()
                .filter(derived -> derived.table().equals(table))
                .map(derived -> derived.root().table())
                .findFirst()
                .orElse(table)
                .text();
        PublicationFacts facts = selection.published.facts();
        return Optional.ofNullable(facts.tables().get(stored))
                .map(found -> found.types().get(name))
                .map(type -> new Misfits.Column(type, facts.locale().collation(stored, name)));
    }
}

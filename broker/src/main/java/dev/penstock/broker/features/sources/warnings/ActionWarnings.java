package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.EventShape;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Warnings about actions that a filter asks for and can never select. Immutable. */
final class ActionWarnings {

    private final Selection selection;
    private final boolean wantsRows;

    ActionWarnings(Selection selection, boolean wantsRows) {
        this.wantsRows = wantsRows;
        this.selection = selection;
    }

    Stream<Warning> all() {
        return Selection.TABLE_ACTIONS.stream()
                .filter(action -> selection.names(action) && selection.filter.wants(action))
                .flatMap(action -> of(action).stream());
    }

    private Optional<Warning> of(Action action) {
        PublicationFacts publication = selection.published.facts();
        String never = "the filter never selects the action " + action.word();
        if (publication.leftOut().contains(action.word())) {
            return Optional.of(Warning.of(new Hazard(
                            Risk.MISSED_EVENTS,
                            never + ", because the publication leaves it out",
                            String.join("; ", publication.publishAll()),
                            publication.obstacleToAllActions(),
                            List.of())
                    .about("unpublished action", "", action.word())));
        }
        List<TableName> aimedAt = selection.tables.stream()
                .filter(table -> selection.aimsAt(table, action))
                .toList();
        if (aimedAt.isEmpty()) {
            return cause(action)
                    .map(cause -> Warning.of(Hazard.of(Risk.MISSED_EVENTS, never + ", because " + cause, "")
                            .about("unselected action", "", action.word())
                            .fixedBy(
                                    selection.asked.actions().contains(action.word())
                                            ? Hazard.Fix.of(
                                                    "Test for the action " + action.word() + " apart from the columns")
                                            : otherActions(action))));
        }
        List<TableName> lacking = selection.worthAWarning(
                aimedAt.stream().filter(table -> lacksIdentity(table, action)).toList(), aimedAt.size());
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Warning.of(selection
                .lackingOldValues(
                        Risk.MISSING_OLD_VALUES,
                        never + " of " + NameHints.listed(lacking)
                                + ", because Postgres refuses it in a published table without a replica identity",
                        "",
                        lacking)
                .about(selection.ids("no identity", lacking, table -> List.of(action.word())))));
    }

    private Hazard.Fix otherActions(Action action) {
        Hazard.Fix others = selection.without(wantsRows, action);
        return others.equals(Hazard.Fix.NONE) && action != Action.TRUNCATE && !selection.filter.wants(Action.UPDATE)
                ? Hazard.Fix.of("Name the action update", "--action", List.of(Action.UPDATE.word()))
                : others;
    }

    /** Why no table's events of this action can match; empty if the expression excludes them on purpose. */
    private Optional<String> cause(Action action) {
        boolean needsMembers = selection.tables.stream()
                .anyMatch(table -> selection.filter.mayMatch(EventShape.of(Optional.of(table), action)));
        if (!needsMembers || (action == Action.TRUNCATE && selection.removesRows)) {
            return Optional.empty();
        }
        return Optional.of(
                action == Action.TRUNCATE
                        ? "the expression reads columns, and a truncate has none"
                        : "the expression reads old values, and only an update has changes");
    }

    private boolean lacksIdentity(TableName table, Action action) {
        return (action == Action.UPDATE || action == Action.DELETE)
                && selection.identity(table).filter(List::isEmpty).isPresent();
    }
}

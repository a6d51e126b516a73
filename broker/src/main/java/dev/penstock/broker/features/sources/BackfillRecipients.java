package dev.penstock.broker.features.sources;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.expressions.EventShape;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The groups and webhooks whose filters can select the rows of a backfill, each sorted by name.
 *
 * @param groups without those of webhooks
 */
@Doc("The groups and webhooks whose filters can select the rows, without the one that is created.")
public record BackfillRecipients(
        @Safe List<String> groups, @Safe List<String> webhooks) {

    public static final BackfillRecipients NONE = new BackfillRecipients(List.of(), List.of());

    /** @param except name of a group to leave out; empty = none */
    static BackfillRecipients of(MachineView view, int streamId, List<String> tables, String except) {
        List<EventShape> rows = tables.stream()
                .map(table -> EventShape.of(Optional.of(TableName.parse(table)), Action.READ))
                .toList();
        Set<TableName> derived = view.documents(streamId).stream()
                .map(one -> one.definition().table())
                .collect(Collectors.toSet());
        List<GroupState> all = view.groups().stream()
                .filter(group ->
                        group.streamId() == streamId && !group.name().equals(except) && mayGet(group, rows, derived))
                .sorted(Comparator.comparing(GroupState::name))
                .toList();
        return new BackfillRecipients(
                all.stream()
                        .filter(group -> view.webhook(group).isEmpty())
                        .map(GroupState::name)
                        .toList(),
                all.stream()
                        .filter(group -> view.webhook(group).isPresent())
                        .map(GroupState::name)
                        .toList());
    }

    /** A filter that only a newer version can read may select anything. */
    private static boolean mayGet(GroupState group, List<EventShape> rows, Set<TableName> derived) {
        return GroupFilter.ifReadable(group)
                .map(filter -> rows.stream()
                        .filter(filter::mayMatch)
                        .flatMap(row -> row.table().stream())
                        .anyMatch(
                                table -> new TableFilter(group.config().filter().tables())
                                        .wants(table, derived.contains(table))))
                .orElse(true);
    }
}

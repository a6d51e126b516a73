package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.expressions.EventShape;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The groups and webhooks that get the rows of a backfill, or could, each sorted by name.
 *
 * @param groups without those of webhooks
 */
@Doc(
        "The groups, sinks and webhooks that get the rows, or in a preview those that could. It is empty for the backfill of a new consumer, which nobody else gets.")
public record BackfillRecipients(
        @Safe List<String> groups, @Safe List<String> webhooks) {

    public static final BackfillRecipients NONE = new BackfillRecipients(List.of(), List.of());

    int count() {
        return groups.size() + webhooks.size();
    }

    /** Returns the names of those that read a derived table, with whatever action. */
    public static List<String> readersOf(MachineView view, int streamId, TableName derived) {
        return view.groups().stream()
                .filter(group -> group.streamId() == streamId
                        && GroupFilter.ifReadable(group)
                                .filter(filter -> filter.tables().names(derived))
                                .isPresent())
                .map(GroupState::name)
                .sorted()
                .toList();
    }

    static BackfillRecipients of(MachineView view, int streamId, List<String> tables) {
        List<TableName> names = tables.stream().map(TableName::parse).toList();
        List<DocumentState> documents = view.documents(streamId);
        List<GroupState> all = view.groups().stream()
                .filter(group -> group.streamId() == streamId
                        && names.stream().anyMatch(tablesOf(group, view.tables(streamId), documents)))
                .sorted(Comparator.comparing(GroupState::name))
                .toList();
        return of(view, all);
    }

    static BackfillRecipients of(MachineView view, List<GroupState> recipients) {
        List<String> groups = new ArrayList<>();
        List<String> webhooks = new ArrayList<>();
        recipients.forEach(
                one -> (ConsumerKind.of(view, one) == ConsumerKind.WEBHOOK ? webhooks : groups).add(one.name()));
        return new BackfillRecipients(List.copyOf(groups), List.copyOf(webhooks));
    }

    /** Tells the tables whose rows the group can get. A filter that only a newer version can read may select anything. */
    static Predicate<TableName> tablesOf(GroupState group, StreamTables versions, List<DocumentState> documents) {
        if (GroupEnd.of(group.config()).isPresent()) {
            return table -> false;
        }
        Optional<GroupFilter> filter = GroupFilter.ifReadable(group).map(found -> found.today(versions));
        if (filter.isEmpty()) {
            return table -> true;
        }
        TableFilter selected = filter.get().tables();
        List<TableName> derived =
                documents.stream().map(one -> one.definition().table()).toList();
        return table -> selected.wants(table, derived.contains(table))
                && filter.get().mayMatch(EventShape.of(Optional.of(table), Action.READ));
    }
}

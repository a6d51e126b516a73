package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.expressions.EventShape;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The groups and webhooks whose filters can select the rows of a backfill, each sorted by name.
 *
 * @param groups without those of webhooks
 */
@Doc(
        "The groups and webhooks whose filters can select the rows. It is empty for the backfill of a new consumer, which nobody else gets.")
public record BackfillRecipients(
        @Safe List<String> groups, @Safe List<String> webhooks) {

    public static final BackfillRecipients NONE = new BackfillRecipients(List.of(), List.of());

    int count() {
        return groups.size() + webhooks.size();
    }

    /** Throws {@link Refused} if they are several, because a request that names nobody is seldom meant for all of them. */
    public void requireOne(List<Risk> accepted) {
        requireOne(accepted, "Name the one that needs them in 'group' (--group NAME)");
    }

    public void requireOne(List<Risk> accepted, String alternative) {
        List<String> all = Stream.concat(webhooks.stream(), groups.stream()).toList();
        if (all.size() > 1 && !accepted.contains(Risk.SHARED_BACKFILL)) {
            throw Refused.of(List.of(new Hazard(
                    Risk.SHARED_BACKFILL,
                    "each of these would get the existing rows: " + String.join(", ", all),
                    "",
                    alternative,
                    List.of())));
        }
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

    /** Returns those that take existing rows of any table, because a stopped source cannot tell which tables it will have. */
    public static BackfillRecipients ofAnyTable(MachineView view, int streamId) {
        List<GroupState> all = view.groups().stream()
                .filter(group -> group.streamId() == streamId && takesRows(group.config()))
                .sorted(Comparator.comparing(GroupState::name))
                .toList();
        return of(view, all);
    }

    private static boolean takesRows(GroupConfig config) {
        List<String> actions = config.filter().actions();
        return config.queue().isEmpty()
                && GroupEnd.of(config).isEmpty()
                && (actions.isEmpty() || actions.contains(Action.READ.word()));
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

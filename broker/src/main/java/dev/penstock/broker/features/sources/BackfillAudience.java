package dev.penstock.broker.features.sources;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourceState;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rule for existing rows: a consumer gets a backfill if it keeps a copy, or if the request names it. Each of them gets a backfill of its
 * own, so no other consumer finds these rows later, after a seek or in a replay. Stateless.
 */
public final class BackfillAudience {

    private BackfillAudience() {}

    /** Returns whether a request names everybody: all consumers, also later ones, and the readers of the stream, which have no names. */
    public static boolean isEverybody(Optional<List<Risk>> accept) {
        return accept.orElse(List.of()).contains(Risk.SHARED_BACKFILL);
    }

    /** Returns whether it is a sink whose destination has the present state of each row, so that a row can come again without an effect. */
    static boolean keepsCopy(GroupState group) {
        return RemovalField.of(group.config()).keepsRows()
                || MigrationField.of(group.config()).isPresent();
    }

    /** Returns the consumers of a stream that a request can name, sorted by name. */
    static List<GroupState> nameable(MachineView view, int streamId) {
        return view.groups().stream()
                .filter(group -> group.streamId() == streamId
                        && ConsumerKind.of(view, group).can(Ability.BACKFILL))
                .sorted(Comparator.comparing(GroupState::name))
                .toList();
    }

    /** Returns whether a consumer takes the existing rows of any table, because a stopped source cannot tell which tables it will have. */
    static boolean takesResync(MachineView view, GroupState group) {
        EventFilter filter = group.config().filter();
        List<String> derived = view.documents(group.streamId()).stream()
                .map(one -> one.definition().table().text())
                .toList();
        return group.config().queue().isEmpty()
                && GroupEnd.of(group.config()).isEmpty()
                && (filter.actions().isEmpty() || filter.actions().contains(Action.READ.word()))
                && (filter.tables().isEmpty() || !derived.containsAll(filter.tables()));
    }

    /** Returns the names of the sources for which a resync that names nobody reaches somebody. */
    public static Set<String> sourcesWithCopies(MachineView view) {
        Set<Integer> streams = view.sinks().stream()
                .filter(sink -> keepsCopy(sink) && takesResync(view, sink))
                .map(GroupState::streamId)
                .collect(Collectors.toSet());
        return view.sources().stream()
                .filter(source -> streams.contains(source.streamId()))
                .map(SourceState::name)
                .collect(Collectors.toSet());
    }
}

package dev.penstock.broker.features.destinations;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.features.destinations.copies.CopyPlan;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.expressions.EventShape;
import dev.penstock.sinks.types.SinkTypes;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.DestinationId;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableVersion;
import java.util.Optional;

/** Finds a sink whose rows a filtered copy removes, because both keep the same table in the same place. Stateless. */
final class SharedRows {

    private SharedRows() {}

    static Optional<String> conflict(MachineView view, GroupState sink) {
        if (ConsumerKind.of(view, sink).can(Ability.LEASE)
                || GroupFilter.of(sink).removals().isEmpty()) {
            return Optional.empty();
        }
        Optional<Long> place = sharable(sink).map(DestinationId::place);
        return view.sinks().stream()
                .filter(other -> other.streamId() == sink.streamId()
                        && !other.config()
                                .filter()
                                .where()
                                .equals(sink.config().filter().where())
                        && place.isPresent()
                        && place.equals(sharable(other).map(DestinationId::place)))
                .flatMap(
                        other -> view.tables(sink.streamId()).latest().stream()
                                .filter(table -> writes(sink, table) && writes(other, table))
                                .map(
                                        table -> "it removes the rows of "
                                                + table.name().text()
                                                + " that its filter does not select, although the sink " + other.name()
                                                + " writes them to the same place; use one sink for both filters, or turn remove_unmatched off"))
                .findFirst();
    }

    /** Returns false if no other table, of this sink or of another one at its destination, can have the same target. */
    static boolean mayShareTarget(MachineView view, CopyPlan plan, TableVersion table) {
        Optional<Long> server = sharable(plan.sink()).map(DestinationId::server);
        return view.sinks().stream()
                .filter(other ->
                        server.isPresent() && server.equals(sharable(other).map(DestinationId::server)))
                .flatMap(other -> CopyRecords.status(view, other, 0).stream())
                .map(CopyStatus::plan)
                .anyMatch(other -> other.target().isPresent()
                        || other.tables().stream()
                                .anyMatch(one -> other.nameOf(one)
                                                .table()
                                                .equals(table.name().table())
                                        && (other.sink().id() != plan.sink().id()
                                                || one.tableId() != table.tableId())));
    }

    /** Returns the destination of a copy whose targets are not named after its sink. */
    private static Optional<DestinationId> sharable(GroupState sink) {
        SinkFields fields = SinkFields.of(sink.config());
        return SinkTypes.ALL.stream()
                .filter(type -> type.name().equals(fields.type()))
                .filter(type -> type.copyTraits(fields.settings())
                        .filter(traits -> !traits.hasOwnNames())
                        .isPresent())
                .findFirst()
                .map(type -> DestinationId.of(type, fields.settings()));
    }

    private static boolean writes(GroupState sink, TableVersion table) {
        return !table.isDropped()
                && GroupFilter.of(sink).mayMatch(EventShape.of(Optional.of(table.name()), Action.UPDATE));
    }
}

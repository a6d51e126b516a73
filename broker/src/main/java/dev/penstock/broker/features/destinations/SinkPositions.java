package dev.penstock.broker.features.destinations;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.sinks.BatchMemory;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Restore;
import dev.penstock.sinks.Sink;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Tells the sinks that keep a copy where their groups stand, also after a restore, and records their gaps. Thread-safe. */
public record SinkPositions(SinkService service, AppliedState state) {

    private static final Outcome RESTORED = Outcome.misconfigured(PlainTexts.RESTORED.then(", and the"
            + " indexes ignore events with lower offsets than they have; if the source has a gap, or a backfill ran"
            + " after the backup, delete the indexes before you resume the sink, and then backfill them"));

    public SinkPositions(SinkService service) {
        this(service, service.groups().appliedState());
    }

    /** Returns a batch without events, which tells a destination whose rows it is asked about. */
    public SinkBatch emptyBatch(GroupState sink) {
        return new SinkBatch(
                List.of(),
                sink.generation(),
                1,
                origins(sink).get(),
                0,
                BatchMemory.UNLIMITED,
                new ClusterTables(service, sink, sink.generation(), Set.of()));
    }

    /** Returns the batch with which a pass prepares its repairs. A pass that reads a stale table from its beginning relies on no earlier rows. */
    public SinkBatch repairBatch(CopyStatus copy, Copy destination) {
        GroupState sink = copy.plan().sink();
        TargetLosses losses = new TargetLosses(
                service,
                copy,
                destination,
                (table, state) -> state.phase() == TableState.Phase.CURRENT
                        || state.cursor().isPresent()
                        || state.partitionsSince() != 0);
        return emptyBatch(sink)
                .with(new ClusterTables(service, sink, sink.generation(), Set.of(), Optional.of(losses)));
    }

    Sink around(Destination destination, GroupState group) {
        Sink sink = destination.sinks().get();
        return new PositionedSink(
                CompletingSink.around(
                        service.copies().status(group).isPresent()
                                ? new CopyingSink(
                                        sink,
                                        group,
                                        service,
                                        destination.copies().orElseThrow())
                                : sink,
                        group,
                        service.destinations()),
                refusal(group),
                origins(group),
                generation -> new ClusterTables(service, group, generation, Set.of()),
                generation -> lowWatermark(group.id(), generation),
                gap -> service.write(group.name(), group.id(), SinkFields.recording(gap)));
    }

    /** Returns what is stored with the reason for disabling a sink. A restore stops it only once, so that the operator can resume it. */
    TaggedFields recordedWith(Failure reason) {
        return reason.code() == Failure.Code.RESTORED ? SinkFields.belongingTo(restoredAs()) : TaggedFields.NONE;
    }

    /** Returns whether a sink that is disabled for this reason could write, but must not before an operator has decided. */
    static boolean needsDecision(Failure reason) {
        return Set.of(Failure.Code.RESTORED, Failure.Code.WRITES_LOST, Failure.Code.OTHER_CLUSTER)
                .contains(reason.code());
    }

    /** A version without histories has used offsets again when it restored a cluster. */
    private Optional<Outcome> refusal(GroupState sink) {
        SinkFields fields = SinkFields.of(sink.config());
        boolean restored = !fields.cluster().equals(cluster())
                && state.history().flatMap(ClusterHistory::parent).isEmpty();
        return restored && service.destinations().type(fields.type()).usesOffsetsAsVersions()
                ? Optional.of(RESTORED)
                : Optional.empty();
    }

    private String cluster() {
        return service.destinations().cluster();
    }

    /** The offsets of a restored stream can jump while the sink is open. */
    private Supplier<SinkBatch.Origin> origins(GroupState sink) {
        SinkBatch.Origin plain = origin(sink);
        Optional<ClusterHistory> restored =
                state.history().filter(history -> history.parent().isPresent());
        return () ->
                new SinkBatch.Origin(plain.stream(), plain.group(), restored.map(history -> restore(sink, history)));
    }

    private Restore restore(GroupState sink, ClusterHistory history) {
        try (MachineView view = state.openView()) {
            return new Restore(
                    history.id(),
                    history.ancestors().stream()
                            .flatMap(ancestor -> ancestor.id().stream())
                            .toList(),
                    history.index(),
                    view.numbering(sink.streamId()).jumps().stream()
                            .map(Numbering.Jump::shown)
                            .toList(),
                    SinkFields.of(sink.config()).cluster().equals(restoredAs()));
        }
    }

    /** Tells this restore from any other, even if the id of a cluster is used again. */
    private String restoredAs() {
        return cluster()
                + state.history()
                        .filter(history -> history.parent().isPresent())
                        .map(history -> "/" + history.id())
                        .orElse("");
    }

    private SinkBatch.Origin origin(GroupState sink) {
        String stream = SinkFields.of(sink.config()).streamOrigin();
        return new SinkBatch.Origin(
                stream, stream + "/" + restoredAs() + "/" + sink.id() + "/" + sink.createdWallMillis());
    }

    private long lowWatermark(int groupId, long generation) {
        try (MachineView view = state.openView()) {
            return view.group(groupId)
                    .filter(group -> group.generation() == generation)
                    .map(group -> view.numbering(group.streamId()).shown(view.lowWatermark(group)))
                    .orElse(0L);
        }
    }
}
